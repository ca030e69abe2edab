package io.kq.broker.share;

import io.kq.broker.partition.core.share.Reservation;
import io.kq.broker.partition.core.share.Workload;
import io.kq.runtime.Clock;
import io.kq.runtime.Invariant;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * This broker's side of the protocol that reserves a member for a record's final trial: the
 * delivery of a record that has repeatedly gone unacknowledged, during which the member holds no
 * other record. Kafka's consumer fetches from all leaders at once. Without a reservation, a poison
 * record from one broker could cause every crash that is blamed on a good record from another.
 *
 * <p>The broker pauses deliveries to the member, and asks the other brokers to do the same. Once
 * all have replied that the member holds nothing, it may deliver the record. Pauses expire by
 * themselves.
 *
 * <p>Thread-safe. The state is guarded by the monitor of {@link #workload}, which acquisitions hold
 * too.
 */
public final class MemberReservation implements Reservation {

    /** How often a fetch of a paused member must be tried again. */
    static final Duration RECHECK = Duration.ofMillis(25);

    private static final long REQUEST_INTERVAL_MILLIS = 100;

    /** How long the other brokers' agreement is valid, counted from when the request was sent. */
    private static final long GRANT_MILLIS = 750;

    /**
     * How long a pause lasts. It covers {@link #GRANT_MILLIS} and then the consumer's other
     * fetches, which wait 500 ms by default.
     */
    private static final long PAUSE_MILLIS = 1_500;

    /**
     * After this many requests the broker delivers without a reservation. Neither a thread pool
     * with one job that takes hours, nor an unreachable broker, may stop the member's other work.
     */
    private static final int REQUESTS_MAX = 100;

    private final int brokerId;
    private final Clock clock;
    private final long startNanos;
    private final Supplier<CompletableFuture<Boolean>> otherBrokers;
    private final Workload workload = new Workload(this);

    // This broker's own attempt to reserve the member.
    private long attempt;
    private long reservingUntilMillis;
    private long grantedUntilMillis;
    private long nextRequestMillis;
    private int requestCount;
    private boolean used;

    // The effects of other brokers' attempts.
    private long pausedUntilMillis;
    private long yieldsUntilMillis;

    /** The member is busy with records of this broker, so its pause must include its next fetch. */
    private boolean pausesAtNextFetch;

    /**
     * {@code otherBrokers} calls {@link #reserveFor} on every other broker, and completes with
     * whether all agreed. It is called while locks are held.
     */
    public MemberReservation(
            int brokerId, Clock clock, Supplier<CompletableFuture<Boolean>> otherBrokers) {
        this.brokerId = brokerId;
        this.clock = clock;
        this.startNanos = clock.nanoTime();
        this.otherBrokers = otherBrokers;
    }

    public Workload workload() {
        return workload;
    }

    @Override
    public boolean isPaused() {
        synchronized (workload) {
            long now = nowMillis();
            if (pausesAtNextFetch) {
                pausesAtNextFetch = false;
                pausedUntilMillis = now + PAUSE_MILLIS;
            }
            return isReserving(now) || now < pausedUntilMillis;
        }
    }

    private boolean isReserving(long now) {
        Invariant.checkMonitorHeld(workload, "a member's workload");
        if (used && !workload.holdsRecords()) {
            reservingUntilMillis = 0;
        }
        return now < reservingUntilMillis;
    }

    @Override
    public boolean tryReserve() {
        synchronized (workload) {
            long now = nowMillis();
            if (now < yieldsUntilMillis) {
                return false;
            }
            if (now >= reservingUntilMillis) {
                endAttempt();
            }
            used = false;
            reservingUntilMillis = now + PAUSE_MILLIS;
            if (now >= nextRequestMillis) {
                requestReservation(now);
            }
            return (now < grantedUntilMillis && !workload.holdsRecords())
                    || requestCount > REQUESTS_MAX;
        }
    }

    private void requestReservation(long now) {
        long requestAttempt = attempt;
        requestCount++;
        nextRequestMillis = now + REQUEST_INTERVAL_MILLIS;
        var _ = otherBrokers.get().thenAccept(agreed -> onReplies(agreed, requestAttempt, now));
    }

    private void onReplies(boolean agreed, long requestAttempt, long requestMillis) {
        synchronized (workload) {
            if (agreed && requestAttempt == attempt) {
                grantedUntilMillis = Math.max(grantedUntilMillis, requestMillis + GRANT_MILLIS);
            }
        }
    }

    @Override
    public void onUsed() {
        synchronized (workload) {
            endAttempt();
            used = true;
        }
    }

    private void endAttempt() {
        Invariant.checkMonitorHeld(workload, "a member's workload");
        attempt++;
        grantedUntilMillis = 0;
        nextRequestMillis = 0;
        requestCount = 0;
    }

    /**
     * Pauses the member at another broker's request, and returns whether it holds nothing here. If
     * both brokers are reserving the member, the lower broker id wins.
     */
    public boolean reserveFor(int otherBrokerId) {
        synchronized (workload) {
            long now = nowMillis();
            if (isReserving(now) && brokerId < otherBrokerId) {
                return false;
            }
            endAttempt();
            reservingUntilMillis = 0;
            pausedUntilMillis = now + PAUSE_MILLIS;
            yieldsUntilMillis = otherBrokerId < brokerId ? now + GRANT_MILLIS : yieldsUntilMillis;
            pausesAtNextFetch = workload.holdsRecords();
            return !pausesAtNextFetch;
        }
    }

    private long nowMillis() {
        return TimeUnit.NANOSECONDS.toMillis(clock.nanoTime() - startNanos);
    }
}
