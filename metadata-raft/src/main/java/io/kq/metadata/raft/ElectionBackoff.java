package io.kq.metadata.raft;

import java.time.Duration;
import java.util.HashMap;
import java.util.Map;

/**
 * Decides by what factor one voter extends the longest election timeout of one Raft group. Time is
 * passed in; not thread-safe.
 *
 * <p>The factor doubles with each timeout that passes without a leader, but only while a majority
 * of the voters is evidently running. Longer timeouts do not help against absent voters, and would
 * delay the election when they return.
 */
final class ElectionBackoff {

    static final int FACTOR_MAX = 16;

    /**
     * The limit on the factor while this voter's vote requests go unanswered and no other voter
     * sends any. It is above 1 because a slow voter restarts its election timer with each pre-vote
     * that it grants. That voter can only become a candidate, and so show that it is running, if
     * pre-vote requests arrive less often.
     */
    static final int FACTOR_UNHEARD = 2;

    /**
     * How long a leader must be in contact before the factor is reset, in election timeouts at
     * factor 1.
     */
    private static final int STABLE_TIMEOUTS = 3;

    /**
     * How long a sign that other voters are running stays valid, in election timeouts at the
     * current factor.
     */
    private static final int EVIDENCE_TIMEOUTS = 3;

    /** What the voter is doing. */
    enum State {
        /** It leads or follows, and heartbeats arrive within the shortest election timeout. */
        IN_CONTACT,
        /** It leads or follows, but heartbeats are late. */
        LATE,
        /** It waits for votes. */
        CANDIDATE,
        /** It knows no leader, or leads and has not committed an entry yet. */
        WAITING
    }

    private final long timeoutNanos;

    /** When each other voter last asked for a vote. */
    private final Map<String, Long> voteRequests = new HashMap<>();

    private int factor = 1;

    /** True from the loss of a leader until the next one is stable. */
    private boolean electing;

    private long roundStartNanos;
    private long lastTroubleNanos;
    private long term;
    private boolean termAdvanced;
    private long termAdvancedNanos;

    /**
     * @param timeoutMax the longest election timeout at factor 1
     */
    ElectionBackoff(Duration timeoutMax) {
        this.timeoutNanos = timeoutMax.toNanos();
    }

    int factor() {
        return factor;
    }

    /**
     * Whether no election is in progress or recent. The caller then need not check whether
     * heartbeats are late.
     */
    boolean isSettled() {
        return !electing;
    }

    void onVoteRequest(String voter, long nowNanos) {
        voteRequests.put(voter, nowNanos);
    }

    /**
     * Updates the factor from the voter's current state. Called at least once per election timeout
     * at factor 1.
     */
    void observe(State state, long currentTerm, int voterCount, long nowNanos) {
        if (electing && currentTerm > term) {
            // With pre-vote, a term only advances after a majority has answered.
            termAdvanced = true;
            termAdvancedNanos = nowNanos;
        }
        term = currentTerm;
        if (state == State.IN_CONTACT) {
            if (electing && nowNanos - lastTroubleNanos >= STABLE_TIMEOUTS * timeoutNanos) {
                reset();
            }
            return;
        }
        lastTroubleNanos = nowNanos;
        if (state == State.LATE) {
            return;
        }
        if (!electing) {
            electing = true;
            roundStartNanos = nowNanos;
        } else if (nowNanos - roundStartNanos >= factor * timeoutNanos) {
            factor = Math.min(2 * factor, limit(state, voterCount, nowNanos));
            roundStartNanos = nowNanos;
        }
    }

    private int limit(State state, int voterCount, long nowNanos) {
        long sinceNanos = nowNanos - EVIDENCE_TIMEOUTS * timeoutNanos * factor;
        long running =
                1 + voteRequests.values().stream().filter(at -> at - sinceNanos >= 0).count();
        if (running > voterCount / 2 || (termAdvanced && termAdvancedNanos - sinceNanos >= 0)) {
            return FACTOR_MAX;
        }
        return state == State.CANDIDATE ? FACTOR_UNHEARD : 1;
    }

    private void reset() {
        factor = 1;
        electing = false;
        termAdvanced = false;
        voteRequests.clear();
    }
}
