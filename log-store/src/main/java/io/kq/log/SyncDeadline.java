package io.kq.log;

import java.time.Duration;
import java.util.List;

/**
 * Decides when a round of background syncs must start, so that it reaches each log before that
 * log's oldest unsynced record is {@code interval} old. Pure.
 *
 * @param syncTime the expected time of one log's sync
 */
record SyncDeadline(Duration interval, Duration syncTime) {

    /** Cautious, because a first round that starts too early costs little. */
    private static final Duration UNMEASURED_SYNC_TIME = Duration.ofMillis(50);

    /** The estimate so far counts as this many syncs, so a round of a few logs changes little. */
    private static final int ESTIMATE_WEIGHT = 32;

    private static final int CHECKS_PER_INTERVAL = 30;

    /** The part of the expected time that is added for a round that is slower than the last. */
    private static final int MARGIN_DIVISOR = 4;

    static SyncDeadline unmeasured(Duration interval) {
        return new SyncDeadline(interval, UNMEASURED_SYNC_TIME);
    }

    /** How often {@link #isDue} must be asked. */
    Duration checkPeriod() {
        return interval.dividedBy(CHECKS_PER_INTERVAL);
    }

    /**
     * Whether a round that waited for the next check could be late.
     *
     * @param unsyncedAges of the logs that have unsynced records, oldest first
     */
    boolean isDue(List<Duration> unsyncedAges) {
        Duration step = syncTime.plus(syncTime.dividedBy(MARGIN_DIVISOR));
        // One period until the next check, and one for that check to be late.
        Duration untilSynced = checkPeriod().multipliedBy(2);
        for (Duration age : unsyncedAges) {
            untilSynced = untilSynced.plus(step);
            if (age.plus(untilSynced).compareTo(interval) >= 0) {
                return true;
            }
        }
        return false;
    }

    /** The estimate after a round that has synced so many logs in this time. */
    SyncDeadline afterRound(int syncedLogs, Duration time) {
        if (syncedLogs == 0) {
            return this;
        }
        Duration total = syncTime.multipliedBy(ESTIMATE_WEIGHT).plus(time);
        return new SyncDeadline(interval, total.dividedBy(ESTIMATE_WEIGHT + (long) syncedLogs));
    }
}
