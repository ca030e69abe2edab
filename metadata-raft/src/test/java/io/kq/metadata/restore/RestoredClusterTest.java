package io.kq.metadata.restore;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.kq.metadata.decision.ElectionDecisions;
import io.kq.metadata.group.ShareStart;
import io.kq.metadata.image.ImageRecords;
import io.kq.metadata.image.MetadataImage;
import io.kq.metadata.image.PartitionImage;
import io.kq.metadata.image.ProducerIdRange;
import io.kq.metadata.record.FeatureLevel;
import io.kq.metadata.record.MetadataRecord;
import io.kq.metadata.record.TierFact;
import io.kq.metadata.shard.CommittedOffset;
import io.kq.metadata.shard.GroupImage;
import io.kq.metadata.shard.ShardImage;
import io.kq.protocol.OffsetsTopic;
import io.kq.protocol.TopicIdPartition;
import io.kq.protocol.backup.BackupText;
import io.kq.protocol.backup.ClusterBackup;
import io.kq.protocol.backup.ClusterBackup.Balancing;
import io.kq.protocol.backup.ClusterBackup.Group;
import io.kq.protocol.backup.ClusterBackup.Offset;
import io.kq.protocol.backup.ClusterBackup.Partition;
import io.kq.protocol.backup.ClusterBackup.Rules;
import io.kq.protocol.backup.ClusterBackup.ShareOffset;
import io.kq.protocol.backup.ClusterBackup.Topic;
import io.kq.protocol.record.KeyHash;
import io.kq.protocol.tier.TierPointer;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class RestoredClusterTest {

    private static final UUID TRUCKS = new UUID(1, 2);
    private static final UUID GONE = new UUID(3, 4);
    private static final long NOW = 1_795_580_553_775L;

    private static final ClusterBackup BACKUP =
            new ClusterBackup(
                    "old",
                    NOW - 1,
                    Rules.NONE,
                    List.of(
                            new Topic(
                                    "trucks",
                                    TRUCKS,
                                    List.of(
                                            new Partition(List.of(2, 0, 1), 7),
                                            new Partition(List.of(1), 3)),
                                    Map.of("retention.ms", "1"),
                                    false,
                                    5)),
                    List.of(
                            new Group(
                                    "drivers",
                                    Map.of(
                                            new TopicIdPartition(TRUCKS, 0),
                                            new Offset(120, 7, "words", 9),
                                            new TopicIdPartition(GONE, 0),
                                            new Offset(1, 0, "", 9)))));

    private static final RestoredCluster RESTORED = new RestoredCluster(BACKUP, "new", 4, NOW);

    @Test
    void hasTheTopicsUnderTheirIds() {
        MetadataImage image = RESTORED.metadata();
        assertThat(image.cluster().id()).isEqualTo("new");
        assertThat(image.cluster().coordinationShardCount()).isEqualTo(4);
        assertThat(image.topic("trucks").orElseThrow().id()).isEqualTo(TRUCKS);
        assertThat(image.topic("trucks").orElseThrow().configs())
                .containsEntry("retention.ms", "1");
        assertThat(image.brokers()).isEmpty();
    }

    @Test
    void letsTheLargestLogLeadOnceAllReplicasAreBack() {
        PartitionImage partition = partition(0);
        assertThat(partition.replicas()).containsExactly(2, 0, 1);
        assertThat(partition.problem()).isEmpty();
        assertThat(ElectionDecisions.waitsForUnclean(partition)).isTrue();
        assertThat(partition.unclean()).containsExactlyInAnyOrder(0, 1, 2);
    }

    @Test
    void letsASingleReplicaLeadAtOnce() {
        assertThat(partition(1).isr()).containsExactly(1);
        assertThat(partition(1).unclean()).isEmpty();
        assertThat(partition(1).problem()).isEmpty();
    }

    @Test
    void usesNoEpochAndNoProducerIdTwice() {
        assertThat(partition(0).leaderEpoch()).isEqualTo(7 + RestoredCluster.EPOCHS_LEFT_OUT);
        assertThat(RESTORED.metadata().nextProducerId())
                .isGreaterThan(1_000_000_000_000_000L)
                .isLessThan(
                        new RestoredCluster(BACKUP, "new", 4, NOW + 1).metadata().nextProducerId());
    }

    @Test
    void putsGroupsWhereTheyAreLookedFor() {
        Map<Integer, ShardImage> shards = RESTORED.shards();
        assertThat(shards.values().stream().filter(shard -> !shard.groups().isEmpty())).hasSize(1);
        GroupImage group = shardOf("drivers", shards).group("drivers").orElseThrow();
        assertThat(group.offsets())
                .containsExactly(
                        Map.entry(
                                new TopicIdPartition(TRUCKS, 0),
                                new CommittedOffset(120, 7, "words", 9)));
        assertThat(group.topics().names()).containsExactly("trucks");
        assertThat(group.topics().partitionCounts()).containsExactly(Map.entry(TRUCKS, 2));
    }

    private static ShardImage shardOf(String groupId, Map<Integer, ShardImage> shards) {
        return Objects.requireNonNull(shards.get(KeyHash.partition(groupId.getBytes(UTF_8), 4)));
    }

    @Test
    void aShareGroupResumesAtItsOffsetsAboveEveryOldStateEpoch() {
        TopicIdPartition first = new TopicIdPartition(TRUCKS, 0);
        ShareOffset at = new ShareOffset(120, ShareOffset.NEW_EPOCH);
        Group jobs = Group.share("jobs", Map.of(first, at, new TopicIdPartition(GONE, 0), at));
        ClusterBackup backup = BackupText.parse(BackupText.of(BACKUP.withGroups(List.of(jobs))));

        Map<Integer, ShardImage> shards = new RestoredCluster(backup, "new", 4, NOW).shards();

        long epoch = NOW * 1_000;
        assertThat(backup.contents()).endsWith("0 consumer groups, 1 share group");
        assertThat(shardOf("jobs", shards).shareGroupOrEmpty("jobs").starts())
                .containsOnly(
                        Map.entry(first, new ShareStart(epoch, 120, 1_000_006)),
                        Map.entry(
                                new TopicIdPartition(TRUCKS, 1),
                                new ShareStart(epoch, 0, 1_000_002)));
        assertThat(shards.values())
                .hasSize(4)
                .allMatch(shard -> shard.lastBatchSequence() == epoch);
    }

    @Test
    void tellsItsProducerIdsFromThoseOfTheLostCluster() {
        MetadataImage restored = with(FeatureLevel.METADATA_LATEST);
        assertThat(ProducerIdRange.restoredStart(restored)).isEqualTo(restored.nextProducerId());

        MetadataImage born =
                ImageRecords.restore(
                        List.of(
                                new MetadataRecord.ClusterCreated("born", NOW, 4, 0),
                                new MetadataRecord.ProducerIdsAllocated(1_000_000, 0, 0)),
                        1,
                        1);
        assertThat(ProducerIdRange.restoredStart(born)).isZero();
    }

    @Test
    void keepsTheMetadatasVersionOfTheBackup() {
        assertThat(with(FeatureLevel.METADATA_FIRST).cluster().metadataVersion())
                .isEqualTo(FeatureLevel.METADATA_FIRST);
        assertThat(with(FeatureLevel.METADATA_LATEST).cluster().metadataVersion())
                .isEqualTo(FeatureLevel.METADATA_LATEST);
    }

    @Test
    void keepsTheDefaultsOfTheClusterThatWasBackedUp() {
        int version = FeatureLevel.METADATA_0_3;
        MetadataImage upgraded = with(version);
        List<MetadataRecord> bootstrapped =
                List.of(
                        new MetadataRecord.ClusterCreated("born", NOW, 4, 0),
                        new MetadataRecord.FeatureLevelChanged(FeatureLevel.METADATA, version),
                        new MetadataRecord.FeatureLevelChanged(FeatureLevel.DEFAULTS, version));

        assertThat(backedUpAndRestored(upgraded).cluster().hasDefaultsOf(version)).isFalse();
        assertThat(
                        backedUpAndRestored(ImageRecords.restore(bootstrapped, 1, 1))
                                .cluster()
                                .hasDefaultsOf(version))
                .isTrue();
    }

    private static MetadataImage backedUpAndRestored(MetadataImage image) {
        ClusterBackup backup = MetadataBackup.of(image, NOW);
        assertThat(RestoredCluster.problem(backup)).isEmpty();
        return new RestoredCluster(backup, "new", 4, NOW).metadata();
    }

    private static MetadataImage with(int version) {
        ClusterBackup backup = withVersion(version);
        assertThat(RestoredCluster.problem(backup)).isEmpty();
        return new RestoredCluster(backup, "new", 4, NOW).metadata();
    }

    @Test
    void saysThatItCannotReadANewerVersion() {
        assertThat(RestoredCluster.problem(withVersion(FeatureLevel.METADATA_LATEST + 1)))
                .hasValue(
                        "its metadata has metadata.version %d, but this version of kq supports up to %d"
                                .formatted(
                                        FeatureLevel.METADATA_LATEST + 1,
                                        FeatureLevel.METADATA_LATEST));
    }

    @Test
    void theUploadedRecordsAreInheritedFromLevelTen() {
        assertThat(restoredTopics(9)).isEmpty();
        assertThat(restoredTopics(10))
                .containsExactly(new TierFact.Restored(TRUCKS, 1_000_003, List.of(0L, 10L)));
    }

    /** Only the second partition has uploaded records. */
    private static Collection<TierFact.Restored> restoredTopics(int version) {
        Topic tiered =
                new Topic(
                        "trucks",
                        TRUCKS,
                        BACKUP.topics().get(0).partitions(),
                        Map.of("remote.storage.enable", "true"),
                        false,
                        5);
        TierPointer pointer = new TierPointer(7, 1, "m", 3, 10, 0, 100);
        ClusterBackup backup =
                new ClusterBackup(
                                "old", 1, withVersion(version).rules(), List.of(tiered), List.of())
                        .withTiers(
                                new ClusterBackup.Tiers(
                                        Map.of(new TopicIdPartition(TRUCKS, 1), pointer),
                                        Set.of(),
                                        Set.of()));
        return new RestoredCluster(backup, "new", 4, NOW).metadata().tiers().restored().values();
    }

    private static ClusterBackup withVersion(int version) {
        Rules rules =
                new Rules(
                        new TreeMap<>(Map.of(FeatureLevel.METADATA, version)),
                        List.of(),
                        List.of(),
                        List.of());
        return new ClusterBackup("old", 1, rules, BACKUP.topics(), BACKUP.groups());
    }

    private static PartitionImage partition(int number) {
        return RESTORED.metadata().topic("trucks").orElseThrow().partitions().get(number);
    }

    @Test
    void anOffsetsTopicForOtherShardsIsOmittedWithItsPinsAndOffsets() {
        UUID id = new UUID(5, 6);
        Topic offsets =
                new Topic(
                        OffsetsTopic.NAME,
                        id,
                        List.of(new Partition(List.of(0), 1)),
                        Map.of(),
                        true,
                        5);
        Rules rules =
                new Rules(
                        new TreeMap<>(Map.of(FeatureLevel.METADATA, FeatureLevel.METADATA_0_3)),
                        List.of(),
                        List.of(),
                        List.of(),
                        List.of(),
                        List.of(),
                        new Balancing(true, false, List.of(), Map.of(id, List.of(0))));
        Group monitor =
                new Group("monitor", Map.of(new TopicIdPartition(id, 0), new Offset(9, 1, "", 9)));
        ClusterBackup backup =
                new ClusterBackup("old", 1, rules, List.of(offsets), List.of(monitor));

        RestoredCluster other = new RestoredCluster(backup, "new", 4, NOW);

        assertThat(other.metadata().topics()).isEmpty();
        assertThat(other.shards().values())
                .filteredOn(shard -> !shard.groups().isEmpty())
                .singleElement()
                .satisfies(shard -> assertThat(shard.groupOrEmpty("monitor").offsets()).isEmpty());
        assertThat(new RestoredCluster(backup, "new", 1, NOW).metadata().topics())
                .containsOnlyKeys(OffsetsTopic.NAME);
    }
}
