package io.kq.log.segment;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Caches a log's newest bytes in up to two buffers, so that caught-up followers and consumers do
 * not each read them from the file. Caching starts when a reader asks for data near the log end,
 * and stops when a buffer fills without having been read.
 *
 * <p>The appender adds batches under the append lock, and any thread reads.
 */
public final class RecentBytes {

    /** A reader that is further behind the log end does not use the cache. */
    private static final long NEAR_BYTES = 2L * TailMemory.BUFFER_BYTES;

    private final TailMemory memory;

    private volatile boolean hasReaders;
    private volatile @Nullable TailBuffer newest;
    private volatile @Nullable TailBuffer previous;

    public RecentBytes(TailMemory memory) {
        this.memory = memory;
    }

    /** Calls {@link #add(LogTail, StampedBatch)} for consecutive batches. */
    public void add(LogTail tail, List<StampedBatch> run) {
        LogTail end = tail;
        for (int i = 0; hasReaders && i < run.size(); i++) {
            end = i == 0 ? tail : end.plus(run.get(i - 1).header());
            add(end, run.get(i));
        }
    }

    /**
     * Copies a batch that will be written at {@code tail}. It must be called before the write,
     * which consumes the batch's buffers.
     */
    public void add(LogTail tail, StampedBatch batch) {
        if (!hasReaders) {
            return;
        }
        TailBuffer last = newest;
        if (last != null && last.add(tail, batch)) {
            return;
        }
        if (last != null && !last.wasRead()) {
            hasReaders = false;
            clear();
            return;
        }
        memory.end(previous);
        boolean fits = batch.header().sizeBytes() <= TailMemory.BUFFER_BYTES;
        TailBuffer next = fits ? memory.begin(tail) : null;
        if (next != null && !next.add(tail, batch)) {
            next = null; // The pool has already evicted the buffer.
        }
        previous = last;
        newest = next;
    }

    /**
     * Returns the buffer that has these batches, which the caller must release, or null if they
     * have to be read from the file.
     *
     * @param tail the end of the log; it may be slightly stale
     */
    public @Nullable TailBuffer find(LogTail tail, long segmentBaseOffset, BatchRange range) {
        if (segmentBaseOffset != tail.segmentBaseOffset()
                || tail.positionBytes() - range.position() > NEAR_BYTES) {
            return null;
        }
        hasReaders = true;
        TailBuffer last = newest;
        if (last != null && last.retainIfContains(segmentBaseOffset, range)) {
            return last;
        }
        TailBuffer older = previous;
        return older != null && older.retainIfContains(segmentBaseOffset, range) ? older : null;
    }

    /**
     * Drops the cache after a truncation or a failed write, because the positions will be reused.
     */
    public void clear() {
        memory.end(previous);
        memory.end(newest);
        newest = null;
        previous = null;
    }
}
