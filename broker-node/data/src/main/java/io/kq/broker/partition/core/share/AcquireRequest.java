package io.kq.broker.partition.core.share;

/**
 * The limits with which one share fetch acquires records from one partition.
 *
 * <p>With fair delivery ({@link Fairness}), a request is <em>paced</em>: the broker measures how
 * fast the member acknowledges, and gives it only about a second's worth of records. More would
 * wait in its buffer, locked, while other members are idle.
 *
 * @param recordsMax the client's limit on the number of records
 * @param exact whether {@code recordsMax} also applies within a batch (KIP-1206)
 * @param acquiresMarkers whether transaction markers are delivered, as Kafka's clients expect
 * @param workload the member's measured speed, and the count of its locks in all partitions of this
 *     node
 * @param pacedMax the limit that follows from the member's speed, which also applies within a
 *     batch; {@link Long#MAX_VALUE} if the request is not paced
 * @param taken how many records the response already has from other partitions
 */
public record AcquireRequest(
        String memberId,
        long recordsMax,
        boolean exact,
        boolean acquiresMarkers,
        Workload workload,
        long pacedMax,
        long taken) {

    /**
     * Creates a request that is not paced, for an empty response and a member with no other locks.
     */
    public AcquireRequest(
            String memberId, long recordsMax, boolean exact, boolean acquiresMarkers) {
        this(memberId, recordsMax, exact, acquiresMarkers, new Workload(), Long.MAX_VALUE, 0);
    }

    /** Returns this request, limited to the number of records that the member's speed allows. */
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

    /** Whether the response has no records yet. */
    boolean first() {
        return taken == 0;
    }

    boolean isPaced() {
        return pacedMax != Long.MAX_VALUE;
    }
}
