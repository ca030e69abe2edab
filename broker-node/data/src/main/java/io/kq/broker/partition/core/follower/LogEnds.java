package io.kq.broker.partition.core.follower;

import io.kq.protocol.history.HistoryMark;

/**
 * A follower's own log.
 *
 * @param startOffset first offset that still exists
 * @param endOffset offset of the next record
 * @param durableEndOffset all below is on the disk
 * @param lastEpoch of the last batch, -1: there is none
 * @param durableStartOffset the start that survives a crash; behind while a deletion is under way
 * @param mark saved with the log
 */
public record LogEnds(
        long startOffset,
        long endOffset,
        long durableEndOffset,
        int lastEpoch,
        long durableStartOffset,
        HistoryMark mark) {

    /** A log with no deletion under way and no mark. */
    public LogEnds(long startOffset, long endOffset, long durableEndOffset, int lastEpoch) {
        this(startOffset, endOffset, durableEndOffset, lastEpoch, startOffset, HistoryMark.NONE);
    }

    /** The same log with this mark. */
    public LogEnds marked(HistoryMark saved) {
        return new LogEnds(
                startOffset, endOffset, durableEndOffset, lastEpoch, durableStartOffset, saved);
    }

    /** Whether there is no record that could go. */
    boolean isEmpty() {
        return startOffset == endOffset;
    }

    LogEnds appended(long end, int epoch) {
        return new LogEnds(startOffset, end, durableEndOffset, epoch, durableStartOffset, mark);
    }

    LogEnds durable(long end) {
        return new LogEnds(
                startOffset,
                endOffset,
                Math.max(durableEndOffset, Math.min(end, endOffset)),
                lastEpoch,
                durableStartOffset,
                mark);
    }

    LogEnds startingAt(long offset) {
        return new LogEnds(
                Math.max(startOffset, offset),
                endOffset,
                durableEndOffset,
                lastEpoch,
                durableStartOffset,
                mark);
    }

    LogEnds durablyStartingAt(long offset) {
        return new LogEnds(startOffset, endOffset, durableEndOffset, lastEpoch, offset, mark);
    }
}
