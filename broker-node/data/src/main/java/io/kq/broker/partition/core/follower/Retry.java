package io.kq.broker.partition.core.follower;

/**
 * When to subscribe again to a leader that refused or was lost.
 *
 * @param pauses so far, as far as they count
 * @param atNanos end of the newest one
 */
public record Retry(int pauses, long atNanos) {

    static final Retry NONE = new Retry(0, 0);

    /** The first pause is the longest halved so many times. */
    private static final int SHORTER = 4;

    /**
     * The next pause is twice as long as the one before. A new leader often hears of its election a
     * moment after its followers did, and nothing is committed until they ask again.
     */
    Retry after(long nowNanos, long longestNanos) {
        long pause = longestNanos >> (SHORTER - pauses);
        return new Retry(Math.min(pauses + 1, SHORTER), nowNanos + pause);
    }
}
