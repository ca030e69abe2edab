package io.kq.metadata.restore;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.kq.metadata.group.KnownTopics;
import io.kq.metadata.image.ImageRecords;
import io.kq.metadata.image.MetadataImage;
import io.kq.metadata.image.PartitionImage;
import io.kq.metadata.image.ProducerIdRange;
import io.kq.metadata.record.BalancerPolicy;
import io.kq.metadata.record.Capability;
import io.kq.metadata.record.FeatureLevel;
import io.kq.metadata.record.MembershipChanged;
import io.kq.metadata.record.MetadataRecord;
import io.kq.metadata.record.MetadataRecord.AclCreated;
import io.kq.metadata.record.MetadataRecord.BalancerPolicyChanged;
import io.kq.metadata.record.MetadataRecord.BrokerConfigChanged;
import io.kq.metadata.record.MetadataRecord.ClusterCreated;
import io.kq.metadata.record.MetadataRecord.FeatureLevelChanged;
import io.kq.metadata.record.MetadataRecord.GroupConfigChanged;
import io.kq.metadata.record.MetadataRecord.MirrorChanged;
import io.kq.metadata.record.MetadataRecord.PartitionsPinned;
import io.kq.metadata.record.MetadataRecord.ProducerIdsAllocated;
import io.kq.metadata.record.MetadataRecord.QuotaChanged;
import io.kq.metadata.record.MetadataRecord.ScramCredentialChanged;
import io.kq.metadata.record.MetadataRecord.TierChanged;
import io.kq.metadata.record.MetadataRecord.TopicCreated;
import io.kq.metadata.record.PartitionState;
import io.kq.metadata.record.TierFact;
import io.kq.metadata.shard.CommittedOffset;
import io.kq.metadata.shard.OffsetAuthor;
import io.kq.metadata.shard.ShardImage;
import io.kq.metadata.shard.ShardRecord;
import io.kq.metadata.shard.ShardRecord.GroupChanged;
import io.kq.metadata.shard.ShardRecord.OffsetsCommitted;
import io.kq.metadata.shard.ShardRecord.TopicsKnown;
import io.kq.metadata.shard.ShareGroupRecords;
import io.kq.metadata.snapshot.FirstState;
import io.kq.protocol.OffsetsTopic;
import io.kq.protocol.TopicIdPartition;
import io.kq.protocol.backup.ClusterBackup;
import io.kq.protocol.backup.ClusterBackup.Balancing;
import io.kq.protocol.backup.ClusterBackup.BrokerSetting;
import io.kq.protocol.backup.ClusterBackup.Group;
import io.kq.protocol.backup.ClusterBackup.GroupConfig;
import io.kq.protocol.backup.ClusterBackup.Partition;
import io.kq.protocol.backup.ClusterBackup.Rules;
import io.kq.protocol.backup.ClusterBackup.Topic;
import io.kq.protocol.backup.ClusterBackup.UserCredential;
import io.kq.protocol.mirror.MirroredTopic;
import io.kq.protocol.quota.Quota;
import io.kq.protocol.record.KeyHash;
import io.kq.protocol.tier.TierPointer;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * What a new cluster begins with, so that it has the topics of a backup and finds their records in
 * the data directories. Pure.
 *
 * <p>The backup is older than the loss. So nothing in it is taken for more than it can know:
 *
 * <ul>
 *   <li>who is in sync: nobody. Once all replicas of a partition are back, the one with the largest
 *       log leads, unless the logs conflict (rule 24 of replication);
 *   <li>leader epochs go on far above, so that none is used twice for different records;
 *   <li>ids of producers likewise: a partition remembers them, and would take records of a new
 *       producer for repeated ones.
 * </ul>
 */
public final class RestoredCluster {

    /** More than any partition has elections between a backup and the loss of its cluster. */
    public static final int EPOCHS_LEFT_OUT = 1_000_000;

    /**
     * No shard commits this many batches, whose sequence numbers are the state epochs of share
     * groups.
     */
    private static final long BATCHES_PER_MILLI = 1_000;

    private final ClusterBackup backup;
    private final String clusterId;
    private final int shardCount;
    private final long nowMillis;

    /**
     * A cluster that is to be.
     *
     * @param clusterId of its own: no node of the former one may meet it by accident
     * @param shardCount coordination shards that it has
     */
    public RestoredCluster(ClusterBackup backup, String clusterId, int shardCount, long nowMillis) {
        this.backup = backup;
        this.clusterId = clusterId;
        this.shardCount = shardCount;
        this.nowMillis = nowMillis;
    }

