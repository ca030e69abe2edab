package io.kq.metadata.image;

import io.kq.metadata.record.Capability;
import io.kq.metadata.record.ChangedDefault;
import io.kq.metadata.record.MetadataRecord.BrokerConfigChanged;
import io.kq.protocol.config.Quantity;
import io.kq.protocol.config.TopicConfig;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

/**
 * Reads the settings of the continuous backup to the object store, on which all nodes must agree. A
 * <i>restore point</i> is a saved state of the cluster that can be restored. Pure.
 */
public final class BackupSettings {
    public static final String KEEP_DELETED = "remote.backup.keep.deleted";
    public static final String COMPACTION_WAIT = "remote.backup.compaction.wait";
    public static final String COMPACTION_WAIT_DEFAULT = "20m";

    private static final String POLICY_SETTING = "log.cleanup.policy";

    private BackupSettings() {}

    /** Whether restore points keep records that DeleteRecords or a topic deletion has removed. */
    public static boolean keepsDeleted(MetadataImage image) {
        return find(KEEP_DELETED, image)
                .map(Boolean::parseBoolean)
                .orElse(image.cluster().hasDefault(ChangedDefault.BACKUP_KEEPS_DELETED));
    }

    /**
     * How long compaction waits for records to be included in a restore point before it may remove
     * them, or empty if it waits without limit.
     */
    public static Optional<Duration> compactionWait(MetadataImage image) {
        if (!image.cluster().supports(Capability.BACKUP_SETTINGS)) {
            return Optional.empty();
        }
        String text = find(COMPACTION_WAIT, image).orElse(COMPACTION_WAIT_DEFAULT);
        try {
            return Optional.of(Duration.ofMillis(Quantity.millis(text)));
        } catch (IllegalArgumentException editedBackup) {
            return Optional.empty();
        }
    }

    /**
     * Whether the {@link #compactionWait} limit applies to a topic, so that its compaction may pass
     * the offsets at which a pending restore point ends (its cuts). The metadata must show that the
     * topic is compacted, so a cleanup policy that is set only in a broker's config file counts
     * once that broker has reported the topic.
     */
    public static boolean mayOvertakeCuts(UUID topicId, MetadataImage image) {
        Map<String, String> defaults = image.brokerConfigs().of(BrokerConfigChanged.ALL);
        return image.tiers().formerlyCompacted().contains(topicId)
                || image.topic(topicId)
                        .map(topic -> cleanupPolicy(topic.configs(), defaults).contains("compact"))
                        .orElse(true);
    }

    /**
     * Returns a topic's effective cleanup policy. A tiered topic does not inherit the brokers'
     * policy.
     */
    public static String cleanupPolicy(
            Map<String, String> configs, Map<String, String> brokerSettings) {
        String inherited =
                TopicConfig.REMOTE_STORAGE_ENABLE.flag(configs)
                        ? "delete"
                        : brokerSettings.getOrDefault(POLICY_SETTING, "delete");
        return configs.getOrDefault(TopicConfig.CLEANUP_POLICY.key(), inherited);
    }

    private static Optional<String> find(String name, MetadataImage image) {
        return Optional.ofNullable(image.brokerConfigs().of(BrokerConfigChanged.ALL).get(name));
    }
}
