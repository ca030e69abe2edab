package io.kq.log.producer;

/** On whose authority a leader appends a batch. */
public sealed interface AppendOrigin {
    /** A producer, whose batch may continue a transaction but not open one. */
    AppendOrigin PRODUCER = new Producer();

    /** The transaction coordinator, with a marker. */
    AppendOrigin COORDINATOR = new Coordinator();

    /** An operator, with the abort marker for a hanging transaction (KIP-664). */
    AppendOrigin OPERATOR = new Operator();

    /** See {@link #PRODUCER}. */
    record Producer() implements AppendOrigin {}

    /**
     * A producer whose coordinator has confirmed that the partition is in its transaction.
     *
     * @param transactionNumber the coordinator epoch that the transaction's marker will have
     * @param firstSequenceMax if the log knows no batch of the producer, a batch with a higher
     *     sequence has overtaken another
     */
    record Enlisted(int transactionNumber, int firstSequenceMax) implements AppendOrigin {}

    /** See {@link #COORDINATOR}. */
    record Coordinator() implements AppendOrigin {}

    /** See {@link #OPERATOR}. */
    record Operator() implements AppendOrigin {}
}
