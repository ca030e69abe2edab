package io.kq.broker.partition.core.share;

import io.kq.broker.partition.core.share.Losses.Suspicion;
import io.kq.runtime.Invariant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The unfinished records of a share partition in ascending order, and figures about them.
 *
 * @param firstAvailable among those that were never lost; -1: none
 * @param suspects how many of the available records were lost before
 * @param nextDeadlineMillis of any lock or backoff; {@link Long#MAX_VALUE}: none
 */
record Ranges(
        List<Range> list,
        long unfinished,
        long acquired,
        long waiting,
        long archiving,
        long firstAvailable,
        long suspects,
        long nextDeadlineMillis) {

    /** Merges equal neighbours, and checks the invariants. */
    static Ranges of(List<Range> ordered) {
        List<Range> merged = new ArrayList<>(ordered.size());
        long[] counts = new long[Range.State.values().length];
        long unfinished = 0;
        long firstAvailable = -1;
        long suspects = 0;
        long deadline = Long.MAX_VALUE;
        Range last = null;
        for (Range range : ordered) {
            check(last, range);
            unfinished += range.count();
            counts[index(range.state())] += range.count();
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
                counts[index(Range.State.ACQUIRED)],
                counts[index(Range.State.WAITING)],
                counts[index(Range.State.REJECTED)] + counts[index(Range.State.EXHAUSTED)],
                firstAvailable,
                suspects,
                deadline);
    }

    @SuppressWarnings("EnumOrdinal") // only indexes a local array
    private static int index(Range.State state) {
        return state.ordinal();
    }

    private static void check(@Nullable Range previous, Range range) {
        Invariant.check(
                range.start() >= (previous == null ? 0 : previous.end()) && range.count() > 0,
                "%s is empty or out of order",
                range);
        boolean acquired = range.state() == Range.State.ACQUIRED;
        Invariant.check(acquired != range.holder().isEmpty(), "the holder of %s", range);
        Invariant.check(
                range.deliveryCount() >= (range.state() == Range.State.AVAILABLE ? 0 : 1),
                "the delivery count of %s",
                range);
    }

    /** The first available record that is under no higher suspicion; -1: none. */
    long firstAvailable(Suspicion admitted) {
        if (suspects == 0) {
            return firstAvailable;
        }
        for (Range range : list) {
            if (range.state() == Range.State.AVAILABLE
                    && !range.losses().suspicion().exceeds(admitted)) {
                return range.start();
            }
        }
        return -1;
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
