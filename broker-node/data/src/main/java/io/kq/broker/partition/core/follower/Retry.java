package io.kq.broker.partition.core.follower;

/**
 * The exponential backoff after a subscription was rejected or lost.
 *
 * @param pauses the number of backoffs so far, capped once the maximum delay is reached
 * @param atNanos the end of the latest backoff
 */
public record Retry(int pauses, long atNanos) {

    static final Retry NONE = new Retry(0, 0);

    /** The first backoff is the maximum, halved this many times. */
    private static final int DOUBLINGS_MAX = 4;

    /**
     * Doubles the backoff. It starts short because a new leader often learns of its election just
     * after its followers, and commits nothing until they subscribe again.
     */
    Retry after(long nowNanos, long maxBackoffNanos) {
        long pause = maxBackoffNanos >> (DOUBLINGS_MAX - pauses);
        return new Retry(Math.min(pauses + 1, DOUBLINGS_MAX), nowNanos + pause);
    }
}
