package io.kq.broker.partition.core.share;

import io.kq.broker.partition.core.share.Losses.Suspicion;

/**
 * What one fetch wants from one partition.
 *
 * @param exact whether {@code recordsMax} also applies within a batch (KIP-1206)
 * @param acquiresMarkers whether transaction markers are delivered, as Kafka's clients expect
 * @param pacedMax with {@link Fairness}, a further limit that also applies within a batch
 * @param first whether the response has no records yet
 */
public record AcquireRequest(
        String memberId,
        long recordsMax,
        boolean exact,
        boolean acquiresMarkers,
        Workload workload,
        long pacedMax,
        boolean first) {

    /** For a whole response, without regard to the member's pace and its other partitions. */
    public AcquireRequest(
            String memberId, long recordsMax, boolean exact, boolean acquiresMarkers) {
        this(memberId, recordsMax, exact, acquiresMarkers, new Workload(), Long.MAX_VALUE, true);
    }

    /** The same at the pace of a member. */
    public AcquireRequest pacedBy(Workload member) {
        return new AcquireRequest(
                memberId, recordsMax, exact, acquiresMarkers, member, member.window(), first);
    }

    /** What is left of it once the response has this many records. */
    public AcquireRequest after(long records) {
        return new AcquireRequest(
                memberId,
                recordsMax - records,
                exact,
                acquiresMarkers,
                workload,
                pacedMax - records,
                records == 0);
    }

    /** The highest suspicion of a record that it may acquire. */
    Suspicion admits(ShareRules rules, long nowMillis) {
        Fairness fairness = rules.fairness();
        if (fairness == null) {
            return Suspicion.ON_TRIAL;
        }
        Suspicion admitted = first ? workload.admits() : Suspicion.NONE;
        return admitted == Suspicion.ON_TRIAL && !fairness.hasTurn(nowMillis)
                ? Suspicion.SUSPECT
                : admitted;
    }
}
