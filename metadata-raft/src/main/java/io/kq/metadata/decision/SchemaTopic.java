package io.kq.metadata.decision;

import io.kq.metadata.decision.MetadataOperation.CreateTopic;
import io.kq.metadata.image.MetadataImage;
import io.kq.metadata.image.PartitionImage;
import io.kq.metadata.image.TopicImage;
import io.kq.metadata.placement.PartitionChange;
import io.kq.metadata.record.FeatureLevel;
import io.kq.metadata.record.MetadataRecord;
import io.kq.metadata.record.MetadataRecord.PartitionChanged;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.MessageLimits;
import io.kq.protocol.RejectedException;
import io.kq.protocol.config.TopicConfig;
import io.kq.protocol.schema.RegistryRecord;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Creates and protects the schema registry's internal topic. Pure. */
final class SchemaTopic {

    private static final int REPLICAS_MAX = 3;

    /**
     * Small segments, so that permanently deleted schemas are compacted away. A cluster's default
     * for unclean elections must not cost it its schemas.
     */
    private static final Map<String, String> CONFIGS =
            Map.of(
                    TopicConfig.CLEANUP_POLICY.key(), "compact",
                    TopicConfig.FLUSH.key(), "fsync",
                    TopicConfig.UNCLEAN_LEADER_ELECTION_ENABLE.key(), "false",
                    TopicConfig.SEGMENT_BYTES.key(), "16777216",
                    TopicConfig.MAX_MESSAGE_BYTES.key(),
                            Integer.toString(MessageLimits.ORDINARY_BATCH_BYTES_MAX));

    private SchemaTopic() {}

    static boolean isNamed(String name) {
        return name.equals(RegistryRecord.TOPIC);
    }

    /**
     * The operation with the registry's partition count and configs. Only the replicas are free.
     */
    static CreateTopic completed(CreateTopic asked, MetadataImage image) {
        FeatureLevel.require(
                FeatureLevel.METADATA_SCHEMAS,
                image.cluster().metadataVersion(),
                "The schema registry");
        if (asked.partitionCount() > 1
                || asked.assignments().size() > 1
                || !asked.configs().isEmpty()) {
            throw reserved("it has one partition and its own configs");
        }
        boolean placed = asked.assignments().isEmpty();
        int replicas =
                placed && asked.replicationFactor() == 0
                        ? Math.max(1, Math.min(REPLICAS_MAX, image.replicaHosts().size()))
                        : asked.replicationFactor();
        return new CreateTopic(
                asked.name(),
                placed ? 1 : 0,
                replicas,
                asked.assignments(),
                CONFIGS,
                asked.validateOnly(),
                asked.ifNotExists());
    }

    /**
     * The records that give a new broker a replica, if the topic was created in a smaller cluster.
     * They follow the broker's registration.
     */
    static List<MetadataRecord> grown(int newBrokerId, MetadataImage image) {
        TopicImage topic =
                image.topic(RegistryRecord.TOPIC).filter(TopicImage::internal).orElse(null);
        if (topic == null) {
            return List.of();
        }
        PartitionImage partition = topic.partitions().get(0);
        List<Integer> target = new ArrayList<>(partition.targetReplicas());
        if (target.size() >= REPLICAS_MAX || partition.replicas().contains(newBrokerId)) {
            return List.of();
        }
        target.add(newBrokerId);
        PartitionImage next =
                new PartitionChange(partition).reassign(target, topic.minIsr(partition)).build();
        return List.of(new PartitionChanged(topic.id(), 0, next.toState()));
    }

    /** Rejects a change that would lose or damage the registry. */
    static void protect(TopicImage topic, String rule) {
        if (topic.internal()) {
            throw reserved(rule);
        }
    }

    private static RejectedException reserved(String rule) {
        return new RejectedException(
                ErrorCode.INVALID_ARGUMENT,
                "Topic '" + RegistryRecord.TOPIC + "' stores the schema registry: " + rule + ".");
    }
}
