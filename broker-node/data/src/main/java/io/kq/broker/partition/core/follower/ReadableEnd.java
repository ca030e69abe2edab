package io.kq.broker.partition.core.follower;

import io.kq.broker.partition.core.follower.FollowerState.Phase;

/** Limits what consumers may read from a follower (rule 42, R19). */
@FunctionalInterface
public interface ReadableEnd {

    /** Consumers may read nothing. */
    long NONE = -1;

    /** The exclusive end of the records that may be served, or {@link #NONE}. */
    long of(FollowerState state);

    /**
     * The high watermark, unless the log is being truncated or is known to differ from the
     * leader's. One that was learned before an unclean election says nothing about the present log.
     */
    ReadableEnd KNOWN_COMMITTED =
            state -> {
                boolean intact = state.phase() != Phase.CUTTING && state.phase() != Phase.HALTED;
                boolean current = state.leader().history().includes(state.watermark().epoch());
                return intact && current ? state.highWatermark() : NONE;
            };
}
