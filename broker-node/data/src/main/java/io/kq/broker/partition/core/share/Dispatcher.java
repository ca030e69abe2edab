package io.kq.broker.partition.core.share;

import io.kq.broker.partition.core.share.Losses.Suspicion;
import java.util.HashMap;
import java.util.Map;

/** Divides a queue's records among the members that fetch from it. */
final class Dispatcher {

    /** A member counts for one to two such periods after it has asked for records. */
    private static final long PERIOD_MILLIS = 2_000;

    /** A candidate that has not asked for this long is busy, and another may be idle. */
    private static final long CANDIDATE_MILLIS = 500;

    /** For each member, so that a partition causes at most 200 repeated fetches a second. */
    private static final long FRESH_MILLIS = 5;

    private final Map<String, Long> askedMillis = new HashMap<>();
    private long sweptMillis;

    /** The one member that is reserved for a final trial, while the others work on. */
    private String candidate = "";

    private long candidateUntilMillis;

    /**
     * What the member may acquire now.
     *
     * @param ready how many records are known to be there for the members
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
        int members = onAsked(request.memberId(), nowMillis);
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
     * Whether the member of a fetch that has waited so long may have started a job of another
     * broker, while another member is idle.
     */
    boolean isStale(ShareRules rules, long waitedMillis) {
        Fairness fairness = rules.fairness();
        int members = askedMillis.size();
        return fairness != null
                && fairness.spread()
                && members > 1
                && waitedMillis >= members * FRESH_MILLIS;
    }

    private int onAsked(String memberId, long nowMillis) {
        if (nowMillis - sweptMillis >= PERIOD_MILLIS) {
            askedMillis.values().removeIf(asked -> nowMillis - asked > PERIOD_MILLIS);
            sweptMillis = nowMillis;
        }
        askedMillis.put(memberId, nowMillis);
        return askedMillis.size();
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
        askedMillis.remove(memberId);
        if (memberId.equals(candidate)) {
            candidateUntilMillis = 0;
        }
    }

    /** When another member can become the candidate; {@link Long#MAX_VALUE}: it can already. */
    long nextDeadlineMillis(long nowMillis) {
        return candidateUntilMillis > nowMillis ? candidateUntilMillis : Long.MAX_VALUE;
    }
}
