package io.kq.broker.partition.core.share;

import static java.util.Objects.requireNonNull;

import io.kq.broker.partition.core.share.Range.State;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Admits previewed records to a queue that has a {@link Deferral}. Its fetches acquire only what
 * was admitted, so they decode nothing, and scheduled records are counted without any member.
 */
final class LookAhead {
    /** Beyond this many blocked records, it reads on only while the members run short of others. */
    private static final int BLOCKED_RECORDS = 20_000;

    /** So many ordered records may use the memory for deliveries, when there is none to spare. */
    private static final int ORDERED_MIN = 250;

    /** Two fetches. More would only enlarge each snapshot. */
    private static final int READY_RECORDS = 1_000;

    private static final int READY_RANGES = 48;

    private static final int ENTRIES_MIN = 32;
    private static final int ENTRIES_MAX = 4_096;
    private static final int ENTRY_BYTES = 160;

    /**
     * The records that follow the queue's end offset.
     *
     * @param endOffset after them; the offsets between them are finished
     */
    record Admission(List<Range> ranges, long endOffset) {}

    private final @Nullable KeyOrder keys;
    private final Deque<Preview.Entry> previewed = new ArrayDeque<>(0);
    private long previewedEnd;
    private boolean keysFull;

    LookAhead(@Nullable KeyOrder keys) {
        this.keys = keys;
    }

    /** Whether a limit keeps it from reading on. */
    boolean isFull() {
        return isHeldUp() || keysFull;
    }

    /** Whether it has stopped before records that no key can block. */
    boolean hasMoreReady() {
        return keys == null && isHeldUp();
    }

    private boolean isHeldUp() {
        return !previewed.isEmpty();
    }

    /** What to preview next; null: nothing now. */
    Preview.@Nullable Request wanted(Ranges ranges, long endOffset, long roomBytes) {
        long offset = keys == null ? endOffset : Math.min(keys.firstUnknown(ranges), endOffset);
        if (isHeldUp()
                || (keys != null
                        && offset < endOffset
                        && (keys.hasFreed() || !mayGrow(roomBytes)))) {
            return null;
        }
        long fitting = roomBytes / (4 * ENTRY_BYTES);
        return new Preview.Request(
                offset, (int) Math.max(ENTRIES_MIN, Math.min(ENTRIES_MAX, fitting)));
    }

    /** The keys grow in steps, for which there must be room. */
    private boolean mayGrow(long roomBytes) {
        return keys == null || keys.size() < ORDERED_MIN || keys.heapBytes() / 8 < roomBytes;
    }

    private boolean mayAdmit(long roomBytes) {
        return keys == null || keys.hasRoom() || mayGrow(roomBytes);
    }

    /** Ignores a preview that no longer covers what is {@link #wanted}. */
    void onPreview(Preview preview, Ranges ranges, long endOffset) {
        Preview.Request wanted = wanted(ranges, endOffset, Long.MAX_VALUE);
        if (wanted == null || wanted.offset() < preview.start()) {
            return;
        }
        if (wanted.offset() == endOffset) {
            previewed.addAll(preview.entries());
            previewedEnd = preview.end();
        } else {
            requireNonNull(keys).learn(preview, ranges);
        }
    }

    private boolean isFarEnough(Ranges ranges) {
        return keys != null
                && keys.blockedCount() >= BLOCKED_RECORDS
                && ranges.available() - ranges.suspects() > ranges.acquired() / 4;
    }

    /** Takes the next records, until enough are ready or {@code room} are taken. */
    Admission admit(
            Ranges ranges,
            long endOffset,
            ShareRules rules,
            long room,
            long roomBytes,
            long nowMillis) {
        while (isHeldUp() && previewed.getFirst().offset() < endOffset) {
            previewed.removeFirst();
        }
        long recordsWanted = isFarEnough(ranges) ? 0 : READY_RECORDS - ranges.available();
        long rangesWanted = READY_RANGES - ranges.list().stream().filter(Range::isFresh).count();
        long locksLeft = rules.unfinishedMax() - ranges.unfinished();
        List<Range> taken = new ArrayList<>();
        long readyEnd = -1;
        while (isHeldUp() && taken.size() < room && locksLeft > 0 && mayAdmit(roomBytes)) {
            Range next =
                    rules.deferral().admitted(previewed.getFirst(), rules.deadLetters(), nowMillis);
            boolean available = next.state() == State.AVAILABLE;
            if (available
                    ? recordsWanted <= 0 || rangesWanted <= 0
                    : rules.deferral().outlastsRetention()) {
                break;
            }
            RecordKey key = previewed.removeFirst().key();
            taken.add(next);
            boolean free = keys == null || keys.add(next.start(), key);
            if (available && free) {
                recordsWanted--;
                rangesWanted -= next.start() == readyEnd ? 0 : 1;
                readyEnd = next.end();
                locksLeft--;
            } else if (!available) {
                locksLeft--;
            }
        }
        boolean rereads = keys != null && keys.firstUnknown(ranges) < endOffset;
        keysFull = rereads ? !mayGrow(roomBytes) : !mayAdmit(roomBytes);
        return new Admission(
                taken,
                isHeldUp() ? previewed.getFirst().offset() : Math.max(endOffset, previewedEnd));
    }

    long heapBytes() {
        return (long) previewed.size() * ENTRY_BYTES + (keys == null ? 0 : keys.heapBytes());
    }
}
