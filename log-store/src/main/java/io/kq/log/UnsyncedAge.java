package io.kq.log;

import io.kq.runtime.Clock;
import java.time.Duration;
import java.util.Optional;

/**
 * Tracks how long a log's oldest unsynced record has waited. Appends hold the append lock and syncs
 * the sync lock; any thread may read.
 */
final class UnsyncedAge {
    private static final long NONE = Long.MIN_VALUE;

    private final Clock clock;

    /** The time of the first append since the last sync started. */
    private volatile long waitingSinceNanos = NONE;

    /** The time of the first append that the running sync covers. */
    private volatile long syncingSinceNanos = NONE;

    UnsyncedAge(Clock clock) {
        this.clock = clock;
    }

    void onAppended() {
        if (waitingSinceNanos == NONE) {
            waitingSinceNanos = clock.nanoTime();
        }
    }

    /** Called before the sync collects its work, so that it covers every append counted so far. */
    void onSyncStarted() {
        syncingSinceNanos = waitingSinceNanos;
        waitingSinceNanos = NONE;
    }

    /** Also called after a failure, which the directory or the replica reports by itself. */
    void onSyncEnded() {
        syncingSinceNanos = NONE;
    }

    /** Empty if every record is synced. */
    Optional<Duration> get() {
        // Read in the opposite order of onSyncStarted, so that a time is never missed as it moves.
        long waiting = waitingSinceNanos;
        long syncing = syncingSinceNanos;
        long since = syncing == NONE ? waiting : syncing;
        return since == NONE
                ? Optional.empty()
                : Optional.of(Duration.ofNanos(clock.nanoTime() - since));
    }
}
