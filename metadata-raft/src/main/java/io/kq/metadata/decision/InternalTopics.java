package io.kq.metadata.decision;

import io.kq.metadata.decision.MetadataOperation.CreateTopic;
import io.kq.metadata.image.MetadataImage;
import io.kq.metadata.image.PartitionImage;
import io.kq.metadata.image.TopicImage;
import io.kq.metadata.placement.PartitionChange;
import io.kq.metadata.record.Capability;
import io.kq.metadata.record.MetadataRecord;
import io.kq.metadata.record.MetadataRecord.PartitionChanged;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.MessageLimits;
import io.kq.protocol.OffsetsTopic;
import io.kq.protocol.RejectedException;
import io.kq.protocol.ShareStateTopic;
import io.kq.protocol.config.MinIsr;
import io.kq.protocol.config.TopicConfig;
import io.kq.protocol.schema.RegistryRecord;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * The controller's rules for internal topics, to which only nodes write: the schema registry, the
 * offsets topic and the share state topic. It completes their creation requests, adds replicas as
 * the cluster grows, and rejects other changes. The methods are pure functions.
 */
public final class InternalTopics {

    private static final int DEFAULT_REPLICAS = 3;

    /**
     * The configs of a compacted internal topic. They are explicit so that compaction limits its
     * size, whatever the cluster's defaults are.
     */
    private static final Map<String, String> COMPACTED_CONFIGS =
            Map.of(
                    TopicConfig.CLEANUP_POLICY.key(), "compact",
                    TopicConfig.MIN_COMPACTION_LAG_MS.key(), "0",
                    TopicConfig.UNCLEAN_LEADER_ELECTION_ENABLE.key(), "false",
                    TopicConfig.SEGMENT_BYTES.key(), "16777216",
                    TopicConfig.MAX_MESSAGE_BYTES.key(),
                            Integer.toString(MessageLimits.ORDINARY_BATCH_BYTES_MAX));

    private static final List<String> NAMES =
            List.of(RegistryRecord.TOPIC, OffsetsTopic.NAME, ShareStateTopic.NAME);

    /** The configs of the share state topic that its creator may set. */
    private static final Set<String> SHARE_STATE_SETTABLE_CONFIGS =
            Set.of(
                    TopicConfig.MIN_INSYNC_REPLICAS.key(),
                    TopicConfig.SEGMENT_BYTES.key(),
                    TopicConfig.FLUSH.key());

    private InternalTopics() {}

    public static boolean isNamed(String name) {
        return NAMES.contains(name);
    }

    /**
     * Returns the request with the internal topic's required partition count and configs filled in.
     */
    static CreateTopic completed(CreateTopic request, TopicDefaults defaults, MetadataImage image) {
        if (!request.assignments().isEmpty() || request.replicationFactor() != 0) {
            return configured(request, image);
        }
        int wanted = Math.max(defaults.replicationFactor(), wantedReplicas(image));
        int replicas = Math.max(1, Math.min(wanted, image.replicaHosts().size()));
        return configured(
                new CreateTopic(
                        request.name(),
                        request.partitionCount(),
                        replicas,
                        List.of(),
                        request.configs(),
                        request.validateOnly(),
                        request.ifNotExists()),
                image);
    }

    /**
     * Returns enough replicas that the cluster's min ISR is a majority of them. With three replicas
     * and a minimum of three, the loss of any broker would stop writes.
     */
    private static int wantedReplicas(MetadataImage image) {
        int minIsr = Math.min(image.brokerConfigs().defaultMinIsr(), Short.MAX_VALUE);
        return Math.max(DEFAULT_REPLICAS, 2 * minIsr - 1);
    }

