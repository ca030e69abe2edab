package io.kq.broker.partition.core.share;

import io.kq.runtime.Invariant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * An immutable list of a share partition's unfinished records, with counts derived from it. It
 * omits those in {@link ParkedPages}. A record is <em>lost</em> if its delivery ends without an
 * acknowledgement. The ranges ascend and do not overlap.
 *
 * @param scheduled how many of the waiting records were never delivered
 * @param firstAvailable the first available offset that was never lost, or -1
 * @param suspects how many of the available records were lost before
 * @param nextDeadlineMillis the earliest end of a lock or wait, or {@link Long#MAX_VALUE}
 */
record Ranges(
        List<Range> list,
        long unfinished,
        long acquired,
        long waiting,
        long scheduled,
        long archiving,
        long firstAvailable,
        long suspects,
        long nextDeadlineMillis) {

    static final Ranges EMPTY = of(List.of());

    /** Merges equal neighbours, and checks the invariants. */
    static Ranges of(List<Range> ordered) {
        List<Range> merged = new ArrayList<>(ordered.size());
        long acquired = 0;
        long waiting = 0;
        long scheduled = 0;
        long archiving = 0;
        long unfinished = 0;
        long firstAvailable = -1;
        long suspects = 0;
        long deadline = Long.MAX_VALUE;
        Range last = null;
        for (Range range : ordered) {
            check(last, range);
            unfinished += range.count();
            acquired += range.state() == Range.State.ACQUIRED ? range.count() : 0;
            waiting += range.state() == Range.State.WAITING ? range.count() : 0;
            scheduled += range.isScheduled() ? range.count() : 0;
            archiving += range.state().isArchiving() ? range.count() : 0;
            if (range.state().hasDeadline()) {
                deadline = Math.min(deadline, range.deadlineMillis());
            } else if (range.state() == Range.State.AVAILABLE && range.losses().count() > 0) {
                suspects += range.count();
            } else if (range.state() == Range.State.AVAILABLE && firstAvailable < 0) {
                firstAvailable = range.start();
            }
            if (last != null && last.isContinuedBy(range)) {
                last = last.over(last.start(), range.end());
                merged.set(merged.size() - 1, last);
            } else {
                last = range;
                merged.add(range);
            }
        }
        Invariant.check(unfinished <= ShareQueue.UNFINISHED_MAX, "too many unfinished records");
        return new Ranges(
                Collections.unmodifiableList(merged),
                unfinished,
                acquired,
                waiting,
                scheduled,
                archiving,
                firstAvailable,
                suspects,
                deadline);
    }

    private static void check(@Nullable Range previous, Range range) {
        Invariant.check(
                range.start() >= (previous == null ? 0 : previous.end()) && range.count() > 0,
                "%s is empty or out of order",
                range);
        boolean acquired = range.state() == Range.State.ACQUIRED;
        Invariant.check(acquired != range.holder().isEmpty(), "the holder of %s", range);
        Invariant.check(
                range.deliveryCount() >= (range.state().followsDelivery() ? 1 : 0),
                "the delivery count of %s",
                range);
    }

    long available() {
        return unfinished - acquired - waiting - archiving;
    }

    /** Returns these ranges together with {@code more}, which may be in any order. */
    Ranges with(List<Range> more) {
        if (more.isEmpty()) {
            return this;
        }
        List<Range> all = new ArrayList<>(list);
        all.addAll(more);
        all.sort(Comparator.comparingLong(Range::start));
        return of(all);
    }

    /** Returns the parts of these ranges whose offsets are not in {@code others}. */
    List<Range> without(Ranges others) {
        List<Range> rest = new ArrayList<>();
        int index = 0;
        long from = 0;
        for (Range range : list) {
            for (;
                    index < others.list.size() && others.list.get(index).start() < range.end();
                    index++) {
                range.addPartTo(rest, from, others.list.get(index).start());
                from = others.list.get(index).end();
            }
            range.addPartTo(rest, from, Long.MAX_VALUE);
        }
        return rest;
    }

    /** Up to {@code countMax} records that wait for their dead letters, from an offset on. */
    List<Range> archivingFrom(long fromOffset, int countMax) {
        List<Range> found = new ArrayList<>();
        long left = countMax;
        for (Range range : list) {
            if (left > 0 && range.state().isArchiving() && range.end() > fromOffset) {
                long start = Math.max(range.start(), fromOffset);
                Range part = range.over(start, Math.min(range.end(), start + left));
                found.add(part);
                left -= part.count();
            }
        }
        return found;
    }

    /**
     * The first offset that does not wait for its delivery time, or {@link Long#MAX_VALUE} if there
     * is none.
     */
    long firstUnscheduled() {
        return list.stream()
                .filter(range -> !range.isScheduled())
                .mapToLong(Range::start)
                .findFirst()
                .orElse(Long.MAX_VALUE);
    }

    /** The first available offset that was never delivered, or -1 if there is none. */
    long firstUndelivered() {
        return list.stream()
                .filter(range ->
                        range.state() == Range.State.AVAILABLE && range.deliveryCount() == 0)
                .mapToLong(Range::start)
                .findFirst()
                .orElse(-1);
    }

    /** Replaces each range. A null result finishes it. */
    Ranges map(Function<Range, @Nullable Range> change) {
        Rewrite rewrite = new Rewrite(this);
        rewrite.replace(0, Long.MAX_VALUE, change);
        return rewrite.finish();
    }

    /** The offset after the last range; 0 if there is none. */
    long end() {
        return list.isEmpty() ? 0 : list.get(list.size() - 1).end();
    }
}
