package io.kq.metadata.controller;

import java.util.Optional;

/**
 * Decides whether one node process, whose heartbeats reach the controller, is unreachable: other
 * nodes cannot connect to it, or it receives no metadata. The controller probes the node, and asks
 * other nodes (<i>witnesses</i>) to confirm a failure. Time is passed in; not thread-safe.
 *
 * <p>Failed probes count only while the node's heartbeats arrive steadily. A node that is paused,
 * overloaded or cut off in both directions is fenced by its session timeout instead.
 */
final class Reachability {

    /**
     * How many session timeouts a node may go without applying metadata. The limit is generous
     * because loading a large image takes seconds, and a metadata disk that stalls for as long does
     * not keep the node from serving its partitions.
     */
    private static final int STALL_SESSIONS = 5;

    /**
     * How many session timeouts a check may stay without a result. After that, the controller
     * assumes that no witness is available, and treats the node as reachable.
     */
    static final int DOUBT_SESSIONS = 2;

    /**
     * How many session timeouts the controller may reject the node's ISR changes while its check is
     * delayed. The time is limited because writes may be waiting for those changes.
     */
    static final int DEFERRAL_SESSIONS_MAX = 10;

    private final long sessionNanos;
    private final long createdNanos;

    private Optional<Unreachable> verdict = Optional.empty();
    private boolean everHeartbeated;
    private long heartbeatNanos;
    private boolean everReached;

    /** When the node last responded to a probe, or else when this check began. */
    private long respondedNanos;

    /** When the node last responded to a probe, or its heartbeats resumed. */
    private long reachedNanos;

    /** Whether a witness has failed to reach the node since {@link #reachedNanos}. */
    private boolean witnessFailed;

    private long appliedIndex = -1;
    private long committedIndex = -1;

    /** When the node last applied metadata or was caught up, or its heartbeats resumed. */
    private long progressNanos;

    /**
     * When the node was last {@linkplain #isSuspect suspect}. {@link #suspectIndex} is the
     * committed index at that time.
     */
    private long suspectNanos;

    private long suspectIndex;

    /**
     * When the node was last suspect while the fault seemed to be the controller's or the whole
     * cluster's. Nodes recover from a common fault one by one, so the timeout for fencing this node
     * restarts at that time.
     */
    private long commonFaultNanos;

    private boolean commonFault;
    private long commonFaultChangedNanos;

    Reachability(long sessionNanos, long nowNanos) {
        this.sessionNanos = sessionNanos;
        this.createdNanos = nowNanos;
        this.heartbeatNanos = nowNanos;
        this.reachedNanos = nowNanos;
        this.respondedNanos = nowNanos;
        this.progressNanos = nowNanos;
        this.commonFaultNanos = nowNanos;
        this.commonFaultChangedNanos = nowNanos;
    }

    /**
     * Returns why the node is unreachable, or empty if it counts as reachable. A verdict lasts from
     * the decision to fence the node until it has been healthy for a whole session timeout.
     */
    Optional<Unreachable> verdict() {
        return verdict;
    }

    void onHeartbeat(long applied, long committed, boolean fenced, long nowNanos) {
        if (!hasRecentHeartbeat(nowNanos)) {
            reachedNanos = nowNanos;
            witnessFailed = false;
            progressNanos = nowNanos;
            suspectNanos = nowNanos;
        }
        // A starting node stays fenced anyway until it has caught up, so its lag is not a symptom.
        boolean starting = fenced && verdict.isEmpty();
        if (applied > appliedIndex || applied >= committed || starting) {
            progressNanos = nowNanos;
        }
        everHeartbeated = true;
        heartbeatNanos = nowNanos;
        appliedIndex = Math.max(appliedIndex, applied);
        committedIndex = committed;
    }

    /** Records that the node responded to the controller or to a witness. */
    void onReached(long nowNanos) {
        everReached = true;
        respondedNanos = nowNanos;
        reachedNanos = nowNanos;
        witnessFailed = false;
    }

    /** Records that the node did not respond to a witness that was asked at {@code askedNanos}. */
    void onWitnessFailed(long askedNanos) {
        witnessFailed |= askedNanos - reachedNanos >= 0;
    }

