package io.kq.broker.partition.core.follower;

import io.kq.protocol.history.HistoryMark;

/**
 * An immutable summary of a replica's local log.
 *
 * @param startOffset the first offset that still exists
 * @param endOffset the offset of the next record
 * @param durableEndOffset all records below it are synced to disk
 * @param lastEpoch the leader epoch of the last batch, or -1 if there is none
 * @param durableStartOffset the start that survives a crash, which lags during a deletion
 * @param mark the saved record of which leader epoch's history the log belongs to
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
