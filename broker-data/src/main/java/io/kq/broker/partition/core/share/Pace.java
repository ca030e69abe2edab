package io.kq.broker.partition.core.share;

/**
 * How many records a member gets at a time: one at first, and then about a second's work. More
 * would wait in its buffer, locked, while other members are idle.
 */
final class Pace {

    private static final long TARGET_MILLIS = 1_000;
    private static final long TARGET_MILLIS_MAX = 30_000;

    /** A few quick records say little about the next ones. */
    private static final int GROWTH_MAX = 4;

    private long window = 1;
    private long shortestMillis = Long.MAX_VALUE;

    /** Whether more records were seen to take proportionally longer. */
    private boolean serial;

    long window() {
        return window;
    }

    /** The member took this long to acknowledge this many records. */
    void measured(long count, long elapsedMillis, int lockMillis) {
        long millis = Math.max(1, elapsedMillis);
        shortestMillis = Math.min(shortestMillis, millis);
        serial |= count > 1 && millis / count >= shortestMillis * 3 / 4;
        // A member that works in parallel, or has a fixed cost for each poll, is no quicker with
        // less.
        long wanted = serial ? TARGET_MILLIS : Math.max(TARGET_MILLIS, 2 * shortestMillis);
        long target = Math.min(wanted, Math.min(TARGET_MILLIS_MAX, lockMillis / 2));
        long fitting = Math.max(1, Math.round((double) count * target / millis));
        window =
                millis > target ? fitting : Math.max(window, Math.min(fitting, GROWTH_MAX * count));
    }

    void restart() {
        window = 1;
    }
}
