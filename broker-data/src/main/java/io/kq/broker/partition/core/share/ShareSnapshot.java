package io.kq.broker.partition.core.share;

import java.util.List;

/**
 * What is stored of a share partition. An offset below {@code endOffset} that is in no range is
 * finished.
 *
 * @param endOffset the first offset that was never delivered
 * @param leaderEpoch in which the offsets were read
 * @param ranges ascending; none is acquired
 */
public record ShareSnapshot(
        long endOffset, int leaderEpoch, List<Range> ranges, ShareTotals totals) {

    public ShareSnapshot {
        ranges = List.copyOf(ranges);
    }

    /** Of a group that begins at this offset. */
    public static ShareSnapshot startingAt(long offset, int leaderEpoch) {
        return new ShareSnapshot(offset, leaderEpoch, List.of(), ShareTotals.ZERO);
    }

    /** For a log that has lost its records from {@code offset} on, and will reuse the offsets. */
    public ShareSnapshot truncatedTo(long offset) {
        Rewrite rewrite = new Rewrite(Ranges.of(ranges));
        rewrite.replace(offset, Long.MAX_VALUE, lost -> null);
        return new ShareSnapshot(
                Math.min(endOffset, offset), leaderEpoch, rewrite.finish().list(), totals);
    }
}