    private static CreateTopic configured(CreateTopic request, MetadataImage image) {
        if (request.name().equals(RegistryRecord.TOPIC)) {
            return SchemaTopic.completed(request, image);
        }
        Capability.SHARE_GROUPS.require(
                image.cluster().metadataVersion(), "The topic " + request.name());
        if (request.name().equals(ShareStateTopic.NAME)) {
            return shareState(request);
        }
        int shardCount = image.cluster().coordinationShardCount();
        int named = Math.max(request.partitionCount(), request.assignments().size());
        if ((named != 0 && named != shardCount) || !request.configs().isEmpty()) {
            throw reserved(
                    OffsetsTopic.NAME,
                    "it has its own configs, and a partition for each of the "
                            + shardCount
                            + " coordination shards");
        }
        return shaped(request, shardCount, COMPACTED_CONFIGS);
    }

    private static CreateTopic shareState(CreateTopic request) {
        if (!SHARE_STATE_SETTABLE_CONFIGS.containsAll(request.configs().keySet())) {
            throw reserved(
                    request.name(),
                    "only its min.insync.replicas, flush and segment.bytes can be chosen");
        }
        Map<String, String> configs = new TreeMap<>(COMPACTED_CONFIGS);
        configs.putAll(request.configs());
        return shaped(request, request.partitionCount(), configs);
    }

    /**
     * Returns the request with this partition count and these configs, keeping the caller's
     * replicas.
     */
    static CreateTopic shaped(
            CreateTopic request, int partitionCount, Map<String, String> configs) {
        return new CreateTopic(
                request.name(),
                request.assignments().isEmpty() ? partitionCount : 0,
                request.replicationFactor(),
                request.assignments(),
                configs,
                request.validateOnly(),
                request.ifNotExists());
    }

    /**
     * Returns the records that give a new broker replicas of the internal topics that were created
     * in a smaller cluster. They must follow the broker's registration record.
     */
    static List<MetadataRecord> grown(int newBrokerId, MetadataImage image) {
        List<MetadataRecord> records = new ArrayList<>();
        for (String name : NAMES) {
            image.topic(name)
                    .filter(TopicImage::internal)
                    .ifPresent(topic -> grow(topic, newBrokerId, wantedReplicas(image), records));
        }
        return records;
    }

    private static void grow(
            TopicImage topic, int newBrokerId, int wanted, List<MetadataRecord> records) {
        for (int index = 0; index < topic.partitions().size(); index++) {
            PartitionImage partition = topic.partitions().get(index);
            List<Integer> target = new ArrayList<>(partition.targetReplicas());
            if (target.size() < wanted && !partition.replicas().contains(newBrokerId)) {
                target.add(newBrokerId);
                PartitionImage next =
                        new PartitionChange(partition)
                                .reassign(target, topic.minIsr(partition))
                                .build();
                records.add(new PartitionChanged(topic.id(), index, next.toState()));
            }
        }
    }

    /**
     * Rejects a change if the topic is internal.
     *
     * @param rule the reason, for the error message
     */
    static void protect(TopicImage topic, String rule) {
        if (topic.internal()) {
            throw reserved(topic.name(), rule);
        }
    }

    /**
     * Rejects a change of an internal topic's configs, except those for availability and
     * durability.
     */
    static void protectConfigs(TopicImage topic, Set<String> changed) {
        List<String> changeable =
                topic.name().equals(ShareStateTopic.NAME)
                        ? List.of(MinIsr.KEY, TopicConfig.FLUSH.key())
                        : List.of(MinIsr.KEY);
        if (!changeable.containsAll(changed)) {
            protect(topic, "only its " + String.join(" and ", changeable) + " can be changed");
        }
    }

    /** Rejects more partitions for an internal topic. */
    static void protectPartitionCount(TopicImage topic) {
        protect(
                topic,
                switch (topic.name()) {
                    case OffsetsTopic.NAME -> "it has one partition for each coordination shard";
                    case ShareStateTopic.NAME -> "its partition count cannot change";
                    default -> "it has one partition";
                });
    }

    static RejectedException reserved(String topic, String rule) {
        String purpose =
                switch (topic) {
                    case OffsetsTopic.NAME -> "is a read-only copy of the committed offsets";
                    case ShareStateTopic.NAME -> "stores the state of share groups";
                    default -> "stores the schema registry";
                };
        return new RejectedException(
                ErrorCode.INVALID_ARGUMENT, "Topic '" + topic + "' " + purpose + ": " + rule + ".");
    }
}
