package io.kq.metadata.decision;

import io.kq.metadata.decision.MetadataOperation.CreateTopic;
import io.kq.metadata.image.MetadataImage;
import io.kq.metadata.record.Capability;
import io.kq.protocol.MessageLimits;
import io.kq.protocol.config.TopicConfig;
import io.kq.protocol.schema.RegistryRecord;
import java.util.Map;

/** Creates the schema registry's internal topic. Pure. */
final class SchemaTopic {

    /**
     * The topic's configs. Segments are small, so that compaction soon removes permanently deleted
     * schemas. Unclean elections are off whatever the cluster's default, because they could lose
     * schemas.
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

    /**
     * Returns the request with the registry's partition count and configs. The caller may choose
     * only the replicas.
     */
    static CreateTopic completed(CreateTopic request, MetadataImage image) {
        Capability.SCHEMA_REGISTRY.require(
                image.cluster().metadataVersion(), "The schema registry");
        if (request.partitionCount() > 1
                || request.assignments().size() > 1
                || !request.configs().isEmpty()) {
            throw InternalTopics.reserved(
                    RegistryRecord.TOPIC, "it has one partition and its own configs");
        }
        return InternalTopics.shaped(request, 1, CONFIGS);
    }
}
