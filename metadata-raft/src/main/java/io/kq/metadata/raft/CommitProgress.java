package io.kq.metadata.raft;

import java.time.Duration;

/**
 * Decides what the leader of one Raft group does about entries that stay uncommitted. Time is
 * passed in; not thread-safe.
 *
 * <p>Ratis does not recover a lost acknowledgement: it resends nothing, and heartbeat responses
 * have no match index. The acknowledgement of a later entry would cover it, but kq has only one
 * batch in flight, so no later entry follows. Resending would be unsafe, because a follower
 * acknowledges a duplicate before its sync. The leader therefore appends an empty entry, and steps
 * down if that does not help either.
 */
final class CommitProgress {

    static final Duration EMPTY_ENTRY_INTERVAL = Duration.ofMillis(500);
    static final Duration STEP_DOWN_MIN = Duration.ofSeconds(10);

    enum Action {
        NONE,
        APPEND_EMPTY_ENTRY,
        STEP_DOWN
    }

    /**
     * The group as its leader sees it.
     *
     * @param electionTimeout the maximum election timeout, including any backoff
     */
    record Observation(long term, long lastIndex, long commitIndex, Duration electionTimeout) {}

    private long term = -1;
    private long commitIndex;
    private boolean waiting;
    private long waitingSinceNanos;
    private long actedNanos;

    Action observe(Observation group, long nowNanos) {
        boolean stalled = waiting && group.term() == term && group.commitIndex() == commitIndex;
        term = group.term();
        commitIndex = group.commitIndex();
        waiting = group.lastIndex() > commitIndex;
        if (!stalled) {
            waitingSinceNanos = nowNanos;
            actedNanos = nowNanos;
        }
        if (nowNanos - actedNanos < EMPTY_ENTRY_INTERVAL.toNanos()) {
            return Action.NONE;
        }
        actedNanos = nowNanos;
        // The limit grows with the election timeout: delays that slow elections also slow commits,
        // and another election would not help.
        long limitNanos = Math.max(STEP_DOWN_MIN.toNanos(), 2 * group.electionTimeout().toNanos());
        return nowNanos - waitingSinceNanos < limitNanos
                ? Action.APPEND_EMPTY_ENTRY
                : Action.STEP_DOWN;
    }
}
