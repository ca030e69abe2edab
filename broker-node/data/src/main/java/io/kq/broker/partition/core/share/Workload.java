package io.kq.broker.partition.core.share;

import io.kq.broker.partition.core.share.Losses.Suspicion;
import io.kq.runtime.Invariant;
import java.util.List;

/**
 * Tracks how many records one member holds in all partitions of a node, and how fast it works. The
 * queues of those partitions share the instance, so it is thread-safe. A <em>suspect</em> record
 * has had one delivery end without an acknowledgement, and a record <em>on trial</em> has had
 * several.
 */
public final class Workload {

    private final Pace pace = new Pace();
    private final Reservation reservation;
    private long held;
    private long heldSuspects;
    private long heldOnTrial;

    /** The records delivered since the member last held none. */
    private long delivered;

    private long isolatedFetches;
    private volatile String principal = "";

    // The start of the current measurement of the member's speed.
    private long sinceMillis;
    private long acknowledged;

    public Workload() {
        this(Reservation.NONE);
    }

    public Workload(Reservation reservation) {
        this.reservation = reservation;
    }

    public Reservation reservation() {
        return reservation;
    }

    /**
     * How many more records a response that already has {@code taken} may get from a partition with
     * other members.
     *
     * @param backlog the member's share of the records that are ready
     * @param locks the member's share of the partition's locks
     */
    synchronized long portion(long backlog, long locks, long taken, long nowMillis) {
        long portion = pace.portion(backlog, held == 0 ? nowMillis - sinceMillis : 0) - taken;
        return pace.isSlow() ? Math.min(portion, locks) : portion;
    }

    /** Sets the member's principal, which is stored with its locks. */
    public void ownedBy(String owner) {
        principal = owner;
    }

    String principal() {
        return principal;
    }

    /** How many records the member's next fetch may get, judging by its measured speed. */
    public synchronized long window() {
        return pace.window();
    }

    public synchronized boolean holdsRecords() {
        return held > 0;
    }

    /**
     * Counts the acquisitions that need a response of their own. A fetch stops adding partitions
     * when it grows.
     */
    public synchronized long isolatedFetches() {
        return isolatedFetches;
    }

    synchronized void onIsolatedFetch() {
        isolatedFetches++;
    }

    /** The highest suspicion of a record that it may acquire. */
    synchronized Suspicion admits() {
        if (heldOnTrial > 0) {
            return Suspicion.NONE;
        }
        return heldSuspects > 0 ? Suspicion.SUSPECT : Suspicion.ON_TRIAL;
    }

    /** Whether only one record has been delivered since the member last held none. */
    synchronized boolean hasSingleRecord() {
        return delivered == 1;
    }

    synchronized void onAcquired(Range range, long nowMillis) {
        if (held == 0) {
            pace.idled(nowMillis - sinceMillis);
            delivered = 0;
            acknowledged = 0;
            sinceMillis = nowMillis;
        }
        delivered += range.count();
        count(range, range.count());
    }

    synchronized void onAcknowledged(List<Range> ranges, int lockMillis, long nowMillis) {
        for (Range range : ranges) {
            count(range, -range.count());
            acknowledged += range.count();
        }
        if (held == 0 || acknowledged >= pace.window()) {
            pace.measured(acknowledged, nowMillis - sinceMillis, lockMillis);
            acknowledged = 0;
            sinceMillis = nowMillis;
        }
    }

    synchronized void onLost(Range range) {
        count(range, -range.count());
        pace.restart();
    }

    /**
     * Removes a lock that has ended through no fault of the member, such as for a record that was
     * never sent.
     */
    synchronized void onWithdrawn(Range range) {
        count(range, -range.count());
    }

    private void count(Range range, long change) {
        Suspicion suspicion = range.losses().suspicion();
        held += change;
        heldSuspects += suspicion == Suspicion.SUSPECT ? change : 0;
        heldOnTrial += suspicion == Suspicion.ON_TRIAL ? change : 0;
        Invariant.check(heldSuspects >= 0 && heldOnTrial >= 0 && held >= 0, "a lock ended twice");
    }
}
