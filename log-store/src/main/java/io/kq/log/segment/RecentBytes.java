package io.kq.log.segment;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The bytes that a log was appended last, for those who read along: each follower would read them
 * from the file again. Kept as long as somebody does. The appender adds, under the log's lock; any
 * thread reads.
 */
public final class RecentBytes {

    /** Who is further behind finds nothing here. */
    private static final long NEAR_BYTES = 2L * TailMemory.PIECE_BYTES;

    private final TailMemory memory;

    private volatile boolean wanted;
    private volatile @Nullable KeptBytes newest;
    private volatile @Nullable KeptBytes before;

    public RecentBytes(TailMemory memory) {
        this.memory = memory;
    }

    /** {@link #add(LogTail, StampedBatch)} for batches that follow each other. */
    public void add(LogTail tail, List<StampedBatch> run) {
        LogTail end = tail;
        for (int i = 0; wanted && i < run.size(); i++) {
            end = i == 0 ? tail : end.plus(run.get(i - 1).header());
            add(end, run.get(i));
        }
    }

    /** Takes a copy of a batch before it is written behind {@code tail}: writing uses it up. */
    public void add(LogTail tail, StampedBatch batch) {
        if (!wanted) {
            return;
        }
        KeptBytes last = newest;
        if (last != null && last.add(tail, batch)) {
            return;
        }
        if (last != null && !last.wasRead()) {
            wanted = false;
            clear();
            return;
        }
        memory.end(before);
        boolean fits = batch.header().sizeBytes() <= TailMemory.PIECE_BYTES;
        KeptBytes next = fits ? memory.begin(tail) : null;
        if (next != null && !next.add(tail, batch)) {
            next = null; // There is no memory to speak of.
        }
        before = last;
        newest = next;
    }

    /**
     * These batches, held for the caller, who owes a release; null: they are to be read from the
     * file.
     *
     * @param tail the log's end, now or a moment ago
     */
    public @Nullable KeptBytes find(LogTail tail, long segmentBaseOffset, BatchRange range) {
        if (segmentBaseOffset != tail.segmentBaseOffset()
                || tail.positionBytes() - range.position() > NEAR_BYTES) {
            return null;
        }
        wanted = true;
        KeptBytes last = newest;
        if (last != null && last.holdFor(segmentBaseOffset, range)) {
            return last;
        }
        KeptBytes older = before;
        return older != null && older.holdFor(segmentBaseOffset, range) ? older : null;
    }

    /** The log was cut, or a write failed: other batches will lie where these did. */
    public void clear() {
        memory.end(before);
        memory.end(newest);
        newest = null;
        before = null;
    }
}
