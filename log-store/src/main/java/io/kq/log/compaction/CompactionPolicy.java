package io.kq.log.compaction;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * When a log is compacted, and what of it. Pure; the time is passed in.
 *
 * @param minDirtyRatio it is worth it once more than this share of the bytes is dirty, 0 to 1
 * @param minLagMillis a segment with a younger record is left alone
 * @param maxLagMillis once the oldest dirty record is older, the ratio does not matter
 * @param deleteRetentionMillis a tombstone stays for so long after a pass first met it
 * @param segmentBytes neighbours become one segment as long as they had no more together
 * @param segmentAgeMillis the active segment is closed for a pass once its first batch is this old
 * @param hasReplicaBehind no marker or tombstone expires, because a replica may not have it yet
 */
public record CompactionPolicy(
        double minDirtyRatio,
        long minLagMillis,
        long maxLagMillis,
        long deleteRetentionMillis,
        long segmentBytes,
        long segmentAgeMillis,
        boolean hasReplicaBehind) {

    /** Without it, a load of old records would cause a roll and a pass for every batch. */
    private static final long OPEN_MILLIS_MIN = 10_000;

    /** A policy for a partition whose replicas are all in sync. */
    public CompactionPolicy(
            double minDirtyRatio,
            long minLagMillis,
            long maxLagMillis,
            long deleteRetentionMillis,
            long segmentBytes,
            long segmentAgeMillis) {
        this(
                minDirtyRatio,
                minLagMillis,
                maxLagMillis,
                deleteRetentionMillis,
                segmentBytes,
                segmentAgeMillis,
                false);
    }

    /** A policy under which only {@code maxLagMillis} closes the active segment. */
    public CompactionPolicy(
            double minDirtyRatio,
            long minLagMillis,
            long maxLagMillis,
            long deleteRetentionMillis,
            long segmentBytes) {
        this(
                minDirtyRatio,
                minLagMillis,
                maxLagMillis,
                deleteRetentionMillis,
                segmentBytes,
                maxLagMillis);
    }

    /** The same while a replica or another copy may not have the markers and tombstones. */
    public CompactionPolicy keepingTombstones() {
        return new CompactionPolicy(
                minDirtyRatio,
                minLagMillis,
                maxLagMillis,
                deleteRetentionMillis,
                segmentBytes,
                segmentAgeMillis,
                true);
    }

    /**
     * Whether the active segment counts as sealed, in a log that ages by timestamps. Only the
     * maximum lag closes it, so a quiet log otherwise ends in a record, as in Kafka.
     *
     * @param startedMillis when its first batch was appended
     * @param firstTimestampMillis of that batch; negative: it has none
     */
    public boolean isActiveOverdue(long startedMillis, long firstTimestampMillis, long nowMillis) {
        long openMillis = nowMillis - startedMillis;
        return openMillis >= maxLagMillis
                || (firstTimestampMillis >= 0
                        && nowMillis - firstTimestampMillis > maxLagMillis
                        && openMillis >= OPEN_MILLIS_MIN);
    }

    /**
     * Whether the active segment counts as sealed, in a log that ages by arrival. The next append
     * would close it, and on a quiet topic there is none.
     *
     * @param startedMillis when its first batch was appended
     */
    public boolean closesActive(long startedMillis, long nowMillis) {
        return nowMillis - startedMillis >= segmentAgeMillis;
    }

    /**
     * What to compact now; empty if there is nothing, or not enough yet. Expired tombstones are
     * always enough: the range is empty then if nothing is dirty.
     *
     * @param sealed all sealed segments of a log, oldest first
     * @param compactedTo everything below was compacted before
     * @param upperBound no segment is looked at that ends after it
     * @param nowMillis wall clock
     */
    public Optional<DirtyRange> dirtyRange(
            List<CompactableSegment> sealed, long compactedTo, long upperBound, long nowMillis) {
        long cleanBytes = 0;
        long dirtyBytes = 0;
        long end = compactedTo;
        boolean overdue = false;
        boolean tombstonesDue = false;
        for (CompactableSegment segment : sealed) {
            if (segment.endOffset() <= compactedTo) {
                cleanBytes += segment.sizeBytes();
                tombstonesDue |=
                        compactedTo <= upperBound && segment.tombstonesDueMillis() <= nowMillis;
                continue;
            }
            if (segment.endOffset() > upperBound || isTooYoung(segment, nowMillis)) {
                break;
            }
            overdue |= dirtyBytes == 0 && isOverdue(segment, nowMillis);
            tombstonesDue |= segment.tombstonesDueMillis() <= nowMillis;
            dirtyBytes += segment.sizeBytes();
            end = segment.endOffset();
        }
        tombstonesDue &= !hasReplicaBehind;
        if (dirtyBytes == 0 && !tombstonesDue) {
            return Optional.empty();
        }
        long from = Math.max(compactedTo, sealed.get(0).baseOffset());
        DirtyRange range = new DirtyRange(from, end, cleanBytes, dirtyBytes);
        return overdue || tombstonesDue || range.ratio() > minDirtyRatio
                ? Optional.of(range)
                : Optional.empty();
    }

    private boolean isTooYoung(CompactableSegment segment, long nowMillis) {
        return minLagMillis > 0
                && segment.newestTimestampMillis().getAsLong() > nowMillis - minLagMillis;
    }

    private boolean isOverdue(CompactableSegment segment, long nowMillis) {
        long oldest = maxLagMillis == Long.MAX_VALUE ? -1 : oldestOf(segment);
        return oldest >= 0 && nowMillis - oldest > maxLagMillis;
    }

    private static long oldestOf(CompactableSegment segment) {
        return segment.oldestTimestampMillis().getAsLong();
    }

    /**
     * Which neighbours become one segment: how many of them, from the first on.
     *
     * @param sizesBytes of the segments, oldest first
     */
    public List<Integer> groups(List<Long> sizesBytes) {
        List<Integer> counts = new ArrayList<>();
        int count = 0;
        long bytes = 0;
        for (long size : sizesBytes) {
            if (count > 0 && bytes + size > segmentBytes) {
                counts.add(count);
                count = 0;
                bytes = 0;
            }
            count++;
            bytes += size;
        }
        if (count > 0) {
            counts.add(count);
        }
        return counts;
    }
}
