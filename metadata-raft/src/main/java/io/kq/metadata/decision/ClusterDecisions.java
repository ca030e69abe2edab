package io.kq.metadata.decision;

import io.kq.metadata.decision.MetadataOperation.UpgradeMetadata.Reader;
import io.kq.metadata.decision.MetadataOperation.WriteCoordinators;
import io.kq.metadata.decision.MetadataOperation.WriteVoters;
import io.kq.metadata.image.BrokerImage;
import io.kq.metadata.image.MetadataImage;
import io.kq.metadata.image.TopicImage;
import io.kq.metadata.record.BalancerPolicy;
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

/** The cluster's birth and its housekeeping. Pure. */
public final class ClusterDecisions {

    private ClusterDecisions() {}

    /** The first records of a cluster. */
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

    /** The voters that Raft has committed, unless that is what stands there. */
    public static Decision<Long> writeVoters(WriteVoters operation, MetadataImage image) {
        VoterSet known = image.voters();
        VoterSet next = new VoterSet(known.version() + 1, operation.voters());
        if (next.voters().equals(known.voters())) {
            return Decision.nothing(known.version());
        }
        List<MetadataRecord> records = new ArrayList<>(List.of(new VotersChanged(next)));
        if (image.coordination().founders().isEmpty()) {
            records.add(new CoordinationFounded(next.voters()));
        }
        return Decision.of(records, next.version());
    }

    /** Who leads the shards, as far as that is news. */
    public static Decision<Boolean> writeCoordinators(
            WriteCoordinators operation, MetadataImage image) {
        List<MetadataRecord> records = new ArrayList<>();
        operation
                .coordinators()
                .forEach(
                        (shard, seen) -> {
                            if (image.coordination().isNews(shard, seen)) {
                                records.add(
                                        new CoordinatorChanged(shard, seen.nodeId(), seen.term()));
                            }
                        });
        return records.isEmpty() ? Decision.nothing(false) : Decision.of(records, true);
    }

    /** Raises the metadata's version to what all brokers can read. */
    public static Decision<Integer> upgrade(Map<Integer, Reader> readers, MetadataImage image) {
        int next = upgraded(readers, image);
        return next == image.cluster().metadataVersion()
                ? Decision.nothing(next)
                : Decision.of(List.of(new FeatureLevelChanged(FeatureLevel.METADATA, next)), next);
    }

    /**
     * The highest version of the metadata that all brokers can read, those that are down too; the
     * present one if that is no lower: it never falls.
     *
     * @throws RejectedException UPGRADE_BLOCKED: one of them does not say, or is another process by
     *     now, which may be of another version; or logs of an older version are yet to be compared
     */
    public static int upgraded(Map<Integer, Reader> readers, MetadataImage image) {
        int readable = FeatureLevel.METADATA_LATEST;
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
            readable = Math.min(readable, reader.versionMax());
        }
        int present = image.cluster().metadataVersion();
        if (present < FeatureLevel.METADATA_0_3 && readable >= FeatureLevel.METADATA_0_3) {
            image.topics().values().forEach(ClusterDecisions::requireLogsCompared);
        }
        return Math.max(readable, present);
    }

    /**
     * From level 7 on a comparison relies on marks, which a log that crashed under an older version
     * lacks until it has had a leader again.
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
                                + FeatureLevel.METADATA_0_3);
            }
        }
    }

    /**
     * Nothing is written that a node of the cluster could not read.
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
