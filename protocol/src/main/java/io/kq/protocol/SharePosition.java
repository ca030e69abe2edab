package io.kq.protocol;

import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Which records of a partition a share group has finished. Delivery counts, locks and backoffs are
 * not part of it.
 *
 * @param startOffset every record before it is finished; -1 if the group has not started
 * @param finished the finished offsets after it
 */
public record SharePosition(long startOffset, OffsetRanges finished) {
    /**
     * The most ranges across all partitions of a group, so that they fit into one message and one
     * Raft entry.
     */
    public static final int RANGES_MAX = 200_000;

    public SharePosition {
        startOffset = finished.skip(startOffset);
        finished = finished.within(startOffset, Long.MAX_VALUE);
    }

    /** A position with no finished offsets after the start offset. */
    public static SharePosition at(long startOffset) {
        return new SharePosition(startOffset, OffsetRanges.NONE);
    }

    public boolean isFinished(long offset) {
        return offset < startOffset || finished.contains(offset);
    }

    /**
     * The offset after the last finished record. A log must reach it for the position to apply in
     * full.
     */
    public long endOffset() {
        return finished.isEmpty() ? startOffset : finished.end();
    }

    /**
     * Truncates this position for a log that ends at this offset, and will reuse the later offsets
     * for new records.
     */
    public SharePosition before(long offset) {
        return new SharePosition(Math.min(startOffset, offset), finished.within(0, offset));
    }

    /** The position that has only the records that both have finished. */
    public SharePosition intersection(SharePosition other) {
        return new SharePosition(
                Math.min(startOffset, other.startOffset),
                allFinished().intersection(other.allFinished()));
    }

    private OffsetRanges allFinished() {
        OffsetRanges.Builder all = new OffsetRanges.Builder().add(0, startOffset);
        for (int i = 0; i < finished.rangeCount(); i++) {
            all.add(finished.start(i), finished.end(i));
        }
        return all.build();
    }

    /**
     * Keeps the {@code rangesMax} longest finished ranges across all positions. The records of the
     * dropped ranges are delivered again.
     */
    public static <K> Map<K, SharePosition> limited(
            Map<K, SharePosition> positions, int rangesMax) {
        long[] lengths =
                positions.values().stream().flatMapToLong(one -> one.finished.lengths()).toArray();
        if (lengths.length <= rangesMax) {
            return positions;
        }
        Arrays.sort(lengths);
        long threshold = lengths[lengths.length - rangesMax - 1];
        long tiesLeft =
                rangesMax - Arrays.stream(lengths).filter(length -> length > threshold).count();
        Map<K, SharePosition> limited = new LinkedHashMap<>();
        for (Map.Entry<K, SharePosition> entry : positions.entrySet()) {
            OffsetRanges all = entry.getValue().finished;
            OffsetRanges.Builder kept = new OffsetRanges.Builder();
            for (int i = 0; i < all.rangeCount(); i++) {
                long length = all.end(i) - all.start(i);
                if (length > threshold || (length == threshold && tiesLeft-- > 0)) {
                    kept.add(all.start(i), all.end(i));
                }
            }
            limited.put(
                    entry.getKey(), new SharePosition(entry.getValue().startOffset, kept.build()));
        }
        return limited;
    }
}
