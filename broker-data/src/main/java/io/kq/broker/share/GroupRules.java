package io.kq.broker.share;

import io.kq.broker.partition.Isolation;
import io.kq.broker.partition.core.share.Backoff;
import io.kq.broker.partition.core.share.Fairness;
import io.kq.broker.partition.core.share.ShareRules;
import io.kq.metadata.image.BrokerImage;
import io.kq.metadata.image.MetadataImage;
import io.kq.metadata.record.FeatureLevel;
import java.util.List;
import java.util.UUID;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The rules that follow from a share group's current configs. Any thread. */
public final class GroupRules {

    private final Supplier<ShareGroupConfig> current;

    private final Supplier<MetadataImage> metadata;
    private final int nodeId;
    private volatile @Nullable Placement placement;

    private record Placement(long metadataIndex, UUID topicId, Fairness fairness) {}

    public GroupRules(
            Supplier<ShareGroupConfig> current, Supplier<MetadataImage> metadata, int nodeId) {
        this.current = current;
        this.metadata = metadata;
        this.nodeId = nodeId;
    }

    /** Whether fair delivery is enabled, and every node can read what it stores. */
    public boolean isFair() {
        return config().fairDelivery() && isUpgraded();
    }

    private boolean isUpgraded() {
        return metadata.get().cluster().metadataVersion() >= FeatureLevel.METADATA_0_4;
    }

    public ShareGroupConfig config() {
        return current.get();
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
                config.fairDelivery() && isUpgraded() ? fairness(topicId) : null,
                isUpgraded());
    }

    private Fairness fairness(UUID topicId) {
        MetadataImage image = metadata.get();
        Placement known = placement;
        if (known == null
                || known.metadataIndex() != image.index()
                || !known.topicId().equals(topicId)) {
            List<Integer> brokers = image.replicaHosts().stream().map(BrokerImage::id).toList();
            boolean spread =
                    image.topic(topicId).filter(topic -> topic.partitions().size() > 1).isPresent();
            Fairness fairness =
                    brokers.size() > 1
                            ? new Fairness(spread, brokers.indexOf(nodeId), brokers.size())
                            : Fairness.ONE_BROKER;
            known = new Placement(image.index(), topicId, fairness);
            placement = known;
        }
        return known.fairness();
    }
}
