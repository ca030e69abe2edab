package io.kq.metadata.coordinator;

import java.time.Duration;

/**
 * Computes how long a coordinator may spend on filling a batch, and how long it lingers before the
 * next one. Each batch is one entry of the shard's Raft log. The methods are pure functions.
 */
final class BatchTiming {

    /** A shorter pause is skipped, so that a single client's commits are never delayed. */
    private static final Duration PAUSE_MIN = Duration.ofMillis(1);

    private static final Duration PAUSE_PER_OPERATION = Duration.ofNanos(100_000);
    private static final Duration PAUSE_MAX = Duration.ofMillis(10);

    static final Duration TURN_MIN = Duration.ofMillis(5);

    /**
     * Limits the time spent on one batch, because the event loop also responds to heartbeats and
     * serves the node's other shards.
     */
    static final Duration TURN_MAX = Duration.ofMillis(25);

    /**
     * The last log entry that was applied.
     *
     * @param answered how many clients it unblocked: its operations, without the {@linkplain
     *     ShardOperation#isPartial partial} ones
     * @param queued how many operations arrived while it was in flight
     * @param commitNanos the time from its submission until it was applied
     */
    record LastEntry(int answered, int queued, long commitNanos) {
        /** The value with which the next batch does not linger. */
        static final LastEntry NONE = new LastEntry(0, 0, 0);
    }

    private BatchTiming() {}

    /**
     * Returns how much longer the next batch waits for more operations (group commit).
     *
     * <p>Without this wait, clients that commit in a loop would split into two sets that use
     * alternate entries, and each commit would wait for two entries. So the clients that just got a
     * response have up to half of the last commit latency to send their next request. That extra
     * wait is skipped if it would delay more clients than it waits for.
     *
     * @param queued how many operations are waiting now
     * @param elapsedNanos the time since the last entry was submitted
     */
    static long lingerNanos(LastEntry last, int queued, long elapsedNanos) {
        long pause = pauseNanos(last.answered()) - elapsedNanos;
        long linger = pause < PAUSE_MIN.toNanos() ? 0 : pause;
        if (last.queued() > last.answered() || queued >= last.answered() + last.queued()) {
            return linger;
        }
        long returnNanos = Math.min(PAUSE_MAX.toNanos(), last.commitNanos() / 2);
        return Math.max(linger, last.commitNanos() + returnNanos - elapsedNanos);
    }

    /**
     * Returns the minimum time between an entry with this many operations and the next entry. Each
     * entry costs every voter a disk write and several thread wakeups, so under load fewer entries
     * finish the work sooner.
     */
    private static long pauseNanos(int operations) {
        return Math.min(PAUSE_MAX.toNanos(), operations * PAUSE_PER_OPERATION.toNanos());
    }

    /**
     * Returns how long the coordinator may spend on filling a batch with queued operations. The
     * limit grows with the commit latency, because nothing is decided while an entry is in flight:
     * with a fixed limit, throughput would fall whenever commits slow down.
     */
    static long turnNanos(long lastCommitNanos) {
        return Math.max(TURN_MIN.toNanos(), Math.min(TURN_MAX.toNanos(), lastCommitNanos));
    }
}
