package io.kq.metadata.transaction;

/**
 * A transactional id with its latest transaction. Immutable.
 *
 * @param participants none while the state is idle
 */
public record Transaction(String id, TransactionStatus status, Participants participants) {

    private static final int FIXED_BYTES = 320;
    private static final int PARTITION_BYTES = 112;

    /** With an id of the maximum length. */
    private static final int GROUP_BYTES = 640;

    public TransactionState state() {
        return status.state();
    }

    /** The same id with another status. */
    public Transaction with(TransactionStatus next) {
        return new Transaction(id, next, next.state().isIdle() ? Participants.NONE : participants);
    }

    /** The same transaction with more participants. */
    public Transaction plus(Participants added) {
        return new Transaction(id, status, participants.plus(added));
    }

    /** An estimate of the heap that it takes on each voter. */
    public long heldBytes() {
        return FIXED_BYTES
                + 2L * id.length()
                + (long) PARTITION_BYTES * participants.partitions().size()
                + (long) GROUP_BYTES * participants.groups().size();
    }
}
