package io.kq.broker.partition.core.share;

import io.kq.protocol.OffsetRanges;

/**
 * The offsets and record counts of one share partition.
 *
 * @param startOffset every record before it is finished
 * @param endOffset the first offset that was never delivered
 * @param unfinished the records between them that are available, acquired, waiting or archiving
 * @param waiting the records in backoff
 * @param oldestOffset the first offset that is neither finished nor scheduled
 * @param skipped offsets that were finished elsewhere; only those from the end offset on count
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
        Deferred deferred,
        OffsetRanges skipped) {

    /**
     * The records that are neither finished nor scheduled, in a log that ends at {@code logEnd}.
     */
    public long backlog(long logEnd) {
        return unfinished
                - deferred.scheduled()
                + Math.max(0, logEnd - endOffset)
                - skipped.count(endOffset, logEnd);
    }
}
