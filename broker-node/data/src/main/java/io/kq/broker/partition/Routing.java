package io.kq.broker.partition;

import io.kq.metadata.MetadataSource;
import io.kq.metadata.image.BrokerImage;
import io.kq.metadata.image.MetadataImage;
import io.kq.metadata.image.PartitionImage;
import io.kq.metadata.image.TopicImage;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.Suggestion;
import io.kq.protocol.TopicIdPartition;
import io.kq.protocol.TopicName;
import io.kq.protocol.TopicPartition;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Finds a partition's leader in the newest metadata image. The result is this node's {@link
 * PartitionLeader}, or the address of the node to which the request must go. Any thread; never
 * blocks.
 */
final class Routing {

    private final MetadataSource metadata;
    private final int nodeId;
    private final Map<TopicIdPartition, HostedPartition> hosted;

    Routing(MetadataSource metadata, int nodeId, Map<TopicIdPartition, HostedPartition> hosted) {
        this.metadata = metadata;
        this.nodeId = nodeId;
        this.hosted = hosted;
    }

    PartitionRoute route(String topicName, int index, @Nullable UUID topicId) {
        MetadataImage image = metadata.image();
        return route(image, topicOf(image, topicName, index, topicId), index);
    }

    /** Returns the topic, or throws unless it exists with this id and this partition. */
    static TopicImage topicOf(
            MetadataImage image, String topicName, int index, @Nullable UUID topicId) {
        TopicImage topic = image.topics().get(topicName);
        if (topic == null) {
            throw topicNotFound(image, topicName);
        }
        if (topicId != null && !topicId.equals(topic.id())) {
            throw new RejectedException(
                    ErrorCode.TOPIC_NOT_FOUND,
                    "topic " + topicName + " was deleted and recreated with a different id",
                    true,
                    Map.of("name", topicName));
        }
        if (index < 0 || index >= topic.partitions().size()) {
            throw new RejectedException(
                    ErrorCode.PARTITION_NOT_FOUND,
                    "topic "
                            + topicName
                            + " has partitions 0 to "
                            + (topic.partitions().size() - 1)
                            + ", not "
                            + index,
                    true,
                    Map.of("name", topicName));
        }
        return topic;
    }

    PartitionRoute route(MetadataImage image, TopicImage topic, int index) {
        PartitionImage partition = topic.partitions().get(index);
        if (partition.leader() == nodeId) {
            return localLeader(new TopicIdPartition(topic.id(), index));
        }
        if (!partition.hasLeader()) {
            throw noLeader(topic.name(), index);
        }
        return remote(image, new TopicPartition(topic.name(), index), partition, List.of());
    }

    PartitionLeader leaderOf(TopicIdPartition partition) {
        if (!hosted.containsKey(partition)) {
            throw new RejectedException(
                    ErrorCode.PARTITION_NOT_FOUND,
                    "node " + nodeId + " does not host a replica of " + partition);
        }
        return localLeader(partition);
    }

    private PartitionLeader localLeader(TopicIdPartition id) {
        HostedPartition replica = hosted.get(id);
        if (replica == null) {
            throw new RejectedException(
                    ErrorCode.NOT_READY, "node " + nodeId + " is about to open its log of " + id);
        }
        PartitionLeader leader = replica.leader();
        if (leader == null) {
            throw replica.unavailable();
        }
        return leader;
    }

    static RemoteLeader remote(
            MetadataImage image,
            TopicPartition name,
            PartitionImage partition,
            List<Integer> standIns) {
        int leader = partition.leader();
        return new RemoteLeader(
                name, leader, partition.leaderEpoch(), clientAddress(image, leader), standIns);
    }

    /** {@code host:port} of a broker's default client listener; empty if unknown. */
    static String clientAddress(MetadataImage image, int brokerId) {
        return image.broker(brokerId)
                .flatMap(broker -> broker.endpoint(BrokerImage.CLIENT_LISTENER))
                .map(e -> e.host() + ":" + e.port())
                .orElse("");
    }

    static RejectedException noLeader(String topic, int partition) {
        return new RejectedException(
                ErrorCode.NO_LEADER, topic + "-" + partition + " currently has no leader");
    }

    private static RejectedException topicNotFound(MetadataImage image, String name) {
        if (name.length() > TopicName.LENGTH_MAX) {
            return new RejectedException(
                    ErrorCode.TOPIC_NOT_FOUND,
                    "a topic name of " + name.length() + " characters is too long");
        }
        RejectedException unknown =
                new RejectedException(
                        ErrorCode.TOPIC_NOT_FOUND,
                        "there is no topic " + name,
                        true,
                        Map.of("name", name));
        return Suggestion.nearest(name, image.topics().keySet())
                .map(near -> unknown.with("suggestion", near))
                .orElse(unknown);
    }

    /**
     * The error for a request to a local replica that is not the leader: NOT_LEADER, or NO_LEADER
     * if the partition has none.
     */
    RejectedException notLeaderError(TopicImage topic, int index) {
        PartitionImage partition = topic.partitions().get(index);
        TopicPartition name = new TopicPartition(topic.name(), index);
        return partition.hasLeader()
                ? remote(metadata.image(), name, partition, List.of()).notLeader()
                : noLeader(topic.name(), index);
    }

    /** The error with which the replicas of a deleted topic end their roles. */
    static RejectedException topicGone(MetadataImage before, UUID id) {
        String name = before.topicNames().getOrDefault(id, id.toString());
        return new RejectedException(
                ErrorCode.TOPIC_NOT_FOUND,
                "topic " + name + " was deleted",
                true,
                Map.of("name", name));
    }
}
