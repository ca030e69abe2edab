package io.kq.log.producer;

/** On whose authority a leader appends a batch. */
public sealed interface AppendOrigin {
    /** A producer, whose batch may continue a transaction but not open one. */
    AppendOrigin PRODUCER = new Producer(false);

    /** The same with an id that another cluster may have issued, so that producers can share it. */
    AppendOrigin FOREIGN_PRODUCER = new Producer(true);

    /** An operator, with the abort marker for a hanging transaction (KIP-664). */
    AppendOrigin OPERATOR = new Operator();

    /** The topic's mirror, with batches that have their offsets and the leader's epoch. */
    AppendOrigin MIRROR = new Mirror();

    /** See {@link #PRODUCER} and {@link #FOREIGN_PRODUCER}. */
    record Producer(boolean foreign) implements AppendOrigin {}

    /**
     * A producer whose coordinator has confirmed that the partition is in its transaction.
     *
     * @param transactionNumber the coordinator epoch that the transaction's marker will have
     * @param firstSequenceMax if the log knows no batch of the producer, a batch with a higher
     *     sequence has overtaken another
     * @param mayBeStale the confirmation may be that of a deposed coordinator, for a transaction
     *     that ended long ago
     */
    record Enlisted(int transactionNumber, int firstSequenceMax, boolean mayBeStale)
            implements AppendOrigin {}

    /**
     * A producer whose sequences may have started in another log, such as that of a deleted topic
     * of the same name. If this log has no batch of it, any sequence is accepted.
     *
     * @param producer its authority otherwise: {@link Producer} or {@link Enlisted}
     */
    record Continuing(AppendOrigin producer) implements AppendOrigin {}

    /**
     * The transaction coordinator, with a marker.
     *
     * @param epochBumped the records of the marker's transaction have a lower epoch than the marker
     */
    record Coordinator(boolean epochBumped) implements AppendOrigin {}

    /**
     * The remote tier, with a lost marker of a transaction that has uploaded records.
     *
     * @param endOffset batches from here on may belong to the producer's next transaction
     */
    record Tier(long endOffset) implements AppendOrigin {}

    /** See {@link #OPERATOR}. */
    record Operator() implements AppendOrigin {}

    /** See {@link #MIRROR}. */
    record Mirror() implements AppendOrigin {}
}
