package io.kq.broker.partition.core.share;

import io.kq.broker.partition.core.share.Losses.Suspicion;
import java.util.HashMap;
import java.util.Map;

/**
 * Divides a share partition's records among the members that fetch from it, by giving each fetch an
 * {@link Allowance}. It applies only with fair delivery or key order.
 *
 * <p>It also picks the member for a record's <em>final trial</em>. That is the delivery of a record
 * that has repeatedly gone unacknowledged and is near the delivery limit, to a member that holds no
 * other record, so that a crash can be blamed on it.
 */
final class Dispatcher {

    /** A member counts as active for one to two such periods after its last fetch. */
    private static final long PERIOD_MILLIS = 2_000;

    /** A candidate that has not fetched for this long is busy, so another member may replace it. */
    private static final long CANDIDATE_MILLIS = 500;

    /**
     * A fetch is stale after it has waited this long for each active member. Stale fetches are
     * repeated, so this limits a partition to 200 repeats a second.
     */
    private static final long FRESH_MILLIS = 5;

    private final Map<String, Long> lastFetchMillis = new HashMap<>();
    private long lastCleanupMillis;

    /** The one member that is reserved for a final trial, while the others work on. */
    private String candidate = "";

    private long candidateUntilMillis;

    /**
     * What the member may acquire now.
     *
     * @param ready how many records are known to be available
     * @param parallelMax how many records all members can hold together
     */
    Allowance allow(
            AcquireRequest request,
            Ranges deliverable,
            long ready,
            long parallelMax,
            ShareRules rules,
            long nowMillis) {
        if (!rules.isFair() && !rules.deferral().byKey()) {
            return Allowance.ANY;
        }
        int members = onFetch(request.memberId(), nowMillis);
        long even = Math.max(1, parallelMax / members);
        long keysMax = rules.deferral().byKey() ? even : Long.MAX_VALUE;
        if (!rules.isFair()) {
            return new Allowance(keysMax, Suspicion.ON_TRIAL, true);
        }
        Workload workload = request.workload();
        Suspicion highest = request.first() ? workload.admits() : Suspicion.NONE;
        if (highest == Suspicion.ON_TRIAL
                && Allowance.FINAL_TRIAL.firstIn(deliverable, rules) >= 0
                && nominate(request.memberId(), nowMillis)
                && workload.reservation().tryReserve()) {
            return Allowance.FINAL_TRIAL;
        }
        if (workload.reservation().isPaused()) {
            return Allowance.NOTHING;
        }
        long recordsMax = Math.min(request.pacedMax(), keysMax);
        if (members > 1 && request.isPaced()) {
            recordsMax =
                    Math.min(
                            recordsMax,
                            workload.portion(ready / members, even, request.taken(), nowMillis));
        }
        return new Allowance(recordsMax, highest, request.first());
    }

    /**
     * Whether a fetch has waited so long that its member may have started a job from another
     * broker, while another member is idle.
     */
    boolean isStale(ShareRules rules, long waitedMillis) {
        Fairness fairness = rules.fairness();
        int members = lastFetchMillis.size();
        return fairness != null
                && fairness.spread()
                && members > 1
                && waitedMillis >= members * FRESH_MILLIS;
    }

    private int onFetch(String memberId, long nowMillis) {
        if (nowMillis - lastCleanupMillis >= PERIOD_MILLIS) {
            lastFetchMillis
                    .values()
                    .removeIf(fetchMillis -> nowMillis - fetchMillis > PERIOD_MILLIS);
            lastCleanupMillis = nowMillis;
        }
        lastFetchMillis.put(memberId, nowMillis);
        return lastFetchMillis.size();
    }

    private boolean nominate(String memberId, long nowMillis) {
        if (!memberId.equals(candidate) && nowMillis < candidateUntilMillis) {
            return false;
        }
        candidate = memberId;
        candidateUntilMillis = nowMillis + CANDIDATE_MILLIS;
        return true;
    }

    void onLeft(String memberId) {
        lastFetchMillis.remove(memberId);
        if (memberId.equals(candidate)) {
            candidateUntilMillis = 0;
        }
    }

    /**
     * When another member can become the candidate, or {@link Long#MAX_VALUE} if one can already.
     */
    long nextDeadlineMillis(long nowMillis) {
        return candidateUntilMillis > nowMillis ? candidateUntilMillis : Long.MAX_VALUE;
    }
}
