package io.kq.broker.partition;

import io.kq.broker.partition.core.follower.FollowedLeader;
import io.kq.broker.partition.follower.FailedReplica;
import io.kq.broker.partition.follower.LeaderLinks;
import io.kq.protocol.TopicIdPartition;
import io.kq.protocol.TopicPartition;
import io.kq.runtime.EventLoop;
import org.jspecify.annotations.Nullable;

/**
 * Reports to the leader that a replica's log is unusable, so that the leader removes it from the
 * ISR (rule 38). Runs on the registry's event loop.
 */
final class FailureReport {

    private final TopicPartition name;
    private final LeaderLinks leaders;
    private final EventLoop timers;

    /** Null while nothing is reported. */
    private @Nullable FailedReplica reporter;

    FailureReport(TopicPartition name, LeaderLinks leaders, EventLoop timers) {
        this.name = name;
        this.leaders = leaders;
        this.timers = timers;
    }

    /** Reports the failure to this leader. */
    void send(FollowedLeader leader, TopicIdPartition id) {
        if (reporter == null) {
            reporter = new FailedReplica(name, id, leaders, timers);
        }
        reporter.report(leader);
    }

    /** Stops reporting, because the replica is no longer needed or its log is open again. */
    void end() {
        FailedReplica current = reporter;
        if (current != null) {
            reporter = null;
            current.close();
        }
    }
}
