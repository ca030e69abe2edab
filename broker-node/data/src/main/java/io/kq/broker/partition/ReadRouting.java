package io.kq.broker.partition;

import io.kq.metadata.MetadataSource;
import io.kq.metadata.image.BrokerImage;
import io.kq.metadata.image.MetadataImage;
import io.kq.metadata.image.PartitionImage;
import io.kq.metadata.image.TopicImage;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.TopicIdPartition;
import io.kq.protocol.TopicPartition;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds the replica that serves a consumer: the leader, an in-sync follower (KIP-392) or, while no
 * controller responds, any reachable replica if the consumer accepts stale reads. A replica that
 * serves in the leader's place is a <em>stand-in</em>. Any thread may call it, and it never blocks.
 */
public final class ReadRouting {

    private final MetadataSource metadata;
    private final int nodeId;
    private final Routing routing;
    private final Map<TopicIdPartition, HostedPartition> hosted;
    private volatile boolean rackAware = true;
    private volatile boolean controllerLost;

    ReadRouting(
            MetadataSource metadata,
            int nodeId,
            Routing routing,
            Map<TopicIdPartition, HostedPartition> hosted) {
        this.metadata = metadata;
        this.nodeId = nodeId;
        this.routing = routing;
        this.hosted = hosted;
    }

    /** Enables redirects to followers in a consumer's rack. Call it before serving consumers. */
    public void setRackAware(boolean enabled) {
        rackAware = enabled;
    }

    void setControllerLost(boolean lost) {
        controllerLost = lost;
    }

    /**
     * Returns the local replica that serves a read, or else the remote leader.
     *
     * @param topicId the expected topic id, or null for any
     * @throws RejectedException as {@link PartitionRegistry#route}
     */
    public ReadRoute route(
            String topicName, int index, @Nullable UUID topicId, ReadOptions options) {
        MetadataImage image = metadata.image();
        TopicImage topic = Routing.topicOf(image, topicName, index, topicId);
        PartitionImage partition = topic.partitions().get(index);
        boolean leads = partition.leader() == nodeId;
        if (controllerLost && options.allowsStale()) {
            ReadReplica stale = standIn(topic, index, ReadSource.STALE);
            if (stale != null) {
                return stale;
            }
            if (!leads) {
                return Routing.remote(
                        image,
                        new TopicPartition(topicName, index),
                        partition,
                        standIns(partition));
            }
        } else if (!leads && isNear(image, options.rack())) {
            ReadReplica follower = standIn(topic, index, ReadSource.FOLLOWER);
            if (follower != null && follower.leaderEpoch() == partition.leaderEpoch()) {
                return follower;
            }
        }
        PartitionRoute route = routing.route(image, topic, index);
        return route instanceof PartitionLeader leader
                ? leader.readReplica()
                : (RemoteLeader) route;
    }

    /**
     * Routes a read at an offset. An offset after a follower's log end goes to the leader, because
     * OFFSET_OUT_OF_RANGE from the follower would make the consumer reset its position.
     *
     * @throws RejectedException also NOT_LEADER, if a consumer that follows redirects itself must
     *     go to another node
     */
    public ReadRoute route(
            String topicName, int index, @Nullable UUID topicId, ReadOptions options, long offset) {
        ReadRoute route = route(topicName, index, topicId, options);
        if (route instanceof ReadReplica replica && replica.lacks(offset)) {
            route = route(topicName, index, topicId, options.withoutRack());
        }
        if (route instanceof RemoteLeader leader && options.direct()) {
            throw leader.notLeader();
        }
        if (route instanceof ReadReplica replica && options.isRedirectable()) {
            redirect(replica, options.rack(), offset);
        }
        return route;
    }

    /**
     * The route for a Kafka consumer that any replica may serve. Some clients retry a fetch at the
     * former leader, and fail unless it serves them as a follower. An offset outside the follower's
     * log is left to the leader, because OFFSET_OUT_OF_RANGE would reset the consumer.
     *
     * @throws RejectedException as {@link PartitionRegistry#route}
     */
    public ReadRoute routeToAnyReplica(
            String topicName, int index, @Nullable UUID topicId, ReadOptions options, long offset) {
        ReadRoute route = route(topicName, index, topicId, options);
        if (!(route instanceof RemoteLeader leader)) {
            return route;
        }
        TopicImage topic = Routing.topicOf(metadata.image(), topicName, index, topicId);
        ReadReplica follower = standIn(topic, index, ReadSource.FOLLOWER);
        if (follower == null || follower.leaderEpoch() != leader.leaderEpoch()) {
            return route;
        }
        return offset < localStart(follower) || follower.lacks(offset) ? route : follower;
    }

    private static long localStart(ReadReplica replica) {
        return Math.max(replica.reads().logStartOffset(), replica.reads().localStartOffset());
    }

    /**
     * Redirects the consumer, by throwing, if it has a {@link #preferredReplica}.
     *
     * @throws RejectedException NOT_LEADER with the metadata replica_id and replica_address
     */
    public void redirect(ReadReplica replica, String rack, long offset) {
        OptionalInt preferred =
                preferredReplica(replica, rack, BrokerImage.CLIENT_LISTENER, offset);
        if (preferred.isPresent()) {
            int id = preferred.getAsInt();
            throw new RejectedException(
                            ErrorCode.NOT_LEADER,
                            "node " + id + " serves " + replica.partition() + " in rack " + rack)
                    .with("replica_id", Integer.toString(id))
                    .with("replica_address", Routing.clientAddress(metadata.image(), id));
        }
    }

    /**
     * The follower that a leader sends a consumer to. Empty for an offset that is deleted or not
     * committed, which the follower would send back.
     */
    public OptionalInt preferredReplica(
            ReadReplica replica, String rack, String listener, long offset) {
        if (rack.isEmpty()
                || !rackAware
                || controllerLost
                || replica.source() != ReadSource.LEADER
                || offset < localStart(replica)
                || offset > replica.reads().highWatermark()) {
            return OptionalInt.empty();
        }
        MetadataImage image = metadata.image();
        int index = replica.partition().partition();
        TopicImage topic = image.topics().get(replica.partition().topic());
        HostedPartition here =
                topic == null ? null : hosted.get(new TopicIdPartition(topic.id(), index));
        PartitionLeader leader = here == null ? null : here.leader();
        if (topic == null || leader == null || leader.readReplica() != replica) {
            return OptionalInt.empty();
        }
        return ReplicaSelector.select(
                image, topic.partitions().get(index), index, rack, listener, leader::isFollowedBy);
    }

    private boolean isNear(MetadataImage image, String rack) {
        return !rack.isEmpty() && rackAware && ReplicaSelector.isInRack(image, nodeId, rack);
    }

    private @Nullable ReadReplica standIn(TopicImage topic, int index, ReadSource source) {
        HostedPartition here = hosted.get(new TopicIdPartition(topic.id(), index));
        return here == null ? null : here.standIn().open(source);
    }

    /** The other followers. ISR members come first, because they have the most records. */
    private List<Integer> standIns(PartitionImage partition) {
        return Stream.concat(partition.isr().stream(), partition.replicas().stream())
                .filter(id -> id != nodeId && id != partition.leader())
                .distinct()
                .toList();
    }
}
