package io.kq.log.index;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The newest index entries of one partition, in memory: those not yet written to RocksDB, and some
 * earlier ones for readers near the log end. The appender adds entries, and any thread reads them.
 */
final class TailIndex {

    /** The number of written entries that are kept for readers. */
    private static final int KEPT_COUNT = 512;

    /** Above this count the oldest entries are dropped, and later rebuilt from the segments. */
    private static final int COUNT_MAX = 1 << 16;

    /** Ordered by base offset. Guarded by this. */
    private final List<SparseEntry> entries = new ArrayList<>();

    /**
     * Each entry's append mark: the total bytes appended to the directory before it. Guarded by
     * this.
     */
    private final List<Long> marks = new ArrayList<>();

    /** The number of leading entries that are in RocksDB. Guarded by this. */
    private int writtenCount;

    /** No entry is missing from this offset on. Guarded by this. */
    private long coveredFrom;

    TailIndex(long coveredFrom) {
        this.coveredFrom = coveredFrom;
    }

    synchronized void add(SparseEntry entry, long mark) {
        entries.add(entry);
        marks.add(mark);
        if (entries.size() > COUNT_MAX) {
            drop(COUNT_MAX / 2);
        }
    }

    /** Entries that are not in RocksDB yet. */
    synchronized List<SparseEntry> unwritten() {
        return List.copyOf(entries.subList(writtenCount, entries.size()));
    }

    /** Records that the entries up to this base offset are now in RocksDB. */
    synchronized void written(long lastBaseOffset) {
        while (writtenCount < entries.size()
                && entries.get(writtenCount).baseOffset() <= lastBaseOffset) {
            writtenCount++;
        }
        if (writtenCount > 2 * KEPT_COUNT) {
            drop(writtenCount - KEPT_COUNT);
        }
    }

    private void drop(int count) {
        coveredFrom = entries.get(count).baseOffset();
        entries.subList(0, count).clear();
        marks.subList(0, count).clear();
        writtenCount = Math.max(0, writtenCount - count);
    }

    synchronized void cut(long endOffset) {
        int kept = floorIndex(endOffset - 1) + 1;
        entries.subList(kept, entries.size()).clear();
        marks.subList(kept, marks.size()).clear();
        writtenCount = Math.min(writtenCount, kept);
        coveredFrom = Math.min(coveredFrom, endOffset);
    }

    /** Drops the entries before {@code startOffset}, which is a segment's base offset. */
    synchronized void forgetBelow(long startOffset) {
        int dropCount = floorIndex(startOffset - 1) + 1;
        entries.subList(0, dropCount).clear();
        marks.subList(0, dropCount).clear();
        writtenCount = Math.max(0, writtenCount - dropCount);
        coveredFrom = Math.max(coveredFrom, startOffset);
    }

    /** The offset from which no entry is missing here. */
    synchronized long coveredFrom() {
        return coveredFrom;
    }

    /** Returns the last entry at or before {@code offset}, or null if none is in memory. */
    synchronized @Nullable SparseEntry floor(long offset) {
        int index = floorIndex(offset);
        return index < 0 ? null : entries.get(index);
    }

    /**
     * Returns a lower bound on the append mark of the batch at {@code offset}, or -1 if the batch
     * is older than all entries.
     */
    synchronized long markAt(long offset) {
        int index = floorIndex(offset);
        return index < 0 ? -1 : marks.get(index);
    }

    /**
     * The last entry of the segment that starts after {@code afterPosition}, at most at {@code
     * positionMax} and at most at {@code offsetMax}; null if none is here.
     */
    synchronized @Nullable SparseEntry lastWithin(
            long segmentBaseOffset, long afterPosition, long positionMax, long offsetMax) {
        int index =
                Math.min(
                        floorIndex(offsetMax),
                        floorIndexByPosition(segmentBaseOffset, positionMax));
        if (index < 0) {
            return null;
        }
        SparseEntry entry = entries.get(index);
        return entry.segmentBaseOffset() == segmentBaseOffset && entry.position() > afterPosition
                ? entry
                : null;
    }

    /**
     * Returns the last entry before which all timestamps are smaller, or null if none is in memory.
     */
    synchronized @Nullable SparseEntry floorByTime(long timestampMillis) {
        int low = 0;
        int high = entries.size() - 1;
        while (low <= high) {
            int middle = (low + high) >>> 1;
            if (entries.get(middle).maxTimestampBefore() < timestampMillis) {
                low = middle + 1;
            } else {
                high = middle - 1;
            }
        }
        return high < 0 ? null : entries.get(high);
    }

    private int floorIndex(long offset) {
        int low = 0;
        int high = entries.size() - 1;
        while (low <= high) {
            int middle = (low + high) >>> 1;
            if (entries.get(middle).baseOffset() <= offset) {
                low = middle + 1;
            } else {
                high = middle - 1;
            }
        }
        return high;
    }

    /** Returns the index of the last entry at or before a position in a segment. */
    private int floorIndexByPosition(long segmentBaseOffset, long position) {
        int low = 0;
        int high = entries.size() - 1;
        while (low <= high) {
            int middle = (low + high) >>> 1;
            SparseEntry entry = entries.get(middle);
            if (entry.segmentBaseOffset() < segmentBaseOffset
                    || (entry.segmentBaseOffset() == segmentBaseOffset
                            && entry.position() <= position)) {
                low = middle + 1;
            } else {
                high = middle - 1;
            }
        }
        return high;
    }
}
