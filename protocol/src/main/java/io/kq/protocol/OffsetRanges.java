package io.kq.protocol;

import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/** An immutable set of offsets, kept as ascending ranges {@code [start, end)} that do not touch. */
public final class OffsetRanges {
    public static final OffsetRanges NONE = new OffsetRanges(new long[0]);

    private static final int VARINT_BITS = 7;

    /** Start and end offsets, alternating. */
    private final long[] bounds;

    private OffsetRanges(long[] bounds) {
        this.bounds = bounds;
    }

    /** Collects ranges in ascending order. */
    public static final class Builder {
        private long[] bounds = new long[8];
        private int size;

        /** Ignores an empty range, and joins one that continues the last. */
        public Builder add(long start, long end) {
            if (start >= end) {
                return this;
            }
            if (start < (size == 0 ? 0 : bounds[size - 1])) {
                throw new IllegalArgumentException(
                        "the range at offset " + start + " is out of order");
            }
            if (size > 0 && bounds[size - 1] == start) {
                bounds[size - 1] = end;
                return this;
            }
            if (size == bounds.length) {
                bounds = Arrays.copyOf(bounds, 2 * size);
            }
            bounds[size++] = start;
            bounds[size++] = end;
            return this;
        }

        public OffsetRanges build() {
            return size == 0 ? NONE : new OffsetRanges(Arrays.copyOf(bounds, size));
        }
    }

    /** The offsets {@code [start, end)}. */
    public static OffsetRanges of(long start, long end) {
        return new Builder().add(start, end).build();
    }

    /**
     * The inverse of {@link #deltas}.
     *
     * @throws IllegalArgumentException the numbers describe no ranges
     */
    public static OffsetRanges fromDeltas(List<Long> deltas) {
        if (deltas.size() % 2 != 0) {
            throw new IllegalArgumentException("the last range of offsets has no length");
        }
        Builder ranges = new Builder();
        long end = 0;
        for (int i = 0; i < deltas.size(); i += 2) {
            long gap = deltas.get(i);
            long length = deltas.get(i + 1);
            if (gap < 0 || length <= 0 || length > Long.MAX_VALUE - end - gap) {
                throw new IllegalArgumentException("the range after offset " + end + " is invalid");
            }
            ranges.add(end + gap, end + gap + length);
            end += gap + length;
        }
        return ranges.build();
    }

    /**
     * For each range, its distance from the end of the previous one (or from 0), and its length.
     */
    public List<Long> deltas() {
        return deltaStream().boxed().toList();
    }

    /** An upper bound for the {@link #deltas} as varints. */
    public long encodedBytes() {
        return deltaStream()
                .map(delta -> 1 + (Long.SIZE - Long.numberOfLeadingZeros(delta)) / VARINT_BITS)
                .sum();
    }

    private LongStream deltaStream() {
        return IntStream.range(0, bounds.length)
                .mapToLong(i -> bounds[i] - (i == 0 ? 0 : bounds[i - 1]));
    }

    public boolean isEmpty() {
        return bounds.length == 0;
    }

    public int rangeCount() {
        return bounds.length / 2;
    }

    public long start(int range) {
        return bounds[2 * range];
    }

    public long end(int range) {
        return bounds[2 * range + 1];
    }

    /** The offset after the highest one in the set, or 0 if the set is empty. */
    public long end() {
        return isEmpty() ? 0 : bounds[bounds.length - 1];
    }

    /** The length of each range, in order. */
    public LongStream lengths() {
        return IntStream.range(0, rangeCount()).mapToLong(i -> end(i) - start(i));
    }

    /** How many of its offsets are in {@code [from, to)}. */
    public long count(long from, long to) {
        long count = 0;
        for (int i = boundAfter(from) / 2; i < rangeCount() && start(i) < to; i++) {
            count += Math.max(0, Math.min(to, end(i)) - Math.max(from, start(i)));
        }
        return count;
    }

    public boolean contains(long offset) {
        return boundAfter(offset) % 2 == 1;
    }

    /** The first offset from this one on that it does not contain. */
    public long skip(long offset) {
        return contains(offset) ? nextBound(offset) : offset;
    }

    /** The next start or end after an offset; {@link Long#MAX_VALUE} if there is none. */
    public long nextBound(long offset) {
        int next = boundAfter(offset);
        return next < bounds.length ? bounds[next] : Long.MAX_VALUE;
    }

    private int boundAfter(long offset) {
        int found = Arrays.binarySearch(bounds, offset);
        return found >= 0 ? found + 1 : -found - 1;
    }

    /** Its offsets in {@code [from, to)}. */
    public OffsetRanges within(long from, long to) {
        return isEmpty() || (from <= start(0) && end() <= to)
                ? this
                : intersection(of(Math.max(0, from), to));
    }

    public OffsetRanges intersection(OffsetRanges other) {
        Builder both = new Builder();
        int own = 0;
        int their = 0;
        while (own < rangeCount() && their < other.rangeCount()) {
            both.add(
                    Math.max(start(own), other.start(their)), Math.min(end(own), other.end(their)));
            if (end(own) < other.end(their)) {
                own++;
            } else {
                their++;
            }
        }
        return both.build();
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof OffsetRanges ranges && Arrays.equals(bounds, ranges.bounds);
    }

    @Override
    public int hashCode() {
        return Arrays.hashCode(bounds);
    }

    /** A summary, because there can be too many ranges for a log line. */
    @Override
    public String toString() {
        return isEmpty()
                ? "none"
                : lengths().sum() + " offsets in [" + start(0) + ", " + end() + ")";
    }
}
