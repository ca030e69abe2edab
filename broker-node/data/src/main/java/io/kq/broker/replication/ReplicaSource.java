package io.kq.broker.replication;

import io.kq.broker.partition.PartitionLeader;
import io.kq.broker.stream.ColdRead;
import io.kq.broker.stream.CreditedSource;
import io.kq.log.slice.LogSlice;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/**
 * What one follower is pushed of one partition: the log up to its very end, and the watermarks with
 * it; on their own when there is nothing else. Of the session's drain.
 */
final class ReplicaSource implements CreditedSource {

    /** Largest piece, but for one larger batch: other partitions of the stream wait meanwhile. */
    static final int PIECE_BYTES_MAX = 256 << 10;

    private static final long UNTOLD = -1;

    private final ReplicaFeed feed;
    private final PartitionLeader leader;
    private final ReplicaSink sink;
    private final Runnable wake;
    private final Executor background;
    private final CatchUpBudget budget;

    private long offset;
    private @Nullable ColdRead coldRead;

    /** The high watermark in the last push. A change is pushed even without records. */
    private long highWatermark = UNTOLD;

    /** The log start offset in the last push. */
    private long logStartOffset = UNTOLD;

    ReplicaSource(
            ReplicaFeed feed,
            long fromOffset,
            ReplicaSink sink,
            Runnable wake,
            Executor background,
            CatchUpThrottle throttle) {
        this.feed = feed;
        this.leader = feed.leader();
        this.offset = fromOffset;
        this.sink = sink;
        this.wake = wake;
        this.background = background;
        this.budget =
                new CatchUpBudget(throttle, leader, feed.replica(), () -> background.execute(wake));
    }

    @Override
    public boolean hasNext() {
        ColdRead reading = coldRead;
        if (reading != null) {
            return reading.isDone();
        }
        return mayRead() || hasNews();
    }

    /** The budget is asked also at the log's end, where it withdraws a read that it has queued. */
    private boolean mayRead() {
        return budget.admits(offset) && offset < leader.reads().logEndOffset();
    }

    /** Whether there are watermarks to be pushed on their own. */
    private boolean hasNews() {
        return feed.watermarksDue()
                && (highWatermark != leader.reads().highWatermark()
                        || logStartOffset != leader.reads().localStartOffset());
    }

    @Override
    public boolean isMidBatch() {
        return false;
    }

    @Override
    public long sendNext(long creditBytes) {
        LogSlice slice = nextSlice(creditBytes);
        if (slice == null && !hasNews()) {
            return 0;
        }
        feed.tellsWatermarks();
        // Sampled before the push: what moves later wakes this source again. The start first: it
        // is never above the high watermark of the same moment.
        logStartOffset = leader.reads().localStartOffset();
        highWatermark = leader.reads().highWatermark();
        if (slice == null) {
            sink.push(feed, null, highWatermark, logStartOffset);
            return 0;
        }
        offset = slice.nextOffset();
        long used = slice.sizeBytes();
        sink.push(feed, slice, highWatermark, logStartOffset);
        return used;
    }

    /** What is to be pushed next, or null if there is nothing yet. */
    private @Nullable LogSlice nextSlice(long creditBytes) {
        ColdRead reading = coldRead;
        if (reading != null) {
            if (!reading.isDone()) {
                return null;
            }
            coldRead = null;
            return charged(reading.take());
        }
        if (!mayRead()) {
            return null;
        }
        int bytesMax = (int) Math.min(PIECE_BYTES_MAX, creditBytes);
        if (leader.reads().isHot(offset)) {
            return charged(leader.reads().readForReplica(offset, bytesMax));
        }
        long from = offset;
        coldRead =
                new ColdRead(
                        () -> leader.reads().readForReplica(from, bytesMax),
                        leader.partition().toString(),
                        wake);
        background.execute(coldRead);
        return null;
    }

    /** Null if the slice is empty. */
    private @Nullable LogSlice charged(LogSlice slice) {
        budget.charge(slice.sizeBytes());
        if (slice.sizeBytes() > 0) {
            return slice;
        }
        slice.close();
        return null;
    }

    @Override
    public void close() {
        feed.cancel();
        budget.close();
        if (coldRead != null) {
            coldRead.cancel();
            coldRead = null;
        }
    }
}
