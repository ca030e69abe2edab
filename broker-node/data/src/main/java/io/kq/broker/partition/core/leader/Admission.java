package io.kq.broker.partition.core.leader;

/** Whether a leader accepts a write ({@link #TAKEN}), or why it rejects it. */
public enum Admission {
    TAKEN,
    /** The leader has resigned. */
    NOT_LEADING,
    /** The committed ISR is smaller than {@code min.insync.replicas}. */
    NOT_ENOUGH_REPLICAS,
    /**
     * No controller has responded for a session timeout. Another replica may lead by now, so a
     * write that only this leader stores could be lost.
     */
    CONTROLLER_LOST;

    /**
     * Decides on a write that requires the minimum ISR.
     *
     * @param waitsForAll whether it has acks=all. Such a write is safe without a controller,
     *     because a leader that was replaced cannot get it acknowledged by the whole ISR
     */
    public static Admission of(LeaderState state, boolean waitsForAll) {
        return of(state, waitsForAll, true);
    }

    /**
     * The same for a write that may be exempt from the minimum ISR.
     *
     * @param needsMinIsr if false, the write is accepted below the minimum. The high watermark does
     *     not move then (rule 14), so it stays uncommitted until enough replicas have it.
     */
    public static Admission of(LeaderState state, boolean waitsForAll, boolean needsMinIsr) {
        if (state.resigned()) {
            return NOT_LEADING;
        }
        if (needsMinIsr && !state.isr().isEnough()) {
            return NOT_ENOUGH_REPLICAS;
        }
        return state.controllerLost() && !waitsForAll ? CONTROLLER_LOST : TAKEN;
    }
}