    boolean wasReached() {
        return everReached;
    }

    /** Whether a heartbeat has arrived within the last half of a session timeout. */
    boolean hasRecentHeartbeat(long nowNanos) {
        return everHeartbeated && nowNanos - heartbeatNanos <= sessionNanos / 2;
    }

    boolean isSilentForASession(long nowNanos) {
        return nowNanos - heartbeatNanos >= sessionNanos;
    }

    /** Whether the node has not responded to a probe for half a session timeout. */
    boolean isProbeOverdue(long nowNanos) {
        return nowNanos - reachedNanos > sessionNanos / 2;
    }

    /** Whether the node sends heartbeats, but does not respond to probes or apply metadata. */
    boolean isSuspect(long nowNanos) {
        return hasRecentHeartbeat(nowNanos)
                && (isProbeOverdue(nowNanos) || heartbeatNanos - progressNanos > sessionNanos / 2);
    }

    /**
     * Whether it is still unknown if the node's port can be reached. This turns false after {@link
     * #DOUBT_SESSIONS} session timeouts even without a result.
     */
    boolean isReachabilityUnknown(long nowNanos) {
        long limitNanos = DOUBT_SESSIONS * sessionNanos;
        if (!commonFault && isProbeOverdue(nowNanos) && nowNanos - commonFaultNanos < limitNanos) {
            return true;
        }
        return everReached
                ? isProbeOverdue(nowNanos) && nowNanos - reachedNanos < limitNanos
                : nowNanos - createdNanos < limitNanos;
    }

    /**
     * Whether the node's port does not respond, and the node is likely to be found unreachable. A
     * gap in its heartbeats or a short fault of the whole cluster only delays that verdict.
     */
    boolean mayBeFencedSoon(long nowNanos) {
        long unresponsiveNanos = nowNanos - respondedNanos;
        if (everReached && unresponsiveNanos <= sessionNanos / 2) {
            return false;
        }
        long checkedNanos = Math.min(nowNanos - reachedNanos, nowNanos - commonFaultChangedNanos);
        boolean pending =
                !hasRecentHeartbeat(nowNanos) || checkedNanos < DOUBT_SESSIONS * sessionNanos;
        return (pending && unresponsiveNanos < DEFERRAL_SESSIONS_MAX * sessionNanos)
                || needsFencing(nowNanos);
    }

    /**
     * Whether the node has a verdict and still shows the symptoms. The verdict alone is no reason
     * to fence it: a verdict outlasts the symptoms only so that a fenced node is not unfenced too
     * early.
     */
    boolean needsFencing(long nowNanos) {
        return verdict.isPresent() && isSuspect(nowNanos) && cause(nowNanos).isPresent();
    }

    /**
     * Updates the verdict.
     *
     * @param mayFence false while the fault is more likely the controller's or the whole cluster's
     */
    void judge(boolean mayFence, long nowNanos) {
        if (commonFault == mayFence) {
            commonFaultChangedNanos = nowNanos;
        }
        commonFault = !mayFence;
        if (!hasRecentHeartbeat(nowNanos)) {
            return;
        }
        if (isSuspect(nowNanos)) {
            suspectNanos = nowNanos;
            suspectIndex = committedIndex;
            if (commonFault) {
                commonFaultNanos = nowNanos;
            } else if (verdict.isEmpty()) {
                verdict = cause(nowNanos);
            }
        } else if (nowNanos - suspectNanos >= sessionNanos && appliedIndex >= suspectIndex) {
            verdict = Optional.empty();
        }
    }

    private Optional<Unreachable> cause(long nowNanos) {
        long sinceCommonFaultNanos = nowNanos - commonFaultNanos;
        if (witnessFailed
                && Math.min(nowNanos - reachedNanos, sinceCommonFaultNanos) >= sessionNanos) {
            return Optional.of(Unreachable.NODE_PORT);
        }
        return Math.min(heartbeatNanos - progressNanos, sinceCommonFaultNanos)
                        >= STALL_SESSIONS * sessionNanos
                ? Optional.of(Unreachable.METADATA)
                : Optional.empty();
    }
}
