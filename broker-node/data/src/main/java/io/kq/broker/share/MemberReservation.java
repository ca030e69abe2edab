package io.kq.broker.share;

import io.kq.broker.partition.core.share.Reservation;
import io.kq.broker.partition.core.share.Workload;
import io.kq.runtime.Clock;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * One broker's part in reserving one member. Kafka's consumer fetches from all leaders at once, so
 * without it a bad record of one broker could cause every strike of a good record of another.
 *
 * <p>The broker pauses the member, and asks the others to do the same. Once all have replied that
 * it holds nothing, it may deliver. Pauses expire by themselves. Any thread; the lock is the {@link
 * #workload}'s, which acquisitions hold too.
 */
public final class MemberReservation implements Reservation {

    /** How often a fetch of a paused member must be tried again. */
    static final Duration RECHECK = Duration.ofMillis(25);

    private static final long ASK_INTERVAL_MILLIS = 100;

    /** From the request on. */
    private static final long GRANT_MILLIS = 750;

    /** Outlasts the grant and then the consumer's other fetches, which wait 500 ms by default. */
    private static final long PAUSE_MILLIS = 1_500;

    /**
     * After this many requests it delivers anyway. A pool of threads with one job of hours, or an
     * unreachable broker, must not stop the member's other work.
     */
    private static final int ASKS_MAX = 100;

    private final int brokerId;
    private final Clock clock;
    private final long startNanos;
    private final Supplier<CompletableFuture<Boolean>> otherBrokers;
    private final Workload workload = new Workload(this);

    // This broker's attempt.
    private long attempt;
    private long ownUntilMillis;
    private long grantedUntilMillis;
    private long nextAskMillis;
    private int askCount;
    private boolean used;

    // Those of other brokers.
    private long pausedUntilMillis;
    private long yieldsUntilMillis;

    /** The member is busy with records of this broker, so its pause must include its next fetch. */
    private boolean pausesAtNextFetch;

    /**
     * {@code otherBrokers} calls {@link #reserveFor} at each, and tells whether all agreed. It is
     * called under locks.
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
        if (used && !workload.holdsRecords()) {
            ownUntilMillis = 0;
        }
        return now < ownUntilMillis;
    }

    @Override
    public boolean tryReserve() {
        synchronized (workload) {
            long now = nowMillis();
            if (now < yieldsUntilMillis) {
                return false;
            }
            if (now >= ownUntilMillis) {
                endAttempt();
            }
            used = false;
            ownUntilMillis = now + PAUSE_MILLIS;
            if (now >= nextAskMillis) {
                ask(now);
            }
            return (now < grantedUntilMillis && !workload.holdsRecords()) || askCount > ASKS_MAX;
        }
    }

    private void ask(long now) {
        long asked = attempt;
        askCount++;
        nextAskMillis = now + ASK_INTERVAL_MILLIS;
        var unused = otherBrokers.get().thenAccept(agreed -> onReplies(agreed, asked, now));
    }

    private void onReplies(boolean agreed, long asked, long askedMillis) {
        synchronized (workload) {
            if (agreed && asked == attempt) {
                grantedUntilMillis = Math.max(grantedUntilMillis, askedMillis + GRANT_MILLIS);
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
        attempt++;
        grantedUntilMillis = 0;
        nextAskMillis = 0;
        askCount = 0;
    }

    /**
     * Pauses the member for another broker, and returns whether it holds nothing here. The lower id
     * wins a conflict.
     */
    public boolean reserveFor(int otherBrokerId) {
        synchronized (workload) {
            long now = nowMillis();
            if (isReserving(now) && brokerId < otherBrokerId) {
                return false;
            }
            endAttempt();
            ownUntilMillis = 0;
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
