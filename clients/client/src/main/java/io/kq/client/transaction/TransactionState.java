package io.kq.client.transaction;

/** What a transactional producer can do next, in particular after an error. */
public enum TransactionState {
    /** Call {@code initTransactions}. */
    UNINITIALIZED,
    /** A transaction can begin. */
    READY,
    /** Records and offsets can be sent, and the transaction can be committed or aborted. */
    IN_TRANSACTION,
    /** The transaction cannot commit. Abort it, and send its records again in a new one. */
    MUST_ABORT,
    /** The commit is in progress, or its outcome is unknown. Repeat it, or close the producer. */
    COMMITTING,
    /** The abort is in progress, or was not confirmed. Repeat it, or close the producer. */
    ABORTING,
    /** The producer is fenced, closed or otherwise unusable. Close it. */
    FAILED
}
