package io.kq.broker.partition;

import io.kq.broker.partition.core.leader.LeaderCore;
import io.kq.broker.partition.core.leader.LeaderEffect.AbandonWaiting;
import io.kq.broker.partition.core.leader.LeaderInput;
import io.kq.broker.partition.core.leader.LeaderState;
import io.kq.log.LogBreaker;
import java.util.List;

/**
 * A leader's state machine that stands still once the replica is out of service, and takes it out
 * of service if a step fails. Nothing more is committed or proposed then; the registry resigns the
 * leader at its next tick.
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
