package io.kq.broker.replication;

import io.kq.metadata.image.MetadataImage;
import io.kq.metadata.placement.MoveRules;
import io.kq.metadata.record.PartitionMove;
import io.kq.protocol.TopicIdPartition;
import io.kq.runtime.Clock;
import io.kq.runtime.EventLoop;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * A node's two replication rates, and the out-of-sync replicas to which each applies. Any thread.
 */
public final class CatchUpThrottle {

    /** {@code replication.catchup.rate}. */
    private final CatchUpPace coldReads;

    /** {@code balancer.rate}. */
    private final CatchUpPace moves;

    /** The replicas that the balancer is adding. */
    private volatile Map<TopicIdPartition, List<Integer>> adding = Map.of();

    /** Unlimited until {@link #configure}. */
    public CatchUpThrottle(EventLoop timers, Clock clock) {
        this.coldReads = new CatchUpPace(timers, clock);
        this.moves = new CatchUpPace(timers, clock);
    }

    /** Takes both rates in bytes per second; 0: unlimited. */
    public void configure(long catchUpRate, long balancerRate) {
        coldReads.change(catchUpRate);
        moves.change(balancerRate);
    }

    public void onImage(MetadataImage image) {
        Map<TopicIdPartition, List<Integer>> replicas = new HashMap<>();
        for (PartitionMove move : MoveRules.inProgress(image)) {
            replicas.put(
                    move.partition(), image.partition(move.partition()).orElseThrow().adding());
        }
        adding = replicas;
    }

    /**
     * The rates that limit a read by a replica that lacks committed records.
     *
     * @param hot the records are recent, so the replica is not far behind
     */
    List<CatchUpPace> limits(TopicIdPartition partition, int replica, boolean hot) {
        boolean farBehind = !hot && coldReads.isLimited();
        if (moves.isLimited() && adding.getOrDefault(partition, List.of()).contains(replica)) {
            return farBehind ? List.of(moves, coldReads) : List.of(moves);
        }
        return farBehind ? List.of(coldReads) : List.of();
    }
}
