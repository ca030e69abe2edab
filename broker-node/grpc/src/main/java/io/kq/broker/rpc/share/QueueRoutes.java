package io.kq.broker.rpc.share;

import io.kq.broker.request.log.LogOperations;
import io.kq.metadata.image.MetadataImage;
import io.kq.metadata.image.PartitionImage;
import io.kq.metadata.image.TopicImage;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.TopicIdPartition;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * The partitions of a member's topics, by leader. Pure.
 *
 * @param problem why some are left out
 */
record QueueRoutes(
        Map<Integer, List<TopicIdPartition>> byLeader, Optional<RejectedException> problem) {

    /**
     * Routes by the newest metadata.
     *
     * @throws RejectedException TOPIC_NOT_FOUND if none of the topics exists; INVALID_ARGUMENT if
     *     they have too many partitions
     */
    static QueueRoutes of(ShareServices node, Set<String> topics) {
        MetadataImage image = node.image();
        Map<Integer, List<TopicIdPartition>> byLeader = new TreeMap<>();
        Optional<RejectedException> problem = Optional.empty();
        int count = 0;
        for (String name : topics) {
            TopicImage topic = image.topic(name).orElse(null);
            if (topic == null) {
                problem = Optional.of(noTopic(name));
                continue;
            }
            count += topic.partitions().size();
            LogOperations.requireFewPartitions(count);
            for (int index = 0; index < topic.partitions().size(); index++) {
                PartitionImage partition = topic.partitions().get(index);
                if (isReachable(node, partition)) {
                    byLeader.computeIfAbsent(partition.leader(), id -> new ArrayList<>())
                            .add(new TopicIdPartition(topic.id(), index));
                } else if (problem.isEmpty()) {
                    problem = Optional.of(notServed(name, index, partition));
                }
            }
        }
        if (count == 0) {
            throw problem.orElseThrow();
        }
        return new QueueRoutes(byLeader, problem);
    }

    static boolean isReachable(ShareServices node, PartitionImage partition) {
        return partition.hasLeader() && (node.forwards() || partition.leader() == node.nodeId());
    }

    static RejectedException noTopic(String name) {
        return new RejectedException(
                        ErrorCode.TOPIC_NOT_FOUND, "Topic '" + name + "' does not exist.")
                .with("name", name);
    }

    static RejectedException notServed(String topic, int index, PartitionImage partition) {
        String name = topic + "-" + index;
        if (!partition.hasLeader()) {
            return new RejectedException(
                    ErrorCode.NO_LEADER, "Partition " + name + " has no leader.");
        }
        return new RejectedException(
                        ErrorCode.NOT_LEADER, "Node " + partition.leader() + " leads " + name + ".")
                .with("leader_id", Integer.toString(partition.leader()));
    }
}
