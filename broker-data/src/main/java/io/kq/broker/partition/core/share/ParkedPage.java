package io.kq.broker.partition.core.share;

import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.runtime.Invariant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A few ranges that wait for their due times, in the same compact form in the heap and in the
 * store.
 *
 * <p>The bytes are unsigned varints: the retry round and the earliest due time, and then for each
 * range, in ascending order, its distance from the previous one, its length, its due time after the
 * earliest, and twice its delivery count. If that last number is odd, its two loss counts follow. A
 * page has either backoffs, or scheduled records, whose delivery count is 0, or records that wait
 * for their keys and are {@link #NEVER} due.
 */
public final class ParkedPage {

    /** Keeps the write for one acknowledgement well below a kilobyte. */
    static final int RANGES_MAX = 64;

    static final long NEVER = Long.MAX_VALUE;

    /** Of this object and its places in {@link ParkedPages}. */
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

    /** The ranges are waiting, ascending, and at least one. */
    ParkedPage(int id, long round, List<Range> ranges) {
        Invariant.check(ranges.size() <= RANGES_MAX, "a page has too many ranges");
        this.id = id;
        this.round = round;
        this.scheduled = ranges.get(0).isScheduled();
        this.startOffset = ranges.get(0).start();
        this.endOffset = ranges.get(ranges.size() - 1).end();
        long records = 0;
        long first = Long.MAX_VALUE;
        long last = 0;
        for (Range range : ranges) {
            records += range.count();
            first = Math.min(first, range.deadlineMillis());
            last = Math.max(last, range.deadlineMillis());
        }
        this.recordCount = (int) records;
        this.firstDueMillis = first;
        this.lastDueMillis = last;
        this.bytes = encode(round, first, ranges);
    }

    /**
     * Reads a stored page.
     *
     * @throws RejectedException STORAGE_FAULT
     */
    public static ParkedPage parse(int id, byte[] bytes) {
        return new ParkedPage(id, new Varints(bytes).read(0, Long.MAX_VALUE), decode(bytes));
    }

    private static byte[] encode(long round, long firstDueMillis, List<Range> ranges) {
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

    private static List<Range> decode(byte[] bytes) {
        Varints in = new Varints(bytes);
        long unusedRound = in.read(0, Long.MAX_VALUE);
        long firstDue = in.read(0, Long.MAX_VALUE);
        List<Range> ranges = new ArrayList<>();
        long end = 0;
        do {
            long start = end + in.read(0, Long.MAX_VALUE - ShareQueue.UNFINISHED_MAX - end);
            end = start + in.read(1, ShareQueue.UNFINISHED_MAX);
            long due = firstDue + in.read(0, Long.MAX_VALUE - firstDue);
            int flagged = (int) in.read(0, 2 * Short.MAX_VALUE);
            Losses losses = Losses.NONE;
            if (flagged % 2 == 1) {
                int lost = (int) in.read(1, flagged / 2);
                losses = new Losses(lost, (int) in.read(0, lost));
            }
            ranges.add(new Range(start, end, Range.State.WAITING, flagged / 2, 0, "", due, losses));
        } while (in.position < bytes.length && ranges.size() < RANGES_MAX);
        boolean scheduled = ranges.get(0).isScheduled();
        if (in.position < bytes.length
                || (firstDue != NEVER
                        && ranges.stream().anyMatch(one -> one.isScheduled() != scheduled))) {
            throw damaged();
        }
        return ranges;
    }

    /** The error for pages that cannot be read, or do not match their snapshot. */
    public static RejectedException damaged() {
        return new RejectedException(
                ErrorCode.STORAGE_FAULT,
                "The stored state of the share partition has an invalid or missing page of waiting"
                        + " records. Reset the group's offsets.");
    }

    /** Without the records from this offset on; null if none remains. */
    public @Nullable ParkedPage truncatedTo(long offset) {
        List<Range> rest =
                ranges().stream()
                        .filter(one -> one.start() < offset)
                        .map(one -> one.over(one.start(), Math.min(one.end(), offset)))
                        .toList();
        return rest.isEmpty() ? null : new ParkedPage(id, round, rest);
    }

    /** A new list. */
    List<Range> ranges() {
        return decode(bytes);
    }

    public int id() {
        return id;
    }

    /** Never empty. The caller must not modify them. */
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
