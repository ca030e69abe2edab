package io.kq.metadata.decision;

import io.kq.metadata.image.BackupSettings;
import io.kq.metadata.image.JobHoldSettings;
import io.kq.metadata.image.MetadataImage;
import io.kq.metadata.image.ProducerIdRange;
import io.kq.metadata.record.Capability;
import io.kq.protocol.MessageLimits;
import io.kq.protocol.RejectedException;
import io.kq.protocol.config.BrokerSynonyms;
import io.kq.protocol.config.Quantity;
import io.kq.protocol.config.SchemaRules;
import io.kq.protocol.config.TopicConfig;
import io.kq.protocol.tier.TierMode;
import java.util.Map;
import java.util.Set;

/**
 * Rejects config values that a node of an earlier version cannot apply, until the cluster's {@code
 * metadata.version} shows that no such node is left. An older node would fail on a value outside
 * the range that it knows, and as a follower could not receive a batch above its own size limit.
 * Pure.
 */
final class ConfigLevels {

    /** The configs for which version 0.1.0 accepts only the default value. */
    private static final Set<TopicConfig> FIXED_AT_LEVEL_2 =
            Set.of(
                    TopicConfig.COMPRESSION_TYPE,
                    TopicConfig.FLUSH_MESSAGES,
                    TopicConfig.FLUSH_MS,
                    TopicConfig.MESSAGE_TIMESTAMP_BEFORE_MAX_MS,
                    TopicConfig.MESSAGE_TIMESTAMP_AFTER_MAX_MS,
                    TopicConfig.UNCLEAN_LEADER_ELECTION_ENABLE,
                    TopicConfig.LEADER_REPLICATION_THROTTLED_REPLICAS,
                    TopicConfig.FOLLOWER_REPLICATION_THROTTLED_REPLICAS);

    private static final Set<TopicConfig> ADDED_BY_KAFKA_4_4 =
            Set.of(
                    TopicConfig.MAX_DECOMPRESSED_MESSAGE_BYTES,
                    TopicConfig.REMOTE_COPY_LAG_MS,
                    TopicConfig.REMOTE_COPY_LAG_BYTES);

    private static final Set<TopicConfig> JOB_HOLDS =
            Set.of(TopicConfig.SHARE_RETENTION_HOLD_MS, TopicConfig.SHARE_RETENTION_HOLDERS);

    /**
     * The broker settings whose range was widened at {@code metadata.version} 7, each with the
     * topic config that defines the range.
     */
    private static final Map<String, TopicConfig> SIZES_WIDENED_AT_LEVEL_7 =
            Map.of(
                    "max.message.bytes",
                    TopicConfig.MAX_MESSAGE_BYTES,
                    "log.retention.bytes",
                    TopicConfig.RETENTION_BYTES);

    private ConfigLevels() {}

    /**
     * Checks a topic config whose value is already validated and normalized.
     *
     * @throws RejectedException UPGRADE_NEEDED
     */
    static void requireForTopic(String key, String value, MetadataImage image) {
        TopicConfig config = TopicConfig.require(key);
        requireRangeOfEarlierVersions(config, key, value, image);
        if (config == TopicConfig.DEAD_LETTER_ENABLE) {
            Capability.SHARE_GROUPS.require(image.cluster().metadataVersion(), key);
        }
        if (config == TopicConfig.REMOTE_BACKUP_ENABLE) {
            Capability.CONTINUOUS_BACKUP.require(image.cluster().metadataVersion(), key);
        }
        if (ADDED_BY_KAFKA_4_4.contains(config)) {
            Capability.KAFKA_4_4_TOPIC_CONFIGS.require(image.cluster().metadataVersion(), key);
        }
        if (JOB_HOLDS.contains(config)) {
            Capability.RECORDED_JOB_HOLDS.require(image.cluster().metadataVersion(), key);
        }
        if (SchemaRules.CONFIGS.contains(config)) {
            Capability.SCHEMA_REGISTRY.require(image.cluster().metadataVersion(), key);
        }
        if (config == TopicConfig.MAX_MESSAGE_BYTES
                && !MessageLimits.isOrdinaryBatchLimit(Long.parseLong(value))) {
            require(Capability.LARGE_BATCHES, key, value, image);
        }
        if (FIXED_AT_LEVEL_2.contains(config) && !value.equals(config.defaultValue())) {
            require(Capability.KAFKA_TOPIC_CONFIGS, key, value, image);
        }
    }

