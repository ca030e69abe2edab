package io.kq.metadata.transaction;

import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;

/** The errors of a transaction coordinator. */
public final class TransactionErrors {

    private TransactionErrors() {}

    public static RejectedException notFound(String id) {
        return new RejectedException(
                ErrorCode.TRANSACTIONAL_ID_NOT_FOUND,
                "Transactional id '" + id + "' does not exist.");
    }

    static RejectedException unknownProducer(String id) {
        return new RejectedException(
                ErrorCode.INVALID_PRODUCER_ID_MAPPING,
                "The producer id does not belong to transactional id '"
                        + id
                        + "'. The id has expired, or another producer has taken it over.");
    }

    static RejectedException fenced(String id) {
        return new RejectedException(
                ErrorCode.FENCED_PRODUCER_EPOCH,
                "Transactional id '" + id + "' has a newer producer epoch than the request.");
    }

    static RejectedException aborted(String id, int timeoutMillis) {
        return new RejectedException(
                        ErrorCode.FENCED_PRODUCER_EPOCH,
                        "The transaction of '"
                                + id
                                + "' was aborted: it exceeded its timeout of "
                                + timeoutMillis
                                + " ms, or an operator aborted it.")
                .with("aborted", "true");
    }

    static RejectedException notOpen(String id, TransactionState state) {
        return new RejectedException(
                ErrorCode.INVALID_TXN_STATE,
                "Transactional id '"
                        + id
                        + "' has no open transaction; its state is "
                        + state
                        + ".");
    }

    /** A write to a partition or group outside the open transaction. */
    public static RejectedException notIncluded(String id) {
        return new RejectedException(
                ErrorCode.INVALID_TXN_STATE,
                "No open transaction of '" + id + "' includes the partition or group.");
    }

    /** Clients respond to this code by initializing again, which gives them a new producer id. */
    static RejectedException outOfNumbers(String id) {
        return new RejectedException(
                ErrorCode.UNKNOWN_PRODUCER_ID,
                "The producer id of '"
                        + id
                        + "' has reached its limit of "
                        + Integer.MAX_VALUE
                        + " transactions. Initialize the producer again.");
    }

    /** A request waited too long for the markers of the previous transaction. */
    public static RejectedException stillCompleting(String id) {
        return new RejectedException(
                ErrorCode.CONCURRENT_TRANSACTIONS,
                "The previous transaction of '" + id + "' is still being completed.");
    }

    /** A commit waited too long for its own markers. */
    public static RejectedException stillCommitting(String id) {
        return new RejectedException(
                        ErrorCode.CONCURRENT_TRANSACTIONS,
                        "The commit of '"
                                + id
                                + "' is decided, but a partition or group has not replicated its"
                                + " marker. Repeat the commit.")
                .indefinite();
    }

    /** The shard's memory for transactions is used up. */
    public static RejectedException outOfMemory(long bytesMax) {
        return new RejectedException(
                        ErrorCode.LIMIT_EXCEEDED,
                        "The transactions of this coordination shard have reached their limit of "
                                + (bytesMax >> 10)
                                + " KiB of heap. Reuse transactional ids, lower"
                                + " transactional.id.expiration.ms, or give the voters more heap"
                                + " (KQ_HEAP_OPTS).")
                .with("limit", Long.toString(bytesMax));
    }
}
