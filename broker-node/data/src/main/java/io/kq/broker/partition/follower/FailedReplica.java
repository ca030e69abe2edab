package io.kq.broker.partition.follower;

import io.kq.broker.partition.core.follower.FollowedLeader;
import io.kq.broker.partition.core.follower.FollowerEffect.Acknowledge;
import io.kq.broker.partition.core.follower.FollowerEffect.Subscribe;
import io.kq.broker.partition.core.follower.FollowerEffect.Unsubscribe;
import io.kq.protocol.TopicIdPartition;
import io.kq.protocol.TopicPartition;
import io.kq.protocol.record.BatchBytes;
import io.kq.runtime.EventLoop;
import java.time.Duration;
import java.util.List;

/**
 * Acts for a replica whose log is unusable, only to tell the leader to remove it from the ISR (rule
 * 17). The leader ignores acknowledgements without a subscription, so it subscribes as if its log
 * were empty, reports a failed disk at the first push, and appends nothing. Thread-safe.
 */
public final class FailedReplica implements Follower {

    private static final Duration RETRY_PAUSE = Duration.ofMillis(500);

    private final TopicPartition partition;
    private final TopicIdPartition id;
    private final LeaderLinks leaders;
    private final EventLoop timers;

    /** Guarded by this. */
    private FollowedLeader leader = FollowedLeader.UNKNOWN;

    /** Guarded by this. */
    private long generation;

    public FailedReplica(
            TopicPartition partition, TopicIdPartition id, LeaderLinks leaders, EventLoop timers) {
        this.partition = partition;
        this.id = id;
        this.leaders = leaders;
        this.timers = timers;
    }

    @Override
    public TopicPartition partition() {
        return partition;
    }

    @Override
    public TopicIdPartition id() {
        return id;
    }

    /** Starts to report the failure to this leader, unless it is the current one. */
    public void report(FollowedLeader newLeader) {
        Subscribe subscribe;
        synchronized (this) {
            if (newLeader.equals(leader)) {
                return;
            }
            leader = newLeader;
            if (!newLeader.exists()) {
                return;
            }
            subscribe = nextSubscription();
        }
        leaders.subscribe(this, subscribe);
    }

    /** Stops reporting. */
    public void close() {
        Unsubscribe unsubscribe;
        synchronized (this) {
            unsubscribe = new Unsubscribe(leader.nodeId(), generation);
            leader = FollowedLeader.UNKNOWN;
        }
        leaders.unsubscribe(this, unsubscribe);
    }

    private Subscribe nextSubscription() {
        generation++;
        return new Subscribe(leader.nodeId(), generation, leader.leaderEpoch(), 0, -1);
    }

    @Override
    public void pushed(
            long messageGeneration,
            int leaderEpoch,
            long highWatermark,
            long logStartOffset,
            List<BatchBytes> batches) {
        Acknowledge failed;
        synchronized (this) {
            if (messageGeneration != generation || !leader.exists()) {
                return;
            }
            failed = new Acknowledge(leader.nodeId(), generation, leaderEpoch, 0, 0, true);
        }
        leaders.acknowledge(this, failed);
        leaders.unsubscribe(this, new Unsubscribe(failed.leader(), failed.generation()));
    }

    @Override
    public void diverged(long messageGeneration, int leaderEpoch, int epoch, long endOffset) {
        lost(messageGeneration);
    }

    @Override
    public void lost(long messageGeneration) {
        timers.schedule(RETRY_PAUSE, () -> resubscribe(messageGeneration));
    }

    private void resubscribe(long messageGeneration) {
        Subscribe subscribe;
        synchronized (this) {
            if (messageGeneration != generation || !leader.exists()) {
                return;
            }
            subscribe = nextSubscription();
        }
        leaders.subscribe(this, subscribe);
    }
}