    /**
     * Why this version of kq cannot begin a cluster with the backup, for a person; empty: it can.
     */
    public static Optional<String> problem(ClusterBackup backup) {
        return backup.rules().featureLevels().entrySet().stream()
                .filter(feature -> !FeatureLevel.isKnown(feature.getKey(), feature.getValue()))
                .map(feature ->
                        "its metadata has "
                                + feature.getKey()
                                + " "
                                + feature.getValue()
                                + ", but this version of kq supports up to "
                                + FeatureLevel.METADATA_LATEST)
                .findFirst();
    }

    /** Whether the cluster was restored between two leader epochs of a partition. */
    public static boolean wasRestoredBetween(int earlierEpoch, int laterEpoch) {
        return (long) laterEpoch - earlierEpoch > EPOCHS_LEFT_OUT / 2;
    }

    /**
     * Returns an epoch that separates a partition's epochs before the last restore from those after
     * it. It is negative if the partition was never restored.
     */
    public static int lastEpochBeforeRestore(int currentEpoch) {
        return currentEpoch - EPOCHS_LEFT_OUT / 2;
    }

    /** For the voter that begins it. */
    public FirstState firstState() {
        return new FirstState(metadata(), shards());
    }

    MetadataImage metadata() {
        List<MetadataRecord> records = new ArrayList<>();
        records.add(new ClusterCreated(clusterId, nowMillis, shardCount, 0));
        records.add(new ProducerIdsAllocated(ProducerIdRange.startOfRestore(nowMillis), 0, 0));
        addRules(records);
        for (Topic topic : topics()) {
            records.add(
                    new TopicCreated(
                            topic.id(),
                            topic.name(),
                            topic.partitions().stream().map(RestoredCluster::state).toList(),
                            topic.configs(),
                            topic.internal(),
                            topic.createdAtMillis()));
        }
        addBalancing(records);
        addTiers(records);
        addMirrors(records);
        return ImageRecords.restore(records, FirstState.INDEX, FirstState.TERM);
    }

    /** The topics that are restored. Pins and offsets of any other would refer to nothing. */
    private List<Topic> topics() {
        return backup.topics().stream().filter(topic -> !isForOtherShards(topic)).toList();
    }

    /** The offsets topic has a partition for each shard. If omitted, it is created on demand. */
    private boolean isForOtherShards(Topic topic) {
        return topic.internal()
                && topic.name().equals(OffsetsTopic.NAME)
                && topic.partitions().size() != shardCount;
    }

    /** Also the metadata's version: nodes that only know that one may still be among them. */
    private void addRules(List<MetadataRecord> records) {
        Rules rules = backup.rules();
        rules.featureLevels()
                .forEach((feature, level) -> records.add(new FeatureLevelChanged(feature, level)));
        for (BrokerSetting setting : rules.brokerSettings()) {
            records.add(
                    new BrokerConfigChanged(
                            setting.brokerId(), setting.name(), Optional.of(setting.value())));
        }
        for (GroupConfig config : rules.groupConfigs()) {
            records.add(
                    new GroupConfigChanged(
                            config.groupId(), config.name(), Optional.of(config.value())));
        }
        rules.acls().forEach(acl -> records.add(new AclCreated(acl)));
        rules.memberships().forEach(one -> records.add(new MembershipChanged(one, true)));
        for (Quota quota : rules.quotas()) {
            records.add(new QuotaChanged(quota.entity(), quota.name(), Optional.of(quota.value())));
        }
        for (UserCredential user : rules.credentials()) {
            records.add(ScramCredentialChanged.of(user.user(), user.credential()));
        }
    }

    /** Follows the topics, which pins refer to. */
    private void addBalancing(List<MetadataRecord> records) {
        Balancing balancing = backup.rules().balancing();
        records.add(
                new BalancerPolicyChanged(
                        new BalancerPolicy(
                                balancing.automatic(), balancing.paused(), balancing.excluded())));
        for (Topic topic : topics()) {
            List<Integer> pinned = balancing.pinned().get(topic.id());
            if (pinned != null) {
                records.add(new PartitionsPinned(topic.id(), pinned, true));
            }
        }
    }

    private void addMirrors(List<MetadataRecord> records) {
        Set<UUID> restored = topics().stream().map(Topic::id).collect(Collectors.toSet());
        backup.rules().mirrors().stream()
                .filter(fact ->
                        !(fact instanceof MirroredTopic topic)
                                || restored.contains(topic.topicId()))
                .forEach(fact -> records.add(new MirrorChanged(fact)));
    }

