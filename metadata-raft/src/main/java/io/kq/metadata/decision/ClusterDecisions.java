package io.kq.metadata.decision;

import io.kq.metadata.decision.MetadataOperation.UpgradeMetadata.Reader;
import io.kq.metadata.decision.MetadataOperation.WriteCoordinators;
import io.kq.metadata.decision.MetadataOperation.WriteVoters;
import io.kq.metadata.image.BrokerImage;
import io.kq.metadata.image.MetadataImage;
import io.kq.metadata.image.TopicImage;
import io.kq.metadata.record.BalancerPolicy;
import io.kq.metadata.record.Capability;
import io.kq.metadata.record.FeatureLevel;
import io.kq.metadata.record.MetadataRecord;
import io.kq.metadata.record.MetadataRecord.BalancerPolicyChanged;
import io.kq.metadata.record.MetadataRecord.ClusterCreated;
import io.kq.metadata.record.MetadataRecord.CoordinationFounded;
import io.kq.metadata.record.MetadataRecord.CoordinatorChanged;
import io.kq.metadata.record.MetadataRecord.FeatureLevelChanged;
import io.kq.metadata.record.MetadataRecord.NoOp;
import io.kq.metadata.record.MetadataRecord.RequestsExpired;
import io.kq.metadata.record.MetadataRecord.VotersChanged;
import io.kq.metadata.record.VoterSet;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.TopicPartition;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;

/**
 * Decides cluster-wide changes: bootstrap, the recorded voters and shard leaders, upgrades of
 * {@code metadata.version}, and housekeeping. Pure.
 */
public final class ClusterDecisions {

    private ClusterDecisions() {}

    /** Returns the bootstrap records, or none if the cluster already exists. */
    public static Decision<Boolean> create(
            String clusterId,
            int coordinationShardCount,
            boolean automaticBalancing,
            MetadataImage image,
            Turn turn) {
        if (!image.cluster().id().isEmpty()) {
            return Decision.nothing(false);
        }
        return Decision.of(
                List.of(
                        new ClusterCreated(clusterId, turn.nowMillis(), coordinationShardCount, 0),
                        new FeatureLevelChanged(
                                FeatureLevel.METADATA, FeatureLevel.METADATA_LATEST),
                        new FeatureLevelChanged(
                                FeatureLevel.DEFAULTS, FeatureLevel.METADATA_LATEST),
                        new BalancerPolicyChanged(
                                BalancerPolicy.OFF.withAutomatic(automaticBalancing))),
                true);
    }

    /** Records the voter set that Raft has committed, unless the image already has it. */
    public static Decision<Long> writeVoters(WriteVoters operation, MetadataImage image) {
        VoterSet recorded = image.voters();
        VoterSet next = new VoterSet(recorded.version() + 1, operation.voters());
        if (next.voters().equals(recorded.voters())) {
            return Decision.nothing(recorded.version());
        }
        List<MetadataRecord> records = new ArrayList<>(List.of(new VotersChanged(next)));
        if (image.coordination().founders().isEmpty()) {
            records.add(new CoordinationFounded(next.voters()));
        }
        return Decision.of(records, next.version());
    }

    /** Records the leaders of coordination shards, where the report is newer than the image. */
    public static Decision<Boolean> writeCoordinators(
            WriteCoordinators operation, MetadataImage image) {
        List<MetadataRecord> records = new ArrayList<>();
        operation
                .coordinators()
                .forEach((shard, reported) -> {
                    if (image.coordination().isNews(shard, reported)) {
                        records.add(
                                new CoordinatorChanged(shard, reported.nodeId(), reported.term()));
                    }
                });
        return records.isEmpty() ? Decision.nothing(false) : Decision.of(records, true);
    }

    /** Raises {@code metadata.version} to the highest level that all brokers support. */
    public static Decision<Integer> upgrade(Map<Integer, Reader> readers, MetadataImage image) {
        int next = upgraded(readers, image);
        return next == image.cluster().metadataVersion()
                ? Decision.nothing(next)
                : Decision.of(List.of(new FeatureLevelChanged(FeatureLevel.METADATA, next)), next);
    }

    /**
     * Returns the highest {@code metadata.version} that all registered brokers support, including
     * those that are down. It is never below the current level.
     *
     * @throws RejectedException UPGRADE_BLOCKED if a broker has not reported, or has restarted
     *     since and may run another version, or if logs of an older version have yet to be compared
     */
    public static int upgraded(Map<Integer, Reader> readers, MetadataImage image) {
        int supported = FeatureLevel.METADATA_LATEST;
        for (BrokerImage broker : image.allBrokers()) {
            Reader reader = readers.get(broker.id());
            if (reader == null || !reader.incarnationId().equals(broker.incarnationId())) {
                throw new RejectedException(
                        ErrorCode.UPGRADE_BLOCKED,
                        "node "
                                + broker.id()
                                + " has not reported its supported metadata versions: it is down,"
                                + " or has just started");
            }
            supported = Math.min(supported, reader.versionMax());
        }
        int currentLevel = image.cluster().metadataVersion();
        if (!Capability.LOG_HISTORIES.isSupportedAt(currentLevel)
                && Capability.LOG_HISTORIES.isSupportedAt(supported)) {
            image.topics().values().forEach(ClusterDecisions::requireLogsCompared);
        }
        return Math.max(supported, currentLevel);
    }

    /**
     * Blocks the upgrade while a partition waits for a log comparison. From level 7 on, a
     * comparison relies on the history mark (two leader epochs) that each replica saves with its
     * log. A log that crashed under an older version has no mark until its partition has had a
     * leader again.
     */
    private static void requireLogsCompared(TopicImage topic) {
        for (int i = 0; i < topic.partitions().size(); i++) {
            if (ElectionDecisions.waitsForUnclean(topic.partitions().get(i))) {
                throw new RejectedException(
                        ErrorCode.UPGRADE_BLOCKED,
                        "partition "
                                + new TopicPartition(topic.name(), i)
                                + " has no leader after unclean restarts, and needs one before"
                                + " metadata.version "
                                + Capability.LOG_HISTORIES.level());
            }
        }
    }

    /**
     * Checks that the cluster's {@code metadata.version} allows the records, so that every node can
     * read them.
     *
     * @throws RejectedException UPGRADE_NEEDED
     */
    public static void requireReadable(List<MetadataRecord> records, MetadataImage image) {
        int version = image.cluster().metadataVersion();
        for (MetadataRecord record : records) {
            FeatureLevel.require(record.readableFrom(), version, "This operation");
        }
    }

    public static Decision<Boolean> noOp() {
        return Decision.of(List.of(new NoOp()), true);
    }

    public static Decision<Boolean> expireRequests(List<UUID> requestIds) {
        return requestIds.isEmpty()
                ? Decision.nothing(false)
                : Decision.of(List.of(new RequestsExpired(requestIds)), true);
    }
}
