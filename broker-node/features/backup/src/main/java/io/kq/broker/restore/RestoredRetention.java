package io.kq.broker.restore;

import io.kq.broker.backup.Coverage;
import io.kq.log.retention.RetentionPolicy;
import io.kq.metadata.image.StaticRetention;
import io.kq.metadata.record.Capability;
import io.kq.metadata.record.ChangedDefault;
import io.kq.metadata.record.MetadataRecord.BrokerConfigChanged;
import io.kq.protocol.backup.ClusterBackup;
import io.kq.protocol.backup.ClusterBackup.BrokerSetting;
import io.kq.protocol.backup.ClusterBackup.Topic;
import io.kq.protocol.config.TopicConfig;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Keeps a restored cluster from retaining less than the lost one, whatever the new nodes' files
 * say. Pure.
 *
 * @param backup with the settings that the restored cluster starts with
 * @param added the cluster-wide settings among them that the lost cluster did not have
 * @param recorded whether the backup has the brokers' static retention
 * @param defaults for a topic without its own retention
 */
record RestoredRetention(
        ClusterBackup backup,
        Map<String, String> added,
        boolean recorded,
        StaticRetention defaults) {

    /** {@code own} is that of node {@code nodeId}, which bootstraps the cluster. */
    static RestoredRetention of(ClusterBackup backup, int nodeId, StaticRetention own) {
        boolean recorded = Capability.RECORDED_RETENTION.isSupportedBy(backup);
        Map<String, String> added =
                recorded ? atLeastAsRecorded(backup, own) : unlimitedWhereInherited(backup, own);
        Map<String, String> dynamic = settingsOf(backup, BrokerSetting.ALL);
        added.keySet().removeAll(dynamic.keySet());

        List<BrokerSetting> settings = new ArrayList<>(backup.rules().brokerSettings());
        settings.removeIf(setting -> StaticRetention.isRecord(setting.name()));
        added.forEach(
                (name, value) -> settings.add(new BrokerSetting(BrokerSetting.ALL, name, value)));
        if (recorded) {
            // Another broker can lead before this node has recorded it.
            for (BrokerConfigChanged change : own.toRecords(nodeId)) {
                change.value()
                        .ifPresent(value ->
                                settings.add(new BrokerSetting(nodeId, change.key(), value)));
            }
        }
        return new RestoredRetention(
                BackupEdits.withSettings(backup, settings),
                added,
                recorded,
                own.overriddenBy(added).overriddenBy(dynamic));
    }

    private static Map<String, String> atLeastAsRecorded(
            ClusterBackup backup, StaticRetention own) {
        Stream<Integer> reporting =
                backup.rules().brokerSettings().stream()
                        .filter(setting -> StaticRetention.isRecord(setting.name()))
                        .map(BrokerSetting::brokerId);
        StaticRetention lost =
                Stream.concat(reporting, BucketSurvey.brokersOf(backup).stream())
                        .map(id -> StaticRetention.recordedIn(settingsOf(backup, id)))
                        .reduce(StaticRetention::longest)
                        .orElse(own);
        Set<String> atRisk = new HashSet<>(longerThan(lost, own));
        if (!ChangedDefault.LONGEST_RETENTION.appliesTo(backup)) {
            // Each broker applies its own file, and those of the others may lack the line.
            atRisk.addAll(longerThan(lost, StaticRetention.BUILT_IN));
        }
        Map<String, String> settings = lost.longest(own).settings();
        settings.keySet().retainAll(atRisk);
        return settings;
    }

    private static Set<String> longerThan(StaticRetention lost, StaticRetention other) {
        return lost.longest(other).settingsUnlike(other).keySet();
    }

    private static Map<String, String> unlimitedWhereInherited(
            ClusterBackup backup, StaticRetention own) {
        Map<String, String> settings = StaticRetention.UNLIMITED.settings();
        if (!mayExpireByDefault(TopicConfig.RETENTION_MS, own.millis(), backup)) {
            settings.remove(StaticRetention.MILLIS_SETTING);
        }
        if (!mayExpireByDefault(TopicConfig.RETENTION_BYTES, own.bytes(), backup)) {
            settings.remove(StaticRetention.BYTES_SETTING);
        }
        return settings;
    }

    /**
     * A node whose file has lost its line applies the built-in limit, and for a tier the limit of
     * any one broker deletes the only copy.
     */
    private static boolean mayExpireByDefault(
            TopicConfig limit, long ownValue, ClusterBackup backup) {
        boolean limited = ownValue >= 0 || limit.number(Map.of()) >= 0;
        return backup.topics().stream()
                .filter(topic -> !topic.internal() && !topic.configs().containsKey(limit.key()))
                .anyMatch(topic -> limited || BucketSurvey.isTiered(topic));
    }

    private static Map<String, String> settingsOf(ClusterBackup backup, int brokerId) {
        Map<String, String> settings = new HashMap<>();
        backup.rules().brokerSettings().stream()
                .filter(setting -> setting.brokerId() == brokerId)
                .forEach(setting -> settings.put(setting.name(), setting.value()));
        return settings;
    }

    /** The backup with unlimited retention for every topic in the store. */
    static ClusterBackup withoutExpiry(ClusterBackup backup) {
        return BackupEdits.withConfigs(
                backup,
                (topic, configs) -> {
                    if (Coverage.hasTier(topic, backup)) {
                        configs.put(TopicConfig.RETENTION_MS.key(), "-1");
                        configs.put(TopicConfig.RETENTION_BYTES.key(), "-1");
                    }
                });
    }

    /** Of a topic in the store. */
    RetentionPolicy policyOf(Topic topic) {
        String inherited =
                BucketSurvey.isTiered(topic)
                        ? "delete"
                        : settingsOf(backup, BrokerSetting.ALL)
                                .getOrDefault("log.cleanup.policy", "delete");
        return topic.configs()
                        .getOrDefault(TopicConfig.CLEANUP_POLICY.key(), inherited)
                        .contains("delete")
                ? new RetentionPolicy(
                        limit(TopicConfig.RETENTION_MS, topic, defaults.millis()),
                        limit(TopicConfig.RETENTION_BYTES, topic, defaults.bytes()))
                : RetentionPolicy.keepAll();
    }

    private static long limit(TopicConfig config, Topic topic, long otherwise) {
        return topic.configs().containsKey(config.key())
                ? config.number(topic.configs())
                : otherwise;
    }
}
