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

    /** Beside other members, a fetch is at most this part of the member's recent work. */
    private static final int RECENT_PARTS = 8;

    /** Or this multiple of that work, if it may be running its jobs in parallel. */
    private static final int PARALLEL_GROWTH = 2;

    /** Or this part of its share of the backlog, which keeps the others busy meanwhile. */
    private static final int BACKLOG_PARTS = 16;

    /** A member that is back within this time loses little by a small fetch. */
    private static final long QUICK_MILLIS = 50;

    private long window = 1;
    private long shortestMillis = Long.MAX_VALUE;

    /** Whether more records were seen to take proportionally longer. */
    private boolean serial;

    /** Whether its last records took a millisecond or more each. */
    private boolean slow;

    /** The records that it has finished. They are forgotten within a second without work. */
    private long recent;

    long window() {
        return window;
    }

    /**
     * A further limit for a member that is not alone. No one knows which job is long, and what is
     * fetched with it waits for it. So a fetch has several only where that saves many round trips.
     *
     * @param backlog its share of the records that are ready
     */
    long portion(long backlog, long idleMillis) {
        boolean mayBeParallel = !serial && shortestMillis >= QUICK_MILLIS;
        long done = recentAfter(idleMillis);
        long earned = mayBeParallel ? done * PARALLEL_GROWTH : done / RECENT_PARTS;
        return Math.max(1, Math.max(earned, backlog / BACKLOG_PARTS));
    }

    boolean isSlow() {
        return slow;
    }

    void idled(long millis) {
        recent = recentAfter(millis);
    }

    private long recentAfter(long idleMillis) {
        return recent - recent * Math.max(0, Math.min(idleMillis, TARGET_MILLIS)) / TARGET_MILLIS;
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
        slow = millis >= count;
        recent = Math.min(recent + count, RECENT_PARTS * window);
    }

    void restart() {
        window = 1;
    }
}
