package io.kq.broker.partition.core.share;

import io.kq.broker.partition.core.share.Range.State;
import java.util.ArrayList;
import java.util.List;

/**
 * Moves records between a share partition's ranges and its {@link ParkedPages}, which keep the
 * records that cannot be delivered yet outside the snapshot. Each method changes the pages in
 * place, and returns the new ranges.
 *
 * @param revision the revision of the share partition's state that will include the changes
 */
record Parking(ParkedPages pages, long revision) {

    /**
     * Due records are unparked about one fetch's worth at a time, or they would fill every
     * snapshot.
     */
    private static final int READY_RANGES = 32;

    private static final int READY_RECORDS = 500;

    /** Parks the waiting records that fit into this much more heap. */
    Ranges park(Ranges ranges, long roomBytes) {
        if (ranges.waiting() == 0) {
            return ranges;
        }
        List<Range> waiting =
                ranges.list().stream().filter(one -> one.state() == State.WAITING).toList();
        long bytesBefore = pages.heapBytes();
        int count = 0;
        while (count < waiting.size()
                && pages.isChangeable()
                && pages.heapBytes() - bytesBefore < roomBytes) {
            count += pages.add(waiting.subList(count, waiting.size()), revision);
        }
        long end = count == 0 ? 0 : waiting.get(count - 1).end();
        return ranges.map(one -> one.state() == State.WAITING && one.end() <= end ? null : one);
    }

    /** Makes up to {@code room} due records available. */
    Ranges unparkDue(Ranges ranges, long room, long nowMillis) {
        if (pages.firstDueMillis() > nowMillis) {
            return ranges;
        }
        List<Range> ready =
                ranges.list().stream()
                        .filter(one -> one.state() == State.AVAILABLE && one.losses().count() == 0)
                        .filter(one -> !one.isFresh())
                        .toList();
        long wanted = Math.min(room, READY_RECORDS - count(ready));
        List<Range> due = new ArrayList<>();
        while (count(due) < wanted
                && ready.size() + due.size() < READY_RANGES
                && pages.firstDueMillis() <= nowMillis
                && pages.isChangeable()) {
            due.addAll(pages.takeDue(nowMillis, wanted - count(due), revision));
        }
        int together = (int) count(due);
        due.replaceAll(one -> one.in(State.AVAILABLE, 0).withFirstFetchCount(together));
        return ranges.with(due);
    }

    /** Unparks the records at these offsets, without ending their wait. */
    Ranges unpark(Ranges ranges, List<Range> offsets) {
        List<Range> found = new ArrayList<>();
        if (ranges.unfinished() + count(offsets) <= ShareQueue.UNFINISHED_MAX) {
            offsets.forEach(one -> found.addAll(pages.take(one.start(), one.end(), revision)));
        }
        return ranges.with(found);
    }

    /** Parks these available records, which ascend, as blocked. */
    Ranges block(Ranges ranges, List<Range> records) {
        if (records.isEmpty()) {
            return ranges;
        }
        Ranges merged = Ranges.of(records);
        pages.block(merged.list(), revision);
        return Ranges.of(ranges.without(merged));
    }

    /**
     * For a queue without key order: unparks up to {@code room} blocked records that can be read
     * again.
     */
    Ranges unblockFirst(Ranges ranges, Unreadable unreadable, long room) {
        long start = pages.firstBlockedOffset();
        Unreadable.Span span = unreadable.from(start);
        while (span != null && span.start() <= start) {
            start =
                    pages.blockedIn(span.end(), Long.MAX_VALUE)
                            .mapToLong(Range::start)
                            .findFirst()
                            .orElse(Long.MAX_VALUE);
            span = unreadable.from(start);
        }
        if (start == Long.MAX_VALUE || !pages.isChangeable()) {
            return ranges;
        }
        // Available records at later offsets do not count towards the limit, or a steady backlog
        // would keep these parked forever.
        long count = Math.min(room, READY_RECORDS - availableBefore(ranges, start));
        long end = span == null ? start + count : Math.min(start + count, span.start());
        return count > 0 ? ranges.with(pages.unblock(start, end, revision)) : ranges;
    }

    private static long availableBefore(Ranges ranges, long offset) {
        return count(
                ranges.list().stream()
                        .filter(one -> one.state() == State.AVAILABLE && one.start() < offset)
                        .toList());
    }

    /** Unparks up to {@code room} of the records before an offset, the lowest first. */
    Ranges unparkBefore(Ranges ranges, long offset, long room) {
        List<Range> found = new ArrayList<>();
        long left = room;
        while (left > 0 && pages.startOffset() < offset && pages.isChangeable()) {
            List<Range> taken =
                    pages.take(0, Math.min(offset, pages.startOffset() + left), revision);
            left -= count(taken);
            found.addAll(taken);
        }
        return ranges.with(found);
    }

    static long count(List<Range> ranges) {
        long count = 0;
        for (Range range : ranges) {
            count += range.count();
        }
        return count;
    }
}
