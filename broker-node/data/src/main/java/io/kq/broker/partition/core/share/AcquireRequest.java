package io.kq.broker.partition.core.share;

/**
 * What one fetch wants from one partition.
 *
 * @param exact whether {@code recordsMax} also applies within a batch (KIP-1206)
 * @param acquiresMarkers whether transaction markers are delivered, as Kafka's clients expect
 * @param pacedMax with {@link Fairness}, a further limit that also applies within a batch
 * @param taken how many records the response has already
 */
public record AcquireRequest(
        String memberId,
        long recordsMax,
        boolean exact,
        boolean acquiresMarkers,
        Workload workload,
        long pacedMax,
        long taken) {

    /** A request for a whole response, which ignores the member's pace and its other partitions. */
    public AcquireRequest(
            String memberId, long recordsMax, boolean exact, boolean acquiresMarkers) {
        this(memberId, recordsMax, exact, acquiresMarkers, new Workload(), Long.MAX_VALUE, 0);
    }

    /** Returns this request, limited to the member's current window. */
    public AcquireRequest pacedBy(Workload member) {
        return new AcquireRequest(
                memberId, recordsMax, exact, acquiresMarkers, member, member.window(), taken);
    }

    /** The remainder of this request once the response has this many records. */
    public AcquireRequest after(long records) {
        return new AcquireRequest(
                memberId,
                recordsMax - records,
                exact,
                acquiresMarkers,
                workload,
                isPaced() ? pacedMax - records : pacedMax,
                records);
    }

    boolean first() {
        return taken == 0;
    }

    boolean isPaced() {
        return pacedMax != Long.MAX_VALUE;
    }
}
