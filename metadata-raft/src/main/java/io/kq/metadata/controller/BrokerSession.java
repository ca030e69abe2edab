package io.kq.metadata.controller;

/**
 * The active controller's session with one incarnation of a broker. It is soft state, used only on
 * the controller's event loop.
 */
final class BrokerSession {

    private final int brokerId;
    private final long brokerEpoch;

    /**
     * The metadata index when the session began. The broker stays fenced until it has applied it.
     */
    private final long requiredIndex;

    private long lastContactNanos;

    /** The last contact, or the end of a later pause of the controller. */
    private long timeoutStartNanos;

    private boolean wantsShutdown;

    /** Whether a fencing, unfencing or shutdown is queued or in flight. Only one runs at a time. */
    private boolean transitionPending;

    BrokerSession(int brokerId, long brokerEpoch, long requiredIndex, long nowNanos) {
        this.brokerId = brokerId;
        this.brokerEpoch = brokerEpoch;
        this.requiredIndex = requiredIndex;
        this.lastContactNanos = nowNanos;
        this.timeoutStartNanos = nowNanos;
    }

    int brokerId() {
        return brokerId;
    }

    long brokerEpoch() {
        return brokerEpoch;
    }

    void onContact(long nowNanos) {
        lastContactNanos = nowNanos;
        restartTimeout(nowNanos);
    }

    /**
     * Restarts the session timeout. Unlike {@link #onContact}, this does not count as contact from
     * the broker, so it does not cancel the fencing of a broker whose port refuses connections.
     */
    void restartTimeout(long nowNanos) {
        timeoutStartNanos = nowNanos;
    }

    void heartbeat(boolean shutdown, long nowNanos) {
        onContact(nowNanos);
        wantsShutdown |= shutdown;
    }

    boolean hadContactSince(long nanos) {
        return lastContactNanos - nanos > 0;
    }

    boolean isExpired(long nowNanos, long sessionNanos) {
        return nowNanos - timeoutStartNanos >= sessionNanos;
    }

    boolean wantsShutdown() {
        return wantsShutdown;
    }

    boolean mayBeUnfenced(long appliedIndex) {
        return !wantsShutdown && appliedIndex >= requiredIndex;
    }

    boolean isInTransition() {
        return transitionPending;
    }

    /** Marks a state transition as pending. Returns false if one already is. */
    boolean beginTransition() {
        if (transitionPending) {
            return false;
        }
        transitionPending = true;
        return true;
    }

    void endTransition() {
        transitionPending = false;
    }
}
