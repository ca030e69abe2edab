package io.kq.metadata.transaction;

/**
 * The outcome of a transaction, as each of its participants receives it. Every coordinator sends
 * the same marker for a transaction, so a participant may receive it any number of times.
 *
 * @param epoch the producer epoch; writes with a lower one are fenced from here on
 * @param epochBumped the transaction's records have a lower epoch, and the producer's next
 *     transaction may have this one
 */
public record Marker(
        TransactionKey transaction, short epoch, boolean commit, boolean epochBumped) {}
