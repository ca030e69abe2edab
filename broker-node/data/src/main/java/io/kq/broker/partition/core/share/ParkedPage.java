package io.kq.broker.partition.core.share;

import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.runtime.Invariant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A page of parked records: up to 64 offset ranges that cannot be delivered yet, and are kept
 * outside the share partition's snapshot. It has the same compact form in the heap and in the state
 * topic.
 *
 * <p>The bytes are unsigned varints: the retry round (how often all backoffs had been ended) and
 * the earliest due time, and then for each range, in ascending order, its distance from the
 * previous one, its length, its due time after the earliest, and twice its delivery count. If that
 * last number is odd, the two counts of its {@link Losses} follow. A page has either backoffs, or
 * scheduled records, whose delivery count is 0, or records that wait for their keys and are {@link
 * #NEVER} due.
 */
public final class ParkedPage {

    /** Small enough to keep the write for one acknowledgement well below a kilobyte. */
    static final int RANGES_MAX = 64;

    static final long NEVER = Long.MAX_VALUE;

    /** The heap used by this object and its entries in {@link ParkedPages}. */
    private static final int OVERHEAD_BYTES = 176;

    private final int id;
    private final long round;
    private final boolean scheduled;
    private final byte[] bytes;
    private final long startOffset;
    private final long endOffset;
    private final int recordCount;
    private final long firstDueMillis;
    private final long lastDueMillis;

    /** {@code ranges} must be waiting, ascending and not empty. */
    ParkedPage(int id, long round, List<Range> ranges) {
        this(id, encode(round, ranges));
    }

    /**
     * Validates the bytes without building ranges. It must be fast, because a new leader delivers
     * nothing until it has read all pages.
     */
    private ParkedPage(int id, byte[] bytes) {
        Cursor range = new Cursor(bytes);
        this.id = id;
        this.bytes = bytes;
        this.round = range.round;
        this.scheduled = range.deliveryCount == 0;
        this.startOffset = range.start;
        long records = 0;
        long first = Long.MAX_VALUE;
        long last = 0;
        do {
            if (range.baseDueMillis != NEVER && (range.deliveryCount == 0) != scheduled) {
                throw damaged();
            }
            records += range.end - range.start;
            first = Math.min(first, range.dueMillis);
            last = Math.max(last, range.dueMillis);
        } while (range.advance());
        this.endOffset = range.end;
        this.recordCount = (int) records;
        this.firstDueMillis = first;
        this.lastDueMillis = last;
    }

    /**
     * Reads a stored page, and keeps the array.
     *
     * @throws RejectedException STORAGE_FAULT
     */
    public static ParkedPage parse(int id, byte[] bytes) {
        return new ParkedPage(id, bytes);
    }

    private static byte[] encode(long round, List<Range> ranges) {
        Invariant.check(ranges.size() <= RANGES_MAX, "a page has too many ranges");
        long firstDueMillis = Long.MAX_VALUE;
        for (Range range : ranges) {
            firstDueMillis = Math.min(firstDueMillis, range.deadlineMillis());
        }
        Varints out = new Varints(new byte[(2 + 6 * ranges.size()) * Varints.BYTES_MAX]);
        out.write(round);
        out.write(firstDueMillis);
        long end = 0;
        for (Range range : ranges) {
            Invariant.check(range.start() >= end, "a record is parked twice");
            boolean lost = range.losses().count() > 0;
            out.write(range.start() - end);
            out.write(range.count());
            out.write(range.deadlineMillis() - firstDueMillis);
            out.write(2L * range.deliveryCount() + (lost ? 1 : 0));
            if (lost) {
                out.write(range.losses().count());
                out.write(range.losses().strikes());
            }
            end = range.end();
        }
        return Arrays.copyOf(out.bytes, out.position);
    }

    /** The error for pages that cannot be read, or do not match their snapshot. */
    public static RejectedException damaged() {
        return new RejectedException(
                ErrorCode.STORAGE_FAULT,
                "The stored state of the share partition has an invalid or missing page of waiting"
                        + " records. Reset the group's offsets.");
    }

    /** Returns this page without the records from {@code offset} on, or null if none remain. */
    public @Nullable ParkedPage truncatedTo(long offset) {
        List<Range> rest =
                ranges().stream()
                        .filter(one -> one.start() < offset)
                        .map(one -> one.over(one.start(), Math.min(one.end(), offset)))
                        .toList();
        return rest.isEmpty() ? null : new ParkedPage(id, round, rest);
    }

    // Orders pages by retry round, earliest due time and id. It is written out because a chain of
    // comparators is slower until the JVM has compiled it.
    int compareDue(ParkedPage other) {
        if (round != other.round) {
            return Long.compare(round, other.round);
        }
        return firstDueMillis != other.firstDueMillis
                ? Long.compare(firstDueMillis, other.firstDueMillis)
                : Integer.compare(id, other.id);
    }

    int compareOffset(ParkedPage other) {
        return startOffset != other.startOffset
                ? Long.compare(startOffset, other.startOffset)
                : Integer.compare(id, other.id);
    }

    /** Decodes the ranges into a new list. */
    List<Range> ranges() {
        List<Range> ranges = new ArrayList<>();
        Cursor cursor = new Cursor(bytes);
        do {
            ranges.add(cursor.toRange());
        } while (cursor.advance());
        return ranges;
    }

    public int id() {
        return id;
    }

    /** The encoded page, which is never empty. The caller must not modify it. */
    public byte[] bytes() {
        return bytes;
    }

    public int recordCount() {
        return recordCount;
    }

    public long endOffset() {
        return endOffset;
    }

    long startOffset() {
        return startOffset;
    }

    boolean isBlocked() {
        return firstDueMillis == NEVER;
    }

    boolean isScheduled() {
        return scheduled;
    }

    long round() {
        return round;
    }

    long firstDueMillis() {
        return firstDueMillis;
    }

    long lastDueMillis() {
        return lastDueMillis;
    }

    int heapBytes() {
        return OVERHEAD_BYTES + bytes.length;
    }

    /** Decodes a page one range at a time. It starts at the first range. */
    private static final class Cursor {
        private final Varints in;
        private final long round;
        private final long baseDueMillis;
        private int rangeCount;
        private long start;
        private long end;
        private long dueMillis;
        private int deliveryCount;
        private Losses losses = Losses.NONE;

        Cursor(byte[] bytes) {
            in = new Varints(bytes);
            round = in.read(0, Long.MAX_VALUE);
            baseDueMillis = in.read(0, Long.MAX_VALUE);
            if (!advance()) {
                throw damaged();
            }
        }

        /** Moves to the next range. At the last one, it stays there and returns false. */
        boolean advance() {
            if (in.position == in.bytes.length) {
                return false;
            }
            if (++rangeCount > RANGES_MAX) {
                throw damaged();
            }
            start = end + in.read(0, Long.MAX_VALUE - ShareQueue.UNFINISHED_MAX - end);
            end = start + in.read(1, ShareQueue.UNFINISHED_MAX);
            dueMillis = baseDueMillis + in.read(0, Long.MAX_VALUE - baseDueMillis);
            int flagged = (int) in.read(0, 2 * Short.MAX_VALUE);
            deliveryCount = flagged / 2;
            losses = Losses.NONE;
            if (flagged % 2 == 1) {
                int lost = (int) in.read(1, deliveryCount);
                losses = new Losses(lost, (int) in.read(0, lost));
            }
            return true;
        }

        Range toRange() {
            return new Range(
                    start, end, Range.State.WAITING, deliveryCount, 0, "", dueMillis, losses);
        }
    }

    private static final class Varints {
        static final int BYTES_MAX = 9;

        private final byte[] bytes;
        private int position;

        Varints(byte[] bytes) {
            this.bytes = bytes;
        }

        void write(long value) {
            long rest = value;
            for (; rest > 0x7f; rest >>>= 7) {
                bytes[position++] = (byte) (rest | 0x80);
            }
            bytes[position++] = (byte) rest;
        }

        long read(long min, long max) {
            long value = 0;
            for (int i = 0; i < BYTES_MAX && position < bytes.length; i++) {
                byte next = bytes[position++];
                value |= (next & 0x7fL) << (7 * i);
                if (next >= 0) {
                    if (value < min || value > max) {
                        break;
                    }
                    return value;
                }
            }
            throw damaged();
        }
    }
}
