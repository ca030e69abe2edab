package io.kq.broker.partition.core.share;

import static java.util.Objects.requireNonNull;

import io.kq.broker.partition.core.share.Range.State;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Adds records to a share partition that has delays or key order, whose keys and delivery times
 * must be known before delivery. It buffers those fields as decoded from the log (a {@link
 * Preview}), and <em>admits</em> the records, which advances the end offset past them, as the
 * limits allow. Fetches acquire only admitted records, so they decode nothing, and scheduled
 * records are counted even if the group has no members.
 */
final class LookAhead {
    /**
     * With this many blocked records, it admits more only while the members are running out of
     * available ones.
     */
    private static final int BLOCKED_RECORDS = 20_000;

    /**
     * Up to this many keyed records are admitted even without spare heap, using the memory for
     * deliveries.
     */
    private static final int ORDERED_MIN = 250;

    /**
     * How many available records to keep ready: two fetches' worth. More would only enlarge each
     * snapshot.
     */
    private static final int READY_RECORDS = 1_000;

    private static final int READY_RANGES = 48;

    private static final int ENTRIES_MIN = 32;
    private static final int ENTRIES_MAX = 4_096;
    private static final int ENTRY_BYTES = 160;

    /**
     * The records that are admitted at the queue's end offset.
     *
     * @param endOffset the queue's new end offset. Offsets below it that are in no range are
     *     finished.
     */
    record Admission(List<Range> ranges, long endOffset) {}

    private final @Nullable KeyOrder keys;
    private final Deque<Preview.Entry> previewed = new ArrayDeque<>(0);
    private long previewedEnd;
    private boolean keysFull;

    LookAhead(@Nullable KeyOrder keys) {
        this.keys = keys;
    }

    /** Whether a limit on records or memory keeps it from reading more of the log. */
    boolean isFull() {
        return hasBufferedEntries() || keysFull;
    }

    /** Whether previewed records are waiting for admission, and no key can block them. */
    boolean hasMoreReady() {
        return keys == null && hasBufferedEntries();
    }

    private boolean hasBufferedEntries() {
        return !previewed.isEmpty();
    }

    /** The preview to read next, or null if none is needed now. */
    Preview.@Nullable Request wanted(Ranges ranges, long endOffset, long roomBytes) {
        long offset = keys == null ? endOffset : Math.min(keys.firstUnknown(ranges), endOffset);
        if (hasBufferedEntries()
                || (keys != null
                        && offset < endOffset
                        && (keys.hasFreed() || !mayGrow(roomBytes)))) {
            return null;
        }
        long fitting = roomBytes / (4 * ENTRY_BYTES);
        return new Preview.Request(
                offset, (int) Math.max(ENTRIES_MIN, Math.min(ENTRIES_MAX, fitting)));
    }

    /** Whether the heap has room for the key chains' arrays to grow by their next step. */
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
        while (hasBufferedEntries() && previewed.getFirst().offset() < endOffset) {
            previewed.removeFirst();
        }
        long recordsWanted = isFarEnough(ranges) ? 0 : READY_RECORDS - ranges.available();
        long rangesWanted = READY_RANGES - ranges.list().stream().filter(Range::isFresh).count();
        long locksLeft = rules.unfinishedMax() - ranges.unfinished();
        List<Range> taken = new ArrayList<>();
        long readyEnd = -1;
        while (hasBufferedEntries()
                && taken.size() < room
                && locksLeft > 0
                && mayAdmit(roomBytes)) {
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
                hasBufferedEntries()
                        ? previewed.getFirst().offset()
                        : Math.max(endOffset, previewedEnd));
    }

    long heapBytes() {
        return (long) previewed.size() * ENTRY_BYTES + (keys == null ? 0 : keys.heapBytes());
    }
}
