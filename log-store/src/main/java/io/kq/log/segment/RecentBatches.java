package io.kq.log.segment;

import io.kq.protocol.record.RecordBatchHeader;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * A dense index of the active segment's newest batches. It lets readers near the log end locate
 * batches without the sparse index or the file. It is a ring buffer that starts empty and grows on
 * demand, because most partitions of a node are idle. Thread-safe; each call holds the monitor for
 * well under a microsecond.
 */
final class RecentBatches {

    private static final int INITIAL_COUNT = 16;
    private static final int COUNT_MAX = 512;

    private long[] baseOffsets = {};
    private long[] nextOffsets = {};
    private long[] endPositions = {};
    private int[] sizes = {};

    /**
     * Each batch's append mark: the total bytes appended to the data directory before its write.
     */
    private long[] marks = {};

    /** The ordinal of the next batch. The newest is at {@code (added - 1) % length}. */
    private long added;

    /** The number of batches in the ring. Invariant: {@code count <= length of the arrays}. */
    private int count;

    synchronized void add(RecordBatchHeader header, long endPosition, long mark) {
        if (count == baseOffsets.length && count < COUNT_MAX) {
            grow();
        }
        int slot = slot(added);
        baseOffsets[slot] = header.baseOffset();
        nextOffsets[slot] = header.nextOffset();
        endPositions[slot] = endPosition;
        sizes[slot] = header.sizeBytes();
        marks[slot] = mark;
        added++;
        count = Math.min(count + 1, baseOffsets.length);
    }

    /** Drops all entries after a truncation. */
    synchronized void clear() {
        count = 0;
    }

    /**
     * Finds the batches from the one that contains {@code fromOffset}, within the limits of {@code
     * PartitionLog.read}. Returns null if that batch is not in the ring, and an empty range if it
     * ends after {@code upperBound}.
     */
    synchronized @Nullable BatchRange find(long fromOffset, long upperBound, int maxBytes) {
        long low = numberOf(fromOffset);
        if (low < 0) {
            return null;
        }
        int first = slot(low);
        long position = endPositions[first] - sizes[first];
        if (nextOffsets[first] > upperBound) {
            return new BatchRange(position, position, fromOffset, fromOffset);
        }
        long last = low;
        while (last + 1 < added
                && nextOffsets[slot(last + 1)] <= upperBound
                && endPositions[slot(last + 1)] - position <= maxBytes) {
            last++;
        }
        return new BatchRange(
                position, endPositions[slot(last)], baseOffsets[first], nextOffsets[slot(last)]);
    }

    /**
     * Returns the append mark of the batch that contains {@code offset}, or -1 if it is not here.
     */
    synchronized long markAt(long offset) {
        long number = numberOf(offset);
        return number < 0 ? -1 : marks[slot(number)];
    }

    /** Returns the ordinal of the batch that contains {@code offset}, or -1 if it is not here. */
    private long numberOf(long offset) {
        if (count == 0 || offset < baseOffsets[slot(added - count)]) {
            return -1;
        }
        long low = added - count;
        long high = added - 1;
        while (low < high) {
            long middle = (low + high) >>> 1;
            if (nextOffsets[slot(middle)] > offset) {
                high = middle;
            } else {
                low = middle + 1;
            }
        }
        return nextOffsets[slot(low)] > offset ? low : -1;
    }

    private int slot(long number) {
        return (int) (number % baseOffsets.length);
    }

    private void grow() {
        int oldLength = baseOffsets.length;
        int start = oldLength == 0 ? 0 : slot(added - count);
        int newLength = Math.max(INITIAL_COUNT, oldLength * 2);
        baseOffsets = unrolled(baseOffsets, start, newLength);
        nextOffsets = unrolled(nextOffsets, start, newLength);
        endPositions = unrolled(endPositions, start, newLength);
        marks = unrolled(marks, start, newLength);
        int[] newSizes = new int[newLength];
        System.arraycopy(sizes, start, newSizes, 0, oldLength - start);
        System.arraycopy(sizes, 0, newSizes, oldLength - start, start);
        sizes = newSizes;
        added = count;
    }

    private static long[] unrolled(long[] ring, int start, int newLength) {
        long[] result = Arrays.copyOfRange(ring, start, start + newLength);
        System.arraycopy(ring, 0, result, ring.length - start, start);
        return result;
    }
}
