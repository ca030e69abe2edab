package io.kq.metadata.transaction;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;

/**
 * Chooses the transactional ids that a shard removes before they expire. Pure.
 *
 * <p>Removing an idle id never weakens fencing: its producer id is not given out again, so every
 * write and commit of an earlier instance fails. It does end an idle producer, so ids are evicted
 * only when new ones are about to be rejected.
 */
public final class IdEviction {
    /**
     * For an id with at most one transaction, as Flink has one for each checkpoint. A restarted job
     * repeats its last commit, within the longest transaction timeout that is allowed by default.
     */
    private static final Duration SINGLE_USE_IDLE_MIN = Duration.ofMinutes(15);

    private static final Duration REUSED_IDLE_MIN = Duration.ofDays(1);

    /** The rest of the limit is for the ids that are created until the next sweep. */
    private static final double USED_SHARE_MAX = 0.9;

    private IdEviction() {}

    /**
     * The ids to evict, in that order.
     *
     * @param heldBytes the heap that {@code all} take
     */
    public static List<Transaction> choose(
            Collection<Transaction> all, long heldBytes, long bytesMax, long nowMillis) {
        long excess = heldBytes - (long) (bytesMax * USED_SHARE_MAX);
        if (excess <= 0) {
            return List.of();
        }
        List<Transaction> candidates =
                all.stream()
                        .filter(one -> one.state().isIdle() && evictableAtMillis(one) <= nowMillis)
                        .sorted(Comparator.comparingLong(IdEviction::evictableAtMillis))
                        .toList();
        List<Transaction> evicted = new ArrayList<>();
        for (int i = 0; i < candidates.size() && excess > 0; i++) {
            evicted.add(candidates.get(i));
            excess -= candidates.get(i).heldBytes();
        }
        return Collections.unmodifiableList(evicted);
    }

    private static long evictableAtMillis(Transaction transaction) {
        TransactionStatus status = transaction.status();
        Duration idleMin = status.latest().number() <= 1 ? SINGLE_USE_IDLE_MIN : REUSED_IDLE_MIN;
        return status.updatedAtMillis() + idleMin.toMillis();
    }
}
