package io.kq.log.segment;

import io.kq.protocol.record.RecordBatchHeader;
import io.kq.runtime.Invariant;

/**
 * The end of a log, or another position in it, with the state that has accumulated up to there. It
 * is immutable and published as a whole, so no reader sees half of an append.
 *
 * @param endOffset the offset of the next batch
 * @param segmentBaseOffset the base offset of the position's segment, or -1 if there is none
 * @param positionBytes the position within that segment
 * @param lastLeaderEpoch the previous batch's leader epoch, or -1 if there is none
 * @param maxTimestampMillis the largest timestamp so far, or -1 if there is none
 */
public record LogTail(
        long endOffset,
        long segmentBaseOffset,
        long positionBytes,
        int lastLeaderEpoch,
        long maxTimestampMillis) {

    /** Returns the tail of a log without segments. */
    public static LogTail empty(long startOffset) {
        return new LogTail(startOffset, -1, 0, -1, -1);
    }

    /** Returns the tail after a batch that starts at this position. */
    public LogTail plus(RecordBatchHeader header) {
        return new LogTail(
                header.nextOffset(),
                segmentBaseOffset,
                positionBytes + header.sizeBytes(),
                header.leaderEpoch(),
                Math.max(maxTimestampMillis, header.maxTimestamp()));
    }

    /** Asserts that the next write to a segment would start at this point. */
    public void checkAtEndOf(Segment active) {
        Invariant.checkEqual(
                segmentBaseOffset,
                active.baseOffset(),
                "tail segment == active segment",
                active.path());
        Invariant.checkEqual(
                positionBytes, active.sizeBytes(), "tail position == segment size", active.path());
    }

    /** Returns the same offset at the start of a new segment. */
    public LogTail rolled() {
        return new LogTail(endOffset, endOffset, 0, lastLeaderEpoch, maxTimestampMillis);
    }
}
