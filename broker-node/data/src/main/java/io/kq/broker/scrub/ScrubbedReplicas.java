package io.kq.broker.scrub;

import io.kq.log.PartitionLog;
import io.kq.metadata.image.MetadataImage;
import io.kq.metadata.image.PartitionImage;
import io.kq.metadata.image.TopicImage;
import io.kq.protocol.TopicIdPartition;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * The replicas of one broker, as its scrubber sees them.
 *
 * @param stored the partitions that have a log on its disks
 * @param logs a partition's log, if it is open
 */
public record ScrubbedReplicas(
        int nodeId,
        Supplier<Set<TopicIdPartition>> stored,
        Function<TopicIdPartition, Optional<PartitionLog>> logs,
        Supplier<MetadataImage> metadata) {

    /**
     * Whether the partition stays writable while this replica is deleted and fetched again. Damage
     * that no client has met is no reason for an outage, or to give up the intact rest of a copy
     * that is needed.
     */
    boolean isExpendable(TopicIdPartition id) {
        TopicImage topic = metadata.get().topic(id.topicId()).orElse(null);
        if (topic == null || id.partition() >= topic.partitions().size()) {
            return false;
        }
        PartitionImage partition = topic.partitions().get(id.partition());
        long others = partition.isr().stream().filter(member -> member != nodeId).count();
        // A single other copy may have undetected damage where this one is intact.
        return partition.hasLeader() && others >= Math.max(2, topic.minIsr(partition));
    }
}
