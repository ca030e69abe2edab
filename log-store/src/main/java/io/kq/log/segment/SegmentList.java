package io.kq.log.segment;

import java.util.ArrayList;
import java.util.List;

/**
 * An immutable list of a log's segments. The log publishes a new list for each change.
 *
 * @param all ordered by base offset; the last one is the active segment
 */
public record SegmentList(List<Segment> all) {

    public SegmentList {
        all = List.copyOf(all);
    }

    /** The list of a log without segments. */
    public static SegmentList empty() {
        return new SegmentList(List.of());
    }

    public boolean isEmpty() {
        return all.isEmpty();
    }

    /** The active segment. */
    public Segment last() {
        return all.get(all.size() - 1);
    }

    /**
     * Returns the index of the last segment whose base offset is at most {@code offset}, or -1 if
     * there is none.
     */
    public int floorIndex(long offset) {
        int low = 0;
        int high = all.size() - 1;
        while (low <= high) {
            int middle = (low + high) >>> 1;
            if (all.get(middle).baseOffset() <= offset) {
                low = middle + 1;
            } else {
                high = middle - 1;
            }
        }
        return high;
    }

    /**
     * Returns the total size of a range of whole segments: from the one that contains offset {@code
     * from} to the last one whose base offset is below {@code to}.
     */
    public long bytesBetween(long from, long to) {
        long bytes = 0;
        int first = Math.max(floorIndex(from), 0);
        for (int i = first; i < all.size() && all.get(i).baseOffset() < to; i++) {
            bytes += all.get(i).sizeBytes();
        }
        return bytes;
    }

    /** Returns a list with {@code segment} appended. */
    public SegmentList plus(Segment segment) {
        List<Segment> more = new ArrayList<>(all);
        more.add(segment);
        return new SegmentList(more);
    }

    /** Returns the first {@code count} segments. */
    public SegmentList first(int count) {
        return new SegmentList(all.subList(0, count));
    }

    /** Returns all but the first {@code count} segments. */
    public SegmentList without(int count) {
        return new SegmentList(all.subList(count, all.size()));
    }

    /**
     * Returns a list in which {@code segment} replaces {@code count} segments from index {@code
     * first}.
     */
    public SegmentList replaced(int first, int count, Segment segment) {
        List<Segment> changed = new ArrayList<>(all);
        changed.subList(first, first + count).clear();
        changed.add(first, segment);
        return new SegmentList(changed);
    }

    /** The exclusive end offset of a segment: the next one's base offset, or the log end offset. */
    public long endOffset(int index, long logEndOffset) {
        return index + 1 < all.size() ? all.get(index + 1).baseOffset() : logEndOffset;
    }

    public long sizeBytes() {
        long total = 0;
        for (Segment segment : all) {
            total += segment.sizeBytes();
        }
        return total;
    }

    /**
     * Returns the <em>append mark</em> of the batch at {@code offset}: the total bytes that had
     * been appended to the data directory before it. The log compares that with the current total
     * to guess whether the batch is still in the page cache.
     *
     * <p>Only the newest batches of the active segment are tracked here, and the result is -1 for
     * any other. The sparse index also stores append marks, but in a partition with little traffic
     * its last entry is much older than the newest batch.
     */
    public long recentMarkAt(long offset) {
        return isEmpty() ? -1 : last().recentMarkAt(offset);
    }
}