    private void addTiers(List<MetadataRecord> records) {
        ClusterBackup.Tiers tiers = backup.tiers();
        List<TierFact> facts = new ArrayList<>();
        tiers.pointers().forEach((partition, at) -> facts.add(new TierFact.Pointer(partition, at)));
        tiers.tombstones().forEach(tier -> facts.add(new TierFact.Tombstone(tier, true)));
        tiers.formerlyCompacted().forEach(id -> facts.add(new TierFact.CompactionEnded(id)));
        tiers.kept().topics().forEach(topic -> facts.add(new TierFact.Kept(topic)));
        tiers.kept()
                .pointers()
                .forEach((partition, at) -> facts.add(new TierFact.Pointer(partition, at)));
        facts.addAll(restoredTopics());
        facts.forEach(fact -> records.add(new TierChanged(fact)));
    }

    /**
     * A producer that has outlived the former cluster is ahead of the restored records. These ends
     * also cover the records of earlier restores, so a backup need not name those.
     */
    private List<TierFact> restoredTopics() {
        if (!Capability.RESTORED_PRODUCERS.isSupportedBy(backup)) {
            return List.of();
        }
        Map<UUID, Map<TopicIdPartition, TierPointer>> pointers = new HashMap<>();
        backup.tiers()
                .pointers()
                .forEach((id, at) ->
                        pointers.computeIfAbsent(id.topicId(), topic -> new HashMap<>())
                                .put(id, at));
        List<TierFact> facts = new ArrayList<>();
        for (Topic topic : topics()) {
            Map<TopicIdPartition, TierPointer> ofTopic = pointers.get(topic.id());
            if (ofTopic != null) {
                int lowestEpoch =
                        topic.partitions().stream()
                                .mapToInt(Partition::leaderEpoch)
                                .min()
                                .orElse(0);
                facts.add(TierFact.Restored.of(topic.id(), lowestEpoch + EPOCHS_LEFT_OUT, ofTopic));
            }
        }
        return Collections.unmodifiableList(facts);
    }

    private static PartitionState state(Partition partition) {
        List<Integer> replicas = partition.replicas();
        // A single replica has nobody to be compared with.
        List<Integer> unclean = replicas.size() == 1 ? List.of() : replicas;
        return new PartitionState(
                replicas,
                List.of(replicas.get(0)),
                List.of(),
                PartitionImage.NO_LEADER,
                partition.leaderEpoch() + EPOCHS_LEFT_OUT,
                0,
                partition.adding(),
                partition.removing(),
                unclean,
                0,
                0,
                0);
    }

    Map<Integer, ShardImage> shards() {
        Map<UUID, Topic> topics = new HashMap<>();
        topics().forEach(topic -> topics.put(topic.id(), topic));
        Map<Integer, List<ShardRecord>> records = new TreeMap<>();
        // Also a shard without groups: the brokers may have state of a share group that the backup
        // lacks.
        IntStream.range(0, shardCount).forEach(shard -> records.put(shard, new ArrayList<>()));
        for (Group group : backup.groups()) {
            int shard = KeyHash.partition(group.id().getBytes(UTF_8), shardCount);
            records.computeIfAbsent(shard, s -> new ArrayList<>()).addAll(records(group, topics));
        }
        Map<Integer, ShardImage> shards = new TreeMap<>();
        records.forEach((shard, all) ->
                shards.put(
                        shard,
                        ShardImage.restored(FirstState.INDEX, FirstState.TERM, firstBatch(), all)));
        return shards;
    }

    private long firstBatch() {
        return nowMillis * BATCHES_PER_MILLI;
    }

    /** Partitions that are made later are then new to the group (rule 19 of groups). */
    private List<ShardRecord> records(Group group, Map<UUID, Topic> topics) {
        if (group.shareOffsets().isPresent()) {
            return ShareGroupRecords.snapshot(
                    ShareGroupBackup.restored(
                            group.id(), group.shareOffsets().get(), topics, firstBatch()),
                    nowMillis);
        }
        Map<TopicIdPartition, CommittedOffset> offsets = new HashMap<>();
        Map<UUID, Integer> partitionCounts = new HashMap<>();
        group.offsets()
                .forEach((partition, at) -> {
                    Topic topic = topics.get(partition.topicId());
                    if (topic != null) {
                        partitionCounts.put(topic.id(), topic.partitions().size());
                        offsets.put(
                                partition,
                                new CommittedOffset(
                                        at.offset(),
                                        at.leaderEpoch(),
                                        at.metadata(),
                                        at.committedAtMillis(),
                                        OffsetAuthor.parse(at.author())));
                    }
                });
        List<String> names =
                partitionCounts.keySet().stream()
                        .flatMap(id -> Stream.ofNullable(topics.get(id)))
                        .map(Topic::name)
                        .sorted()
                        .toList();
        return List.of(
                new GroupChanged(group.id(), 1, "restored from a backup", Map.of(), nowMillis),
                new TopicsKnown(group.id(), new KnownTopics(names, List.of(), partitionCounts)),
                new OffsetsCommitted(group.id(), offsets));
    }
}
