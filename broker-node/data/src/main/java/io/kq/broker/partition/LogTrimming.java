package io.kq.broker.partition;

import io.kq.log.PartitionLog;
import io.kq.log.retention.RetentionPolicy;
import io.kq.log.retention.SegmentFacts;
import io.kq.protocol.tier.TierPointer;
import io.kq.runtime.Invariant;
import java.util.List;

/**
 * Advances a leader's local log start offset, which its followers adopt. Any thread; blocks.
 *
 * @param startMoved notifies the followers of a new start offset
 */
public record LogTrimming(LeaderLog reads, PartitionLog log, Runnable startMoved) {

    /**
     * Deletes the local records before an offset.
     *
     * @param offset at most the high watermark
     * @return the local start offset
     * @throws RejectedException NOT_LEADER, and as {@link PartitionLog#deleteRecords}
     */
    public long deleteBefore(long offset) {
        reads.checkLeading();
        long start = log.deleteRecords(offset);
        startMoved.run();
        return start;
    }

    /** The log start offset that the policy alone would lead to, for a topic without tiering. */
    long expiredEnd(RetentionPolicy policy, long nowMillis) {
        long start = log.logStartOffset();
        List<SegmentFacts> segments = log.tiering().segments();
        int count = policy.countToDelete(segments, start, reads.highWatermark(), nowMillis);
        return count == 0 ? start : Math.max(start, segments.get(count - 1).endOffset());
    }

    /** Deletes the expired segments of a topic without tiering, within the plan. */
    void retain(RetentionPolicy policy, CleanupPlan plan, long nowMillis) {
        long before = log.logStartOffset();
        long end = Math.min(plan.end(), reads.highWatermark());
        plan.checkAllows(end, log.partition());
        if (log.retain(policy, end, nowMillis) > before) {
            startMoved.run();
        }
    }

    /** Applies local retention, but only to records whose upload to remote storage is committed. */
    void retainUploaded(RetentionPolicy policy, long nowMillis) {
        long uploaded = reads.tier().map(TierPointer::endOffset).orElse(0L);
        long start = log.logStartOffset();
        List<SegmentFacts> segments = log.tiering().segmentsByArrival();
        int count =
                policy.countToDelete(
                        segments, start, Math.min(uploaded, reads.highWatermark()), nowMillis);
        if (count > 0 && segments.get(count - 1).endOffset() > start) {
            long end = segments.get(count - 1).endOffset();
            Invariant.checkOrder(end, uploaded, "local start <= uploaded end", log.partition());
            deleteBefore(end);
        }
    }
}
