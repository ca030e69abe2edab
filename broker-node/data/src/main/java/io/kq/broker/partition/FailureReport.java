package io.kq.broker.partition;

import io.kq.broker.partition.core.follower.FollowedLeader;
import io.kq.broker.partition.follower.FailedReplica;
import io.kq.broker.partition.follower.LeaderLinks;
import io.kq.protocol.TopicIdPartition;
import io.kq.protocol.TopicPartition;
import io.kq.runtime.EventLoop;
import org.jspecify.annotations.Nullable;

/**
 * A replica's report to its leader that its log cannot be had (rule 38). On the registry's loop.
 */
final class FailureReport {

    private final TopicPartition name;
    private final LeaderLinks leaders;
    private final EventLoop timers;

    /** Null while nothing is reported. */
    private @Nullable FailedReplica telling;

    FailureReport(TopicPartition name, LeaderLinks leaders, EventLoop timers) {
        this.name = name;
        this.leaders = leaders;
        this.timers = timers;
    }

    /** Tells a leader that counts on the replica that it should not. */
    void send(FollowedLeader whom, TopicIdPartition id) {
        if (telling == null) {
            telling = new FailedReplica(name, id, leaders, timers);
        }
        telling.report(whom);
    }

    /** Nobody counts on the replica, or it has its log again. */
    void end() {
        FailedReplica ending = telling;
        if (ending != null) {
            telling = null;
            ending.close();
        }
    }
}
