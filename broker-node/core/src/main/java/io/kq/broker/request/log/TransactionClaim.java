package io.kq.broker.request.log;

/**
 * The transaction that a produce request names for its transactional batches.
 *
 * @param verifyOnly the client adds partitions to the transaction itself. Otherwise the leader
 *     does, and each transaction has its own producer epoch (KIP-890).
 */
public record TransactionClaim(String transactionalId, boolean verifyOnly) {
    /** No coordinator accepts a longer transactional id. */
    public static final int ID_CHARS_MAX = 1000;
}
