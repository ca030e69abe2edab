package io.kq.broker.partition.core.share;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/**
 * Enforces key order: only the first unfinished record of each key may be delivered. The other
 * available records are <em>parked</em> as blocked, which moves them to {@link ParkedPages} until
 * their predecessors are finished.
 *
 * <p>Keys are not stored. A new leader reads them from the log (a {@link Preview}) to rebuild the
 * {@link KeyChains}, and each record stays blocked until its key is known.
 */
final class KeyOrder {
    private static final int FREED_BYTES = 24;

    private final KeyChains chains;
    private final ParkedPages parked;

    /** The offsets that no longer wait for another record, but may still be parked as blocked. */
    private final Deque<Long> freed = new ArrayDeque<>();

    /** The key of every unfinished record below it is known. */
    private long knownEnd;

    /**
     * The unfinished records from {@link #knownEnd} on. It is built on demand, and discarded when
     * one of them is finished.
     */
    private @Nullable OffsetMerge unknown;

    KeyOrder(ParkedPages parked, long salt) {
        this.parked = parked;
        this.chains = new KeyChains(salt);
    }

    /**
     * The first offset whose key must still be read, or {@link Long#MAX_VALUE} if all are known.
     */
    long firstUnknown(Ranges ranges) {
        return unknown(ranges).position();
    }

    private OffsetMerge unknown(Ranges ranges) {
        if (unknown == null) {
            unknown = new OffsetMerge(ranges, parked.all(), knownEnd);
        }
        return unknown;
    }

    /** Adds the keys of a preview, which must start at or before {@link #firstUnknown}. */
    void learn(Preview preview, Ranges ranges) {
        List<Preview.Entry> entries = preview.entries();
        int index = 0;
        for (Range range : unknown(ranges).takeBefore(preview.end())) {
            for (long at = range.start(); at < range.end(); at++) {
                while (index < entries.size() && entries.get(index).offset() < at) {
                    index++;
                }
                boolean found = index < entries.size() && entries.get(index).offset() == at;
                if (add(at, found ? entries.get(index).key() : null)) {
                    onFreed(at);
                }
            }
        }
    }

    /** Adds a record, and returns true if it waits for no other. */
    boolean add(long offset, @Nullable RecordKey key) {
        knownEnd = offset + 1;
        return key == null || chains.add(offset, key);
    }

    void onFinished(List<Range> finished) {
        for (Range range : finished) {
            chains.finish(range.start(), range.end(), this::onFreed);
            if (range.end() > knownEnd) {
                unknown = null;
            }
        }
    }

    private void onFreed(long offset) {
        if (parked.mayBeBlocked(offset)) {
            freed.add(offset);
        }
    }

    /** Parks the available records that must not be delivered, and returns the other ranges. */
    Ranges block(Ranges ranges, long revision) {
        List<Range> blocked = new ArrayList<>();
        for (Range range : ranges.list()) {
            if (range.state() == Range.State.AVAILABLE) {
                chains.forEachBlocked(
                        range.start(), range.end(), at -> blocked.add(range.over(at, at + 1)));
                range.addPartTo(blocked, knownEnd, Long.MAX_VALUE);
            }
        }
        return new Parking(parked, revision).block(ranges, blocked);
    }

    /** Frees the records that were blocked only because they could not be read. */
    void onReadable(Unreadable.Span span) {
        parked.blockedIn(span.start(), span.end())
                .flatMapToLong(
                        range -> LongStream.range(range.start(), Math.min(range.end(), knownEnd)))
                .filter(offset -> !chains.isBlocked(offset))
                .forEach(freed::add);
    }

    /** Unparks up to {@code room} records that are no longer blocked. */
    Ranges unblock(Ranges ranges, long room, long revision) {
        List<Range> found = new ArrayList<>();
        for (long left = room; left > 0 && !freed.isEmpty() && parked.isChangeable(); ) {
            long start = freed.removeFirst();
            long end = start + 1;
            while (end - start < left && !freed.isEmpty() && freed.getFirst() == end) {
                end = freed.removeFirst() + 1;
            }
            List<Range> taken = parked.unblock(start, end, revision);
            left -= Parking.count(taken);
            found.addAll(taken);
        }
        return ranges.with(found);
    }

    /**
     * Whether some records are no longer blocked, but are still parked because the ranges had no
     * room.
     */
    boolean hasFreed() {
        return !freed.isEmpty();
    }

    boolean hasRoom() {
        return chains.hasRoom();
    }

    int size() {
        return chains.size();
    }

    long blockedCount() {
        return parked.blockedCount();
    }

    long heapBytes() {
        return chains.heapBytes() + (long) freed.size() * FREED_BYTES;
    }

    Deferred figures(long scheduled) {
        return new Deferred(
                scheduled,
                blockedCount(),
                chains.blocked().count(),
                chains.blocked().mostBlocked());
    }
}
