package io.kq.broker.partition.core.share;

import io.kq.broker.partition.core.share.Losses.Suspicion;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongPredicate;
import org.jspecify.annotations.Nullable;

/**
 * Delivers records again to the member that holds them but cannot acknowledge them. Kafka's
 * consumer acknowledges them only to the broker that it believes to have sent them, and only while
 * that one leads. No other member gets the record meanwhile, so the jobs of its key cannot overlap.
 *
 * <p>The earlier delivery counts as unacknowledged through no fault of the record ({@link Losses}),
 * and so not towards the delivery limit.
 *
 * @param locks ascending
 */
record Repetition(AcquireRequest request, List<Range> locks) {

    /** Null if the fetch has nothing to repeat. */
    static @Nullable Repetition of(
            AcquireRequest request, Holders holders, ShareRules rules, LongPredicate readable) {
        List<Range> wanted = holders.toRepeat(request);
        if (wanted.isEmpty() || request.workload().reservation().isPaused()) {
            return null;
        }
        // A record on its final trial (see Losses) may go only to a member that holds nothing, so
        // it is not repeated and its lock must expire.
        Suspicion highest = request.first() ? Suspicion.ON_TRIAL : Suspicion.SUSPECT;
        List<Range> locks =
                wanted.stream()
                        .filter(lock -> readable.test(lock.start()))
                        .filter(lock -> !rules.suspicion(lost(lock)).exceeds(highest))
                        .toList();
        return locks.isEmpty() ? null : new Repetition(request, locks);
    }

    private static Range lost(Range lock) {
        return lock.with(lock.losses().plus(false));
    }

    private static boolean isOnTrial(Range lock) {
        return lost(lock).losses().suspicion() == Suspicion.ON_TRIAL;
    }

    long firstOffset() {
        return locks.get(0).start();
    }

    /** Starts new locks on the records that were read, which end at {@code readEnd}. */
    List<AcquiredRange> acquire(
            Unfinished records, Holders holders, long readEnd, int lockMillis, long nowMillis) {
        boolean alone = isOnTrial(locks.get(0));
        long left = alone ? 1 : request.recordsMax();
        List<AcquiredRange> acquired = new ArrayList<>();
        Rewrite rewrite = new Rewrite(records.ranges());
        for (Range lock : locks) {
            long count = Math.min(left, Math.min(lock.end(), readEnd) - lock.start());
            if (count > 0 && isOnTrial(lock) == alone) {
                left -= count;
                rewrite.replace(
                        lock.start(),
                        lock.start() + count,
                        held -> {
                            Range again =
                                    lost(held)
                                            .acquiredBy(request.memberId(), nowMillis + lockMillis);
                            holders.onAcquired(again, request.workload(), nowMillis);
                            holders.onWithdrawn(held);
                            acquired.add(
                                    new AcquiredRange(
                                            again.start(), again.end() - 1, again.deliveryCount()));
                            return again;
                        });
            }
        }
        records.relock(rewrite.finish());
        if (alone) {
            request.workload().onIsolatedFetch();
        }
        return acquired;
    }
}
