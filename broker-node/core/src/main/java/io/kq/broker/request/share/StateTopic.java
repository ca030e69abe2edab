package io.kq.broker.request.share;

import static java.util.concurrent.CompletableFuture.completedFuture;

import io.kq.broker.config.ConfigKey;
import io.kq.broker.config.Settings;
import io.kq.broker.config.ShareGroupKeys;
import io.kq.broker.share.Failures;
import io.kq.broker.share.state.StateCommand;
import io.kq.metadata.decision.MetadataOperation.AlterTopicConfigs;
import io.kq.metadata.decision.MetadataOperation.CreateTopic;
import io.kq.metadata.image.MetadataImage;
import io.kq.metadata.image.TopicImage;
import io.kq.metadata.record.Capability;
import io.kq.metadata.record.ChangedDefault;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.ShareStateTopic;
import io.kq.protocol.config.TopicConfig;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * Chooses the settings of the internal topic that stores the delivery state of share groups. They
 * keep it as available and durable as the topics that the groups consume.
 */
final class StateTopic {

    private static final String FLUSH = TopicConfig.FLUSH.key();
    private static final String FSYNC = "fsync";

    private final ShareHost host;

    /** The last request for {@code flush=fsync}. Guarded by this. */
    private CompletableFuture<?> change = completedFuture(null);

    StateTopic(ShareHost host) {
        this.host = host;
    }

    /**
     * The request that creates the topic. Replication settings that the operator has not set are
     * left to the cluster's defaults.
     */
    CreateTopic creation(StateCommand first) {
        Settings settings = host.settings().get();
        int brokers = Math.max(1, host.metadata().image().replicaHosts().size());
        int wantedReplicas = settings.get(ShareGroupKeys.STATE_TOPIC_REPLICAS);
        int replicas = Math.min(wantedReplicas, brokers);
        Map<String, String> configs = new HashMap<>();
        configs.put(
                TopicConfig.SEGMENT_BYTES.key(),
                settings.get(ShareGroupKeys.STATE_TOPIC_SEGMENT_BYTES).toString());
        int minIsr = Math.min(settings.get(ShareGroupKeys.STATE_TOPIC_MIN_ISR), replicas);
        // If the config is left unset, the effective minimum rises as the topic gains replicas on
        // new brokers.
        if (applies(ShareGroupKeys.STATE_TOPIC_MIN_ISR, settings)
                && (replicas == wantedReplicas || minIsr > 2)) {
            configs.put(TopicConfig.MIN_INSYNC_REPLICAS.key(), Integer.toString(minIsr));
        }
        if (needsSync(first)) {
            configs.put(FLUSH, FSYNC);
        }
        return new CreateTopic(
                ShareStateTopic.NAME,
                settings.get(ShareGroupKeys.STATE_TOPIC_PARTITIONS),
                applies(ShareGroupKeys.STATE_TOPIC_REPLICAS, settings) ? replicas : 0,
                List.of(),
                configs,
                false,
                true);
    }

    /**
     * Whether the setting is used: if the operator has set it, or if the cluster is from before
     * 0.4.0 and so keeps the setting's default.
     */
    private boolean applies(ConfigKey<?> key, Settings settings) {
        Settings.Setting setting = settings.all().get(key);
        return (setting != null && setting.origin() != Settings.Origin.DEFAULT)
                || !host.metadata()
                        .image()
                        .cluster()
                        .hasDefault(ChangedDefault.STATE_TOPIC_FOLLOWS_CLUSTER);
    }

    /**
     * Completes when the state topic is durable enough for the command. Followers fsync only if the
     * topic's config says so. So the first queue on a topic with {@code flush=fsync} sets that
     * config on the state topic, for all queues.
     */
    CompletableFuture<?> prepare(TopicImage stateTopic, StateCommand command) {
        return FSYNC.equals(stateTopic.configs().get(FLUSH)) || !needsSync(command)
                ? completedFuture(null)
                : requestSync();
    }

    /**
     * Whether the command writes state for a topic that syncs each write. False before the upgrade
     * to 0.4.0, because a controller of 0.3.0 rejects the config.
     */
    private boolean needsSync(StateCommand command) {
        MetadataImage image = host.metadata().image();
        return (command.kind() == StateCommand.Kind.CLAIM
                        || command.kind() == StateCommand.Kind.WRITE)
                && image.cluster().supports(Capability.SYNCED_SHARE_STATE)
                && image.topic(command.key().partition().topicId())
                        .filter(host.partitions().topicSettings()::syncsEachWrite)
                        .isPresent();
    }

    private synchronized CompletableFuture<?> requestSync() {
        if (change.isDone()) {
            change =
                    host.topicConfigurer()
                            .apply(
                                    new AlterTopicConfigs(
                                            ShareStateTopic.NAME,
                                            Map.of(FLUSH, Optional.of(FSYNC)),
                                            false))
                            .exceptionally(failure -> {
                                throw new RejectedException(
                                        ErrorCode.NOT_READY,
                                        "Failed to set flush=fsync on "
                                                + ShareStateTopic.NAME
                                                + ": "
                                                + Failures.rejection(failure).getMessage());
                            });
        }
        return change;
    }
}
