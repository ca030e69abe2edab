package io.kq.broker.partition.core.share;

import io.kq.runtime.RandomSource;

/**
 * The wait before a released or expired record is delivered again (KIP-1395).
 *
 * @param exponential whether the wait doubles with each delivery
 */
public record Backoff(long initialMillis, long maxMillis, boolean exponential) {

    public static final Backoff OFF = new Backoff(0, 0, false);

    private static final int JITTER_PERCENT = 20;

    /** The wait after this many deliveries. */
    long millis(int deliveryCount, int jitterPercent) {
        long millis = initialMillis;
        for (int i = 1; exponential && i < deliveryCount && millis < maxMillis; i++) {
            millis *= 2;
        }
        return Math.min(maxMillis, Math.min(millis, maxMillis) * (100 + jitterPercent) / 100);
    }

    static int jitterPercent(RandomSource random) {
        return random.nextInt(2 * JITTER_PERCENT + 1) - JITTER_PERCENT;
    }
}
