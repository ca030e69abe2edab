package io.kq.broker.partition.core.share;

import io.kq.protocol.OffsetRanges;
import io.kq.protocol.SharePosition;

/**
 * Computes which offsets a queue has finished. It captures the queue's state when it is created, so
 * that {@link #run} needs no lock: decoding all pages takes too long to hold one. It can run only
 * once.
 */
public final class PositionScan {
    /** Bounds the ranges that are decoded at once. */
    private static final int STEP_OFFSETS = 1 << 16;

    private final OffsetMerge unfinished;
    private final long endOffset;
    private final OffsetRanges finishedAhead;

    PositionScan(Unfinished records) {
        this.unfinished = new OffsetMerge(records.ranges(), records.parked().all(), 0);
        this.endOffset = records.endOffset();
        this.finishedAhead = records.finished().offsets();
    }

    public SharePosition run() {
        OffsetRanges.Builder finished = new OffsetRanges.Builder();
        long from = 0;
        while (unfinished.position() < endOffset) {
            for (Range range : unfinished.takeBefore(unfinished.position() + STEP_OFFSETS)) {
                finished.add(from, range.start());
                from = range.end();
            }
        }
        finished.add(from, endOffset);
        for (int i = 0; i < finishedAhead.rangeCount(); i++) {
            finished.add(Math.max(endOffset, finishedAhead.start(i)), finishedAhead.end(i));
        }
        return new SharePosition(0, finished.build());
    }
}
