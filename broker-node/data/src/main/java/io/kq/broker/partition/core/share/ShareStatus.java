package io.kq.broker.partition.core.share;

/**
 * The figures of one share partition.
 *
 * @param startOffset every record before it is finished
 * @param endOffset the first offset that was never delivered
 * @param unfinished the records between them that are available or in one of the other three states
 * @param waiting in backoff
 * @param oldestOffset the first that is neither finished nor scheduled
 */
public record ShareStatus(
        long startOffset,
        long endOffset,
        long unfinished,
        long acquired,
        long waiting,
        long archiving,
        ShareTotals totals,
        long oldestOffset,
        Deferred deferred) {

    /**
     * The records that are neither finished nor scheduled, in a log that ends at {@code logEnd}.
     */
    public long backlog(long logEnd) {
        return unfinished - deferred.scheduled() + Math.max(0, logEnd - endOffset);
    }
}