    /**
     * Checks a broker setting, which the node that received it has parsed.
     *
     * @throws RejectedException UPGRADE_NEEDED
     */
    static void requireForBroker(String key, String value, MetadataImage image) {
        if (BrokerSynonyms.NAMES.containsValue(key)) {
            Capability.TOPIC_DEFAULTS.require(
                    image.cluster().metadataVersion(), "The broker setting " + key);
        }
        if (key.equals(TopicConfig.MAX_DECOMPRESSED_MESSAGE_BYTES.key())) {
            Capability.DYNAMIC_DECOMPRESSION_LIMIT.require(image.cluster().metadataVersion(), key);
        }
        if (key.equals(JobHoldSettings.STRICT)) {
            Capability.RECORDED_JOB_HOLDS.require(image.cluster().metadataVersion(), key);
        }
        if (key.equals(ProducerIdRange.STRICT)) {
            Capability.OWN_PRODUCER_IDS.require(image.cluster().metadataVersion(), key);
        }
        if (key.startsWith("topic.policy.")) {
            Capability.TOPIC_POLICY.require(image.cluster().metadataVersion(), key);
        }
        if (key.startsWith("max.connections.per.ip")
                || key.endsWith("max.connection.creation.rate")) {
            Capability.CONNECTION_LIMITS.require(image.cluster().metadataVersion(), key);
        }
        if (key.equals(TierMode.BACKUP_SETTING)) {
            Capability.CONTINUOUS_BACKUP.require(image.cluster().metadataVersion(), key);
        }
        if (key.equals(BackupSettings.KEEP_DELETED) || key.equals(BackupSettings.COMPACTION_WAIT)) {
            Capability.BACKUP_SETTINGS.require(image.cluster().metadataVersion(), key);
        }
        TopicConfig sized = SIZES_WIDENED_AT_LEVEL_7.get(key);
        if (sized != null) {
            requireRangeOfEarlierVersions(sized, key, value, image);
        }
        if (key.equals(TopicConfig.MAX_MESSAGE_BYTES.key()) && !isOrdinarySize(value)) {
            require(Capability.LARGE_BATCHES, key, value, image);
        }
        if (key.equals(TopicConfig.UNCLEAN_LEADER_ELECTION_ENABLE.key())
                && Boolean.parseBoolean(value)) {
            require(Capability.UNCLEAN_ELECTIONS, key, value, image);
        }
    }

    private static void requireRangeOfEarlierVersions(
            TopicConfig config, String key, String value, MetadataImage image) {
        boolean outside;
        try {
            outside =
                    (config == TopicConfig.MAX_MESSAGE_BYTES
                                    && Quantity.bytes(value) > MessageLimits.BATCH_BYTES_MAX)
                            || (config == TopicConfig.RETENTION_BYTES
                                    && Quantity.bytes(value) < -1);
        } catch (IllegalArgumentException unknownForm) {
            outside = true;
        }
        if (outside) {
            Capability.WIDER_SIZE_RANGES.require(
                    image.cluster().metadataVersion(), key + "=" + value);
        }
    }

    private static boolean isOrdinarySize(String value) {
        try {
            return Quantity.bytes(value) <= MessageLimits.ORDINARY_BATCH_BYTES_MAX;
        } catch (IllegalArgumentException unknownForm) {
            return false;
        }
    }

    private static void require(Capability needed, String key, String value, MetadataImage image) {
        needed.require(image.cluster().metadataVersion(), key + "=" + value);
    }
}
