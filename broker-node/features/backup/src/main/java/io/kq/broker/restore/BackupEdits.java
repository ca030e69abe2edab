package io.kq.broker.restore;

import io.kq.protocol.backup.ClusterBackup;
import io.kq.protocol.backup.ClusterBackup.BrokerSetting;
import io.kq.protocol.backup.ClusterBackup.Partition;
import io.kq.protocol.backup.ClusterBackup.Rules;
import io.kq.protocol.backup.ClusterBackup.Topic;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.UnaryOperator;

/** Copies of a backup with one part changed. Pure. */
final class BackupEdits {

    private BackupEdits() {}

    static ClusterBackup withClusterId(ClusterBackup backup, String clusterId) {
        return copy(backup, clusterId, backup.rules(), backup.topics());
    }

    static ClusterBackup withSettings(ClusterBackup backup, List<BrokerSetting> settings) {
        Rules rules = backup.rules();
        return copy(
                backup,
                backup.clusterId(),
                new Rules(
                        rules.featureLevels(),
                        rules.acls(),
                        rules.quotas(),
                        settings,
                        rules.credentials(),
                        rules.groupConfigs(),
                        rules.balancing(),
                        rules.memberships(),
                        rules.mirrors()),
                backup.topics());
    }

    static ClusterBackup withPartitions(ClusterBackup backup, UnaryOperator<Partition> edit) {
        return withTopics(
                backup,
                topic ->
                        copy(
                                topic,
                                topic.partitions().stream().map(edit).toList(),
                                topic.configs()));
    }

    /** {@code edit} changes a copy of each topic's configs. */
    static ClusterBackup withConfigs(
            ClusterBackup backup, BiConsumer<Topic, Map<String, String>> edit) {
        return withTopics(
                backup,
                topic -> {
                    Map<String, String> configs = new HashMap<>(topic.configs());
                    edit.accept(topic, configs);
                    return copy(topic, topic.partitions(), configs);
                });
    }

    private static ClusterBackup withTopics(ClusterBackup backup, UnaryOperator<Topic> edit) {
        return copy(
                backup,
                backup.clusterId(),
                backup.rules(),
                backup.topics().stream().map(edit).toList());
    }

    private static Topic copy(
            Topic topic, List<Partition> partitions, Map<String, String> configs) {
        return new Topic(
                topic.name(),
                topic.id(),
                partitions,
                configs,
                topic.internal(),
                topic.createdAtMillis());
    }

    private static ClusterBackup copy(
            ClusterBackup backup, String clusterId, Rules rules, List<Topic> topics) {
        return new ClusterBackup(
                clusterId,
                backup.takenAtMillis(),
                rules,
                topics,
                backup.groups(),
                backup.schemas(),
                backup.tiers());
    }
}
