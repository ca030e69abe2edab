package io.kq.runtime;

import java.time.Duration;

/**
 * A rate limiter that can go into debt, because the cost of work is often known only afterwards.
 * Callers that wait for their debt get, over any period, at most the rate, one burst, and what each
 * of them takes at once.
 *
 * <p>Time is passed in. A time before that of the last change counts as the time of that change,
 * since threads can arrive out of order. Queries change nothing. Any thread; never blocks.
 */
public final class TokenBucket {

    /** Keeps the arithmetic on deadlines from overflowing. */
    private static final long WAIT_NANOS_MAX = Duration.ofDays(365).toNanos();

    private static final double NANOS = 1e9;

    private final double burstSeconds;

    // All guarded by this.
    private double rate;

    /** The total of all tokens taken. */
    private double taken;

    /** The total of all tokens added. It exceeds {@link #taken} by at most one burst. */
    private double paid;

    private long paidAtNanos;

    /**
     * Creates a full bucket.
     *
     * @param rate tokens per second; positive
     * @param burst how much idle time the bucket saves up
     */
    public TokenBucket(double rate, Duration burst, long nowNanos) {
        this.burstSeconds = burst.toNanos() / NANOS;
        this.rate = rate;
        this.paid = burst();
        this.paidAtNanos = nowNanos;
    }

    public synchronized double rate() {
        return rate;
    }

    /** Changes the rate and keeps the debt. */
    public synchronized void change(double newRate, long nowNanos) {
        advance(nowNanos);
        rate = newRate;
        paid = Math.min(paid, taken + burst());
    }

    /** Changes the rate, cancels the debt, and keeps the idle time that was saved up. */
    public synchronized void restart(double newRate, long nowNanos) {
        advance(nowNanos);
        paid = taken + Math.max(0, paid - taken) / rate * newRate;
        rate = newRate;
    }

    /**
     * Takes tokens, even if that causes a debt. A negative amount returns tokens.
     *
     * @return the caller's place in line, for {@link #waitNanos}
     */
    public synchronized double take(double amount, long nowNanos) {
        advance(nowNanos);
        taken += amount;
        paid = Math.min(paid, taken + burst());
        return taken;
    }

    /**
     * Takes tokens unless the bucket is in debt.
     *
     * @return the time until the debt is paid; 0 if the tokens were taken
     */
    public synchronized long takeUnlessOwing(double amount, long nowNanos) {
        long debtNanos = debtNanos(nowNanos);
        if (debtNanos == 0) {
            take(amount, nowNanos);
        }
        return debtNanos;
    }

    /** Cancels the part of the debt that exceeded one burst at the last change. */
    public synchronized void capDebt() {
        paid = Math.max(paid, taken - burst());
    }

    /** The time until the whole debt is paid; 0 if there is none. */
    public synchronized long debtNanos(long nowNanos) {
        return waitNanos(taken, nowNanos);
    }

    /**
     * The time until the debt up to a place in line is paid. Later callers do not extend it, so
     * callers that wait for their own place take turns.
     */
    public synchronized long waitNanos(double place, long nowNanos) {
        double owed = place - paidBy(nowNanos);
        return owed <= 0 ? 0 : Math.min(WAIT_NANOS_MAX, (long) Math.ceil(owed / rate * NANOS));
    }

    public synchronized boolean isFull(long nowNanos) {
        return paidBy(nowNanos) >= taken + burst();
    }

    private double burst() {
        return rate * burstSeconds;
    }

    private double paidBy(long nowNanos) {
        long passed = Math.max(0, nowNanos - paidAtNanos);
        return Math.min(paid + rate * (passed / NANOS), taken + burst());
    }

    private void advance(long nowNanos) {
        if (nowNanos - paidAtNanos > 0) {
            paid = paidBy(nowNanos);
            paidAtNanos = nowNanos;
        }
    }
}
