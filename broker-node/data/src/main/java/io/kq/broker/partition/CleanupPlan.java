package io.kq.broker.partition;

import io.kq.log.retention.SegmentFacts;
import io.kq.runtime.Invariant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * The offset up to which retention or compaction may remove records from one partition. The topic's
 * configs set an upper limit, and each {@link Hold}, such as that of a share group with unfinished
 * records, can lower it. Pure.
 *
 * @param start the records before this offset are already removed
 * @param policyEnd the offset up to which the topic's configs alone would remove records
 */
public record CleanupPlan(long start, long policyEnd, List<Hold> holds) {

    public CleanupPlan {
        holds = List.copyOf(holds);
    }

    /** No record from this offset on may be removed. */
    public long end() {
        return Math.max(start, limit().map(Hold::offset).orElse(policyEnd));
    }

    /**
     * The hold with the lowest offset among those that keep records; empty if only the topic's
     * configs limit the cleanup.
     */
    public Optional<Hold> limit() {
        return holds.stream()
                .filter(this::keepsRecords)
                .min(Comparator.comparingLong(Hold::offset));
    }

    /** Whether the hold keeps records that the policy would remove. */
    public boolean keepsRecords(Hold hold) {
        return Math.max(start, hold.offset()) < policyEnd;
    }

    public boolean keepsTombstones() {
        return holds.stream().anyMatch(Hold::keepsTombstones);
    }

    /** The bytes that would be freed if this were the only hold, and it ended. */
    public long bytesKeptBy(Hold hold, List<SegmentFacts> segments) {
        long from = Math.max(start, hold.offset());
        return segments.stream()
                .filter(segment -> from < segment.endOffset() && segment.endOffset() <= policyEnd)
                .mapToLong(SegmentFacts::sizeBytes)
                .sum();
    }

    /** Asserts that removing the records before an offset passes neither the policy nor a hold. */
    public void checkAllows(long offset, Object partition) {
        if (offset > start) {
            Invariant.checkOrder(offset, policyEnd, "removed end <= policy's end", partition);
            for (Hold hold : holds) {
                Invariant.checkOrder(
                        offset, hold.offset(), "removed end <= held offset", partition);
            }
        }
    }
}
