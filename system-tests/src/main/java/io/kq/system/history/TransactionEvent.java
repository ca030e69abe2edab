package io.kq.system.history;

/**
 * The lines of a transactional history. Its partitions are numbered across all topics. A producer
 * instance is one client object with a transactional id; instances, transactions and values are
 * numbered across the whole history.
 */
public sealed interface TransactionEvent extends Event {

    /** The {@link Writing#source} of a record that is not a copy. */
    long NO_SOURCE = -1;

    /** What may remove a partition's committed records. */
    enum Cleanup {
        NONE,
        /** A later committed record with the same key. */
        COMPACT,
        /** Retention and DeleteRecords, which move the log start offset. */
        DELETE,
        /** The deletion of its topic. */
        DROP
    }

    /** What a client was told about a commit, an abort or an acknowledgement. */
    enum Result {
        OK,
        /** This request had no effect. */
        REJECTED,
        UNKNOWN
    }

    /** Gives a partition its number. A transactional history begins with these. */
    record Declared(long nanos, int partition, String name, Cleanup cleanup)
            implements TransactionEvent {}

    /** An instance is about to initialize. */
    record Initializing(long nanos, int instance, String id) implements TransactionEvent {}

    /** An instance has initialized, and so has fenced the earlier ones. */
    record Initialized(long nanos, int instance) implements TransactionEvent {}

    /** An instance begins a transaction. */
    record Begun(long nanos, int transaction, int instance) implements TransactionEvent {}

    /**
     * A record is about to be sent.
     *
     * @param source the value of the consumed record that this one copies
     */
    record Writing(long nanos, int transaction, long value, int partition, int key, long source)
            implements TransactionEvent {}

    /** A record was acknowledged. */
    record Stored(long nanos, long value, long offset) implements TransactionEvent {}

    /** The client says that a record was certainly not written. */
    record Rejected(long nanos, long value) implements TransactionEvent {}

    /** An offset of the group is about to be added to a transaction. */
    record SendingOffset(long nanos, int transaction, int partition, long offset)
            implements TransactionEvent {}

    /** A transaction's offsets were acknowledged. */
    record OffsetsAccepted(long nanos, int transaction) implements TransactionEvent {}

    /** A commit or an abort is about to be requested, perhaps not for the first time. */
    record Ending(long nanos, int transaction, boolean commit) implements TransactionEvent {}

    /** The response to an {@link Ending}. */
    record Ended(long nanos, int transaction, boolean commit, Result result)
            implements TransactionEvent {}

    /**
     * A consumer returned a record.
     *
     * @param committed whether its isolation level is read_committed
     * @param position the offset after its previous record, or where it started
     */
    record Read(
            long nanos,
            String reader,
            boolean committed,
            int partition,
            long position,
            long offset,
            long value)
            implements TransactionEvent {}

    /**
     * A read_committed consumer has stopped reading a partition that it read from the start.
     *
     * @param logStart the log start offset afterwards
     * @param position the consumer's, which is below {@code end} only if it gave up waiting
     * @param end the high watermark before it started
     */
    record Scanned(long nanos, String reader, int partition, long logStart, long position, long end)
            implements TransactionEvent {}

    /** The group's committed offset after all transactions have ended; -1 if it has none. */
    record FinalOffset(long nanos, int partition, long offset) implements TransactionEvent {}

    /** A client's call failed. */
    record ClientError(long nanos, String client, String code, String message)
            implements TransactionEvent {}
}
