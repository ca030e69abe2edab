package io.kq.metadata.coordinator;

import java.time.Duration;

/** How long a coordinator spends on filling a log entry, and waits before the next. Pure. */
final class BatchTiming {

    /** A shorter pause is skipped, so a lone committer never waits. */
    private static final Duration PAUSE_MIN = Duration.ofMillis(1);

    private static final Duration PAUSE_PER_OPERATION = Duration.ofNanos(100_000);
    private static final Duration PAUSE_MAX = Duration.ofMillis(10);

    static final Duration TURN_MIN = Duration.ofMillis(5);

    /** The loop also answers heartbeats, and serves the node's other shards. */
    static final Duration TURN_MAX = Duration.ofMillis(25);

    /**
     * An applied entry.
     *
     * @param answered its operations, without the partial ones
     * @param queued the operations that arrived while it was in flight
     */
    record LastEntry(int answered, int queued, long commitNanos) {
        /** The next entry does not wait. */
        static final LastEntry NONE = new LastEntry(0, 0, 0);
    }

    private BatchTiming() {}

    /**
     * How much longer the next entry waits for operations (group commit). Clients that commit in a
     * loop would otherwise split into two sets that alternate, and each commit would wait for two
     * entries. So those that were just answered get up to half an entry's time to come back, unless
     * more would wait for them.
     *
     * @param queued the operations that wait now
     * @param elapsedNanos since the last entry was submitted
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
     * The time from an entry with this many operations to the next one. Each entry costs every
     * voter a disk write and several thread wakeups, so under load fewer entries finish the work
     * sooner.
     */
    private static long pauseNanos(int operations) {
        return Math.min(PAUSE_MAX.toNanos(), operations * PAUSE_PER_OPERATION.toNanos());
    }

    /**
     * The time that the coordinator may spend on filling a batch with queued operations. Nothing is
     * decided while an entry is in flight, so with a fixed limit, throughput would fall just when
     * commits slow down under load.
     */
    static long turnNanos(long lastCommitNanos) {
        return Math.max(TURN_MIN.toNanos(), Math.min(TURN_MAX.toNanos(), lastCommitNanos));
    }
}
