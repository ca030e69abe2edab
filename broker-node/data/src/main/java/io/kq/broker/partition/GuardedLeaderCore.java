package io.kq.broker.partition;

import io.kq.broker.partition.core.leader.LeaderCore;
import io.kq.broker.partition.core.leader.LeaderEffect.AbandonWaiting;
import io.kq.broker.partition.core.leader.LeaderInput;
import io.kq.broker.partition.core.leader.LeaderState;
import io.kq.log.LogBreaker;
import java.util.List;

/**
 * Wraps {@link LeaderCore} so that an exception takes the replica out of service. After that it
 * ignores every input but the resignation, so nothing more is committed or proposed. The registry
 * resigns the leader at its next tick.
 */
record GuardedLeaderCore(LeaderCore core, LogBreaker breaker) {

    LeaderCore.Step step(LeaderState state, LeaderInput input, long nowNanos) {
        boolean resigns = input instanceof LeaderInput.Resigned;
        if (resigns || !breaker.isTripped()) {
            try {
                return core.step(state, input, nowNanos);
            } catch (RuntimeException bug) {
                breaker.trip(bug);
            }
        }
        return new LeaderCore.Step(state, resigns ? List.of(new AbandonWaiting()) : List.of());
    }

    boolean isReadable(LeaderState state) {
        return core.isReadable(state);
    }
}
