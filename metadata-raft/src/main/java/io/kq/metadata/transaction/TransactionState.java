package io.kq.metadata.transaction;

/** The states of a transactional id, as in KIP-98. */
public enum TransactionState {
    /** The producer has initialized, and has not opened a transaction since. */
    EMPTY,
    /** A transaction is open. */
    ONGOING,
    /** The commit is decided, and markers are being written. */
    PREPARE_COMMIT,
    /** The abort is decided, and markers are being written. */
    PREPARE_ABORT,
    COMPLETE_COMMIT,
    COMPLETE_ABORT;

    /** Whether the outcome is decided, but not known to have reached every participant. */
    public boolean isCompleting() {
        return this == PREPARE_COMMIT || this == PREPARE_ABORT;
    }

    /** Whether no participant waits for a marker. */
    public boolean isIdle() {
        return this != ONGOING && !isCompleting();
    }

    /** Whether the latest transaction was decided with this outcome. */
    public boolean hasOutcome(boolean commit) {
        return commit
                ? this == PREPARE_COMMIT || this == COMPLETE_COMMIT
                : this == PREPARE_ABORT || this == COMPLETE_ABORT;
    }
}
