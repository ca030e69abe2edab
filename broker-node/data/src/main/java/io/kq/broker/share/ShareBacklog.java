package io.kq.broker.share;

import io.kq.broker.partition.core.share.Deferred;
import io.kq.broker.partition.core.share.ShareStatus;
import io.kq.broker.partition.core.share.ShareTotals;

/**
 * A share group's progress in one partition.
 *
 * @param startOffset every record before it is finished; -1 until the group has chosen it
 * @param endOffset the high watermark, without transaction markers at the end
 * @param backlog the offsets between them that are neither finished nor scheduled; -1 without a
 *     start offset
 * @param waiting the records that wait for the end of their backoff
 * @param archiving the records that wait for their dead letters to be written
 * @param oldestOffset the first offset of the backlog; known only at the leader
 */
public record ShareBacklog(
        long startOffset,
        long endOffset,
        int leaderEpoch,
        long backlog,
        long acquired,
        long waiting,
        long archiving,
        ShareTotals totals,
        long oldestOffset,
        Deferred deferred) {

    ShareBacklog withWaiting(long count) {
        return new ShareBacklog(
                startOffset,
                endOffset,
                leaderEpoch,
                backlog,
                acquired,
                count,
                archiving,
                totals,
                oldestOffset,
                deferred);
    }

    static ShareBacklog of(ShareStatus status, long endOffset, int leaderEpoch) {
        return new ShareBacklog(
                status.startOffset(),
                endOffset,
                leaderEpoch,
                status.backlog(endOffset),
                status.acquired(),
                status.waiting(),
                status.archiving(),
                status.totals(),
                status.oldestOffset(),
                status.deferred());
    }
}
