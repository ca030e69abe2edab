package io.kq.broker.partition.follower;

import io.kq.broker.partition.core.follower.FollowerCore;
import io.kq.broker.partition.core.follower.FollowerInput;
import io.kq.broker.partition.core.follower.FollowerState;
import io.kq.log.LogBreaker;
import java.util.List;

/**
 * A follower's state machine that stands still once the replica is out of service, and takes it out
 * of service if a step fails. Nothing more is acknowledged or truncated then.
 */
record GuardedFollowerCore(FollowerCore core) {

    FollowerCore.Step step(
            LogBreaker breaker, FollowerState state, FollowerInput input, long nowNanos) {
        boolean unsubscribes =
                input instanceof FollowerInput.LeaderChanged changed && !changed.leader().exists();
        if (unsubscribes || !breaker.isTripped()) {
            try {
                return core.step(state, input, nowNanos);
            } catch (RuntimeException bug) {
                breaker.trip(bug);
            }
        }
        return new FollowerCore.Step(state, List.of());
    }
}
