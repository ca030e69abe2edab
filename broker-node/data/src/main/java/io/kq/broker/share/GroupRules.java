package io.kq.broker.share;

import io.kq.broker.partition.Isolation;
import io.kq.broker.partition.TopicSettings;
import io.kq.broker.partition.core.share.Backoff;
import io.kq.broker.partition.core.share.Deferral;
import io.kq.broker.partition.core.share.Fairness;
import io.kq.broker.partition.core.share.ShareRules;
import io.kq.metadata.image.MetadataImage;
import io.kq.metadata.image.TopicImage;
import io.kq.metadata.record.Capability;
import io.kq.protocol.acl.AclClient;
import io.kq.protocol.acl.AclOperation;
import io.kq.protocol.acl.ResourceType;
import java.util.Optional;
import java.util.UUID;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Derives the delivery rules of a share group from its configs and the cluster metadata. Each call
 * sees their current values. Thread-safe.
 */
public final class GroupRules {

    private final Supplier<ShareGroupConfig> current;

    private final Supplier<MetadataImage> metadata;
    private final Supplier<TopicSettings> topics;
    private final LongSupplier holdMillis;
    private volatile @Nullable TopicRules topicRules;

    /** The values derived for one topic, cached together with the inputs that they depend on. */
    private record TopicRules(
            long metadataIndex,
            UUID topicId,
            Fairness fairness,
            TopicSettings defaults,
            long holdMillis,
            JobLifetime lifetime) {}

    /**
     * Creates the rules. {@code holdMillis} supplies {@link QueueHolds#SETTING}, the longest time
     * for which unfinished jobs are kept beyond retention.
     */
    public GroupRules(
            Supplier<ShareGroupConfig> current,
            Supplier<MetadataImage> metadata,
            Supplier<TopicSettings> topics,
            LongSupplier holdMillis) {
        this.current = current;
        this.metadata = metadata;
        this.topics = topics;
        this.holdMillis = holdMillis;
    }

    /** Whether fair delivery is enabled, and every node can read what it stores. */
    public boolean isFair() {
        return config().fairDelivery() && supportsScheduling();
    }

    private boolean supportsScheduling() {
        return metadata.get().cluster().supports(Capability.JOB_SCHEDULING);
    }

    public ShareGroupConfig config() {
        return current.get();
    }

    boolean mayRead(AclClient client, String topic) {
        return metadata.get()
                .acls()
                .grants(client, ResourceType.TOPIC)
                .allows(AclOperation.READ, topic);
    }

    Isolation isolation() {
        return config().readCommitted() ? Isolation.READ_COMMITTED : Isolation.READ_UNCOMMITTED;
    }

    ShareRules rules(UUID topicId) {
        ShareGroupConfig config = config();
        ShareGroupConfig.Backoff wait = config.backoff();
        Backoff backoff =
                switch (wait.mode()) {
                    case OFF -> Backoff.OFF;
                    case FIXED -> new Backoff(wait.initialMillis(), wait.maxMillis(), false);
                    case EXPONENTIAL -> new Backoff(wait.initialMillis(), wait.maxMillis(), true);
                };
        return new ShareRules(
                config.lockDurationMillis(),
                config.deliveryCountLimit(),
                config.recordLocksMax(),
                config.renewEnabled(),
                config.deadLetters().isPresent(),
                backoff,
                config.fairDelivery() && supportsScheduling()
                        ? topicRules(topicId).fairness()
                        : null,
                supportsScheduling(),
                deferral(config, topicId));
    }

    Deferral deferral(UUID topicId) {
        return deferral(config(), topicId);
    }

    private Deferral deferral(ShareGroupConfig config, UUID topicId) {
        long delayMillis = config.deliveryDelayMillis();
        return (delayMillis != Deferral.NO_DELAYS || config.orderedByKey()) && supportsScheduling()
                ? new Deferral(
                        delayMillis, lifetime(topicId).delayMillisMax(), config.orderedByKey())
                : Deferral.NONE;
    }

    boolean delays() {
        return config().deliveryDelayMillis() != Deferral.NO_DELAYS;
    }

    /** Whether the group also delivers records that were appended before its first fetch. */
    boolean readsEarlierRecords() {
        return config().offsetReset().kind() != OffsetReset.Kind.LATEST;
    }

    /**
     * How long the topic keeps this group's unfinished jobs. Unlike {@link #lifetime}, it includes
     * the extra time that the topic has recorded for the group, even if the group's delay config
     * has since been removed.
     */
    JobLifetime lifetimeAsHolder(String groupId, UUID topicId) {
        MetadataImage image = metadata.get();
        TopicImage topic = image.topic(topicId).orElse(null);
        if (topic != null) {
            HoldPolicy policy = HoldPolicy.of(topic, image, holdMillis.getAsLong());
            if (policy.groups().contains(groupId)) {
                return JobLifetime.of(topic, topics.get(), policy);
            }
        }
        return lifetime(topicId);
    }

    JobLifetime lifetime(UUID topicId) {
        return topicRules(topicId).lifetime();
    }

    MetadataImage image() {
        return metadata.get();
    }

    private TopicRules topicRules(UUID topicId) {
        long hold = holdMillis.getAsLong();
        TopicSettings defaults = topics.get();
        MetadataImage image = metadata.get();
        TopicRules cached = topicRules;
        if (cached == null
                || cached.metadataIndex() != image.index()
                || cached.holdMillis() != hold
                || !cached.defaults().equals(defaults)
                || !cached.topicId().equals(topicId)) {
            Optional<TopicImage> topic = image.topic(topicId);
            JobLifetime lifetime =
                    topic.map(one ->
                                    JobLifetime.of(
                                            one,
                                            defaults,
                                            delays()
                                                    ? HoldPolicy.of(one, image, hold)
                                                    : HoldPolicy.OFF))
                            .orElse(JobLifetime.UNLIMITED);
            boolean spread = image.replicaHosts().size() > 1;
            cached =
                    new TopicRules(
                            image.index(), topicId, new Fairness(spread), defaults, hold, lifetime);
            topicRules = cached;
        }
        return cached;
    }
}
