package io.kq.broker.partition.core.share;

/**
 * Adapts how many records a member gets per fetch, its window, to its measured speed. The window is
 * one record at first, and then about a second's work. More records would wait in its buffer,
 * locked, while other members are idle. Guarded by its {@link Workload}.
 */
final class Pace {

    private static final long TARGET_MILLIS = 1_000;
    private static final long TARGET_MILLIS_MAX = 30_000;

    /**
     * The window grows to at most this multiple of the last sample, because a few quick records say
     * little about the next ones.
     */
    private static final int GROWTH_MAX = 4;

    /** If there are other members, a fetch is at most the member's recent work divided by this. */
    private static final int RECENT_PARTS = 8;

    /**
     * For a member that may run jobs in parallel, a fetch is instead at most its recent work
     * multiplied by this.
     */
    private static final int PARALLEL_GROWTH = 2;

    /**
     * A fetch may always be as large as the member's share of the backlog divided by this, because
     * the remaining backlog keeps the other members busy.
     */
    private static final int BACKLOG_PARTS = 16;

    /** A member that acknowledges within this time loses little by small fetches. */
    private static final long QUICK_MILLIS = 50;

    private long window = 1;
    private long shortestMillis = Long.MAX_VALUE;

    /**
     * Whether the member processes records one at a time, judging by more records having taken
     * proportionally longer.
     */
    private boolean serial;

    /** Whether its last records took a millisecond or more each. */
    private boolean slow;

    /**
     * How many records the member has recently acknowledged. It decays to zero in a second without
     * work.
     */
    private long recent;

    long window() {
        return window;
    }

    /**
     * The most records for one fetch of a member that shares the partition with others. Any record
     * may take long to process, and would delay the records that were fetched with it. So a fetch
     * gets several records only if that saves many round trips.
     *
     * @param backlog the member's share of the records that are ready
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

    /**
     * Updates the window after the member has acknowledged {@code count} records in {@code
     * elapsedMillis}.
     */
    void measured(long count, long elapsedMillis, int lockMillis) {
        long millis = Math.max(1, elapsedMillis);
        shortestMillis = Math.min(shortestMillis, millis);
        serial |= count > 1 && millis / count >= shortestMillis * 3 / 4;
        // A smaller fetch is no faster for a member that works in parallel or has a fixed cost per
        // poll.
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
