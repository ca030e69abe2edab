package io.kq.broker.partition.core.share;

import io.kq.broker.partition.core.share.Range.State;
import java.util.ArrayList;
import java.util.List;

/**
 * Moves records between a queue's ranges and its pages. Each method returns the ranges after it.
 */
record Parking(ParkedPages pages, long revision) {

    /** Due records leave their pages a fetch at a time, or they would fill every snapshot. */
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

    /** Brings back the parked records at these offsets, still waiting. */
    Ranges unpark(Ranges ranges, List<Range> offsets) {
        List<Range> found = new ArrayList<>();
        if (ranges.unfinished() + count(offsets) <= ShareQueue.UNFINISHED_MAX) {
            offsets.forEach(one -> found.addAll(pages.take(one.start(), one.end(), revision)));
        }
        return ranges.with(found);
    }

    /**
     * Brings back up to {@code room} of the records that were blocked before key order was
     * disabled.
     */
    Ranges unblockFirst(Ranges ranges, long room) {
        long start = pages.firstBlockedOffset();
        long count = Math.min(room, READY_RECORDS - ranges.available());
        return pages.blockedCount() > 0 && count > 0 && pages.isChangeable()
                ? ranges.with(pages.unblock(start, start + count, revision))
                : ranges;
    }

    static long count(List<Range> ranges) {
        long count = 0;
        for (Range range : ranges) {
            count += range.count();
        }
        return count;
    }
}
