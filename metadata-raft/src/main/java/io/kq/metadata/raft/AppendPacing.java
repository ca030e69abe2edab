package io.kq.metadata.raft;

import java.time.Duration;

/**
 * Decides how long a Raft leader delays entries for a follower that is not needed for the majority,
 * so that it receives them in batches. A message and an fsync cost about the same for one small
 * entry as for ten. Pure.
 *
 * <p>Only a follower that lacks committed entries is delayed. A majority has every committed entry,
 * so enough followers for the next commit are never delayed. If one of those stalls, a delayed
 * follower gets its batch, thereby completes the majority, and is not delayed any more.
 */
final class AppendPacing {

    static final Duration INTERVAL = Duration.ofMillis(10);

    /**
     * A follower that lacks more committed entries than this is catching up, and is not delayed.
     */
    static final int LAG_ENTRIES_MAX = 256;

    /** How often a follower that is sent entries is also told which are committed. */
    static final Duration COMMIT_INTERVAL = Duration.ofMillis(50);

    private AppendPacing() {}

    /**
     * How much longer a follower's next entries wait, in whole milliseconds.
     *
     * @param matchIndex the last entry that the follower has acknowledged
     */
    static long delayMillis(long commitIndex, long matchIndex, long sinceLastSendMillis) {
        long lag = commitIndex - matchIndex;
        return lag <= 0 || lag > LAG_ENTRIES_MAX
                ? 0
                : Math.max(0, INTERVAL.toMillis() - sinceLastSendMillis);
    }
}
