package io.kq.broker.quota;

import java.time.Duration;

/**
 * Units of a quota that time pays for. They are taken first and paid afterwards, as nobody knows
 * before how large a message is: whoever takes some gets a place in line, and takes the next ones
 * when all up to there is paid. So several takers go round in turn, and over any time they get at
 * most what the rate gives, one burst, and what each of them takes at once. Time is passed in. Any
 * thread.
 */
final class TokenBucket {

    /** Keeps the arithmetic on deadlines from overflowing. */
    private static final long WAIT_NANOS_MAX = Duration.ofDays(365).toNanos();

    private static final double NANOS = 1e9;

    /** Unused time that counts. */
    private final int burstSeconds;

    // All guarded by this.
    private double rate;

    /** Since the beginning. */
    private double taken;

    /** Of what was taken, and ahead of it for at most a burst. */
    private double paid;

    private long paidAtNanos;

    /** A full one. */
    TokenBucket(double rate, int burstSeconds, long nowNanos) {
        this.burstSeconds = burstSeconds;
        this.rate = rate;
        this.paid = burst();
        this.paidAtNanos = nowNanos;
    }

    synchronized double rate() {
        return rate;
    }

    /** Another rate from now on. What is owed stays. */
    synchronized void change(double newRate, long nowNanos) {
        advance(nowNanos);
        rate = newRate;
        paid = Math.min(paid, taken + burst());
    }

    /**
     * Takes so many units; a negative amount gives them back.
     *
     * @return the taker's place in line
     */
    synchronized double take(double amount, long nowNanos) {
        advance(nowNanos);
        taken += amount;
        paid = Math.min(paid, taken + burst());
        return taken;
    }

    /**
     * Takes so many units unless something is owed.
     *
     * @return how long it takes until the debt is paid; 0: they were taken
     */
    synchronized long takeUnlessOwing(double amount, long nowNanos) {
        long waitNanos = waitNanos(taken, nowNanos);
        if (waitNanos == 0) {
            taken += amount;
        }
        return waitNanos;
    }

    /** Forgives the part of the debt that exceeds one burst. */
    synchronized void capDebt() {
        paid = Math.max(paid, taken - burst());
    }

    /** How long it takes until all up to this place is paid; 0: it is. */
    synchronized long waitNanos(double place, long nowNanos) {
        advance(nowNanos);
        double owed = place - paid;
        return owed <= 0 ? 0 : Math.min(WAIT_NANOS_MAX, (long) Math.ceil(owed / rate * NANOS));
    }

    /** Whether it is as good as a new one. */
    synchronized boolean isFull(long nowNanos) {
        advance(nowNanos);
        return paid >= taken + burst();
    }

    private double burst() {
        return rate * burstSeconds;
    }

    /** Times of different threads may come in another order: they never go back. */
    private void advance(long nowNanos) {
        long passed = nowNanos - paidAtNanos;
        if (passed > 0) {
            paidAtNanos = nowNanos;
            paid = Math.min(paid + rate * (passed / NANOS), taken + burst());
        }
    }
}
