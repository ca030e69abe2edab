package io.kq.metadata.controller;

import java.util.Optional;

/**
 * Decides whether one process of a node that sends heartbeats can also be called. Time is passed
 * in; not thread-safe.
 *
 * <p>Evidence counts only while heartbeats arrive steadily. A node that is paused, overloaded or
 * cut off in both directions is left to its session timeout.
 */
final class Reachability {

    /**
     * How many session timeouts a node may go without applying metadata. A large image takes
     * seconds, and a disk that stalls for as long does not keep the node from serving its
     * partitions.
     */
    private static final int STALL_SESSIONS = 5;

    /**
     * After this many session timeouts, a check without a result is taken to have no witness, and
     * the node is trusted.
     */
    static final int DOUBT_SESSIONS = 2;

    /**
     * How many session timeouts ISR proposals wait for a delayed check. It is limited because
     * writes may be waiting for those proposals.
     */
    static final int DEFERRAL_SESSIONS_MAX = 10;

    private final long sessionNanos;
    private final long createdNanos;

    private Optional<Unreachable> verdict = Optional.empty();
    private boolean heard;
    private long heartbeatNanos;
    private boolean everReached;

    /** When the node last responded to a probe, or else when this check began. */
    private long respondedNanos;

    /** When the node last responded to a probe, or its heartbeats resumed. */
    private long reachedNanos;

    /** Whether a witness has failed to reach the node since {@link #reachedNanos}. */
    private boolean confirmed;

    private long appliedIndex = -1;
    private long committedIndex = -1;

    /** When the node last applied metadata or was caught up, or its heartbeats resumed. */
    private long progressNanos;

    /** When the node last showed a symptom. {@link #suspectIndex} is the committed index then. */
    private long suspectNanos;

    private long suspectIndex;

    /**
     * When a symptom was last blamed on the whole cluster. Nodes recover from a common fault one by
     * one, so the last ones need the usual time from then on.
     */
    private long excusedNanos;

    private boolean excused;
    private long excuseChangedNanos;

    Reachability(long sessionNanos, long nowNanos) {
        this.sessionNanos = sessionNanos;
        this.createdNanos = nowNanos;
        this.heartbeatNanos = nowNanos;
        this.reachedNanos = nowNanos;
        this.respondedNanos = nowNanos;
        this.progressNanos = nowNanos;
        this.excusedNanos = nowNanos;
        this.excuseChangedNanos = nowNanos;
    }

    /**
     * Why the node is unreachable. Present from the decision to fence it until it has been healthy
     * for a whole session timeout.
     */
    Optional<Unreachable> verdict() {
        return verdict;
    }

    void onHeartbeat(long applied, long committed, boolean fenced, long nowNanos) {
        if (!isHeard(nowNanos)) {
            reachedNanos = nowNanos;
            confirmed = false;
            progressNanos = nowNanos;
            suspectNanos = nowNanos;
        }
        // A node that is starting stays fenced by itself until it has caught up.
        boolean starting = fenced && verdict.isEmpty();
        if (applied > appliedIndex || applied >= committed || starting) {
            progressNanos = nowNanos;
        }
        heard = true;
        heartbeatNanos = nowNanos;
        appliedIndex = Math.max(appliedIndex, applied);
        committedIndex = committed;
    }

    /** Records that the node responded to the controller or to a witness. */
    void onReached(long nowNanos) {
        everReached = true;
        respondedNanos = nowNanos;
        reachedNanos = nowNanos;
        confirmed = false;
    }

    /** Records that the node did not respond to a witness that was asked at {@code askedNanos}. */
    void onWitnessFailed(long askedNanos) {
        confirmed |= askedNanos - reachedNanos >= 0;
    }

    boolean wasReached() {
        return everReached;
    }

    boolean isHeard(long nowNanos) {
        return heard && nowNanos - heartbeatNanos <= sessionNanos / 2;
    }

    boolean isSilentForASession(long nowNanos) {
        return nowNanos - heartbeatNanos >= sessionNanos;
    }

    boolean isOverdue(long nowNanos) {
        return nowNanos - reachedNanos > sessionNanos / 2;
    }

    /** Whether the node sends heartbeats, but does not respond to probes or apply metadata. */
    boolean isSuspect(long nowNanos) {
        return isHeard(nowNanos)
                && (isOverdue(nowNanos) || heartbeatNanos - progressNanos > sessionNanos / 2);
    }

    /**
     * Whether the check of the node's port has no result yet. It stays true only for a limited
     * time.
     */
    boolean isInDoubt(long nowNanos) {
        long limitNanos = DOUBT_SESSIONS * sessionNanos;
        if (!excused && isOverdue(nowNanos) && nowNanos - excusedNanos < limitNanos) {
            return true;
        }
        return everReached
                ? isOverdue(nowNanos) && nowNanos - reachedNanos < limitNanos
                : nowNanos - createdNanos < limitNanos;
    }

    /**
     * Whether its node port does not respond, and a verdict is still expected. A gap in its
     * heartbeats or a short fault of the whole cluster only delays that verdict.
     */
    boolean mayBeFencedSoon(long nowNanos) {
        long unresponsiveNanos = nowNanos - respondedNanos;
        if (everReached && unresponsiveNanos <= sessionNanos / 2) {
            return false;
        }
        long checkedNanos = Math.min(nowNanos - reachedNanos, nowNanos - excuseChangedNanos);
        boolean pending = !isHeard(nowNanos) || checkedNanos < DOUBT_SESSIONS * sessionNanos;
        return (pending && unresponsiveNanos < DEFERRAL_SESSIONS_MAX * sessionNanos)
                || needsFencing(nowNanos);
    }

    /** A verdict outlasts the symptoms, but only to keep a fenced node from flapping. */
    boolean needsFencing(long nowNanos) {
        return verdict.isPresent() && isSuspect(nowNanos) && cause(nowNanos).isPresent();
    }

    /**
     * Updates the verdict.
     *
     * @param mayFence false while the fault is more likely the controller's or the whole cluster's
     */
    void judge(boolean mayFence, long nowNanos) {
        if (excused == mayFence) {
            excuseChangedNanos = nowNanos;
        }
        excused = !mayFence;
        if (!isHeard(nowNanos)) {
            return;
        }
        if (isSuspect(nowNanos)) {
            suspectNanos = nowNanos;
            suspectIndex = committedIndex;
            if (excused) {
                excusedNanos = nowNanos;
            } else if (verdict.isEmpty()) {
                verdict = cause(nowNanos);
            }
        } else if (nowNanos - suspectNanos >= sessionNanos && appliedIndex >= suspectIndex) {
            verdict = Optional.empty();
        }
    }

    private Optional<Unreachable> cause(long nowNanos) {
        long unexcused = nowNanos - excusedNanos;
        if (confirmed && Math.min(nowNanos - reachedNanos, unexcused) >= sessionNanos) {
            return Optional.of(Unreachable.NODE_PORT);
        }
        return Math.min(heartbeatNanos - progressNanos, unexcused) >= STALL_SESSIONS * sessionNanos
                ? Optional.of(Unreachable.METADATA)
                : Optional.empty();
    }
}
