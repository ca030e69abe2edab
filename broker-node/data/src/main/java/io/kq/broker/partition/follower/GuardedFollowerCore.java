package io.kq.broker.partition.follower;

import io.kq.broker.partition.core.follower.FollowerCore;
import io.kq.broker.partition.core.follower.FollowerInput;
import io.kq.broker.partition.core.follower.FollowerState;
import io.kq.log.LogBreaker;
import java.util.List;

/**
 * Wraps {@link FollowerCore} so that an exception takes the replica out of service. After that it
 * ignores every input but the one that stops following, so nothing more is acknowledged or
 * truncated.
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
