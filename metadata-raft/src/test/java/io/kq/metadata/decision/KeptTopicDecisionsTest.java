package io.kq.metadata.decision;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kq.metadata.decision.MetadataOperation.AlterBrokerConfigs;
import io.kq.metadata.decision.MetadataOperation.AlterTopicConfigs;
import io.kq.metadata.decision.MetadataOperation.CreateTopic;
import io.kq.metadata.decision.MetadataOperation.DeleteTopic;
import io.kq.metadata.image.ImageRecords;
import io.kq.metadata.image.ImageTransition;
import io.kq.metadata.image.Images;
import io.kq.metadata.image.MetadataImage;
import io.kq.metadata.record.FeatureLevel;
import io.kq.metadata.record.MetadataRecord;
import io.kq.metadata.record.MetadataRecord.BrokerConfigChanged;
import io.kq.metadata.record.MetadataRecord.FeatureLevelChanged;
import io.kq.metadata.record.MetadataRecord.TierChanged;
import io.kq.metadata.record.RecordSize;
import io.kq.metadata.record.TierFact;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.TopicIdPartition;
import io.kq.protocol.tier.KeptPositions;
import io.kq.protocol.tier.KeptTopic;
import io.kq.protocol.tier.TierId;
import io.kq.protocol.tier.TierMode;
import io.kq.protocol.tier.TierPointer;
import io.kq.runtime.RandomSource;
import io.kq.runtime.heap.StoreHeap;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class KeptTopicDecisionsTest {

    private static final long DAY = Duration.ofDays(1).toMillis();
    private static final TierPointer UPLOADED = new TierPointer(7, 1, "m", 3, 10, 0, 100);

    private final RandomSource random = RandomSource.seeded(1);
    private final TopicDecisions topics =
            new TopicDecisions(
                    new TopicDefaults(1, 1, 1, new TierConfigs(true, "delete")),
                    new PartitionLimits(BrokerCapacity.UNLIMITED));
    private KeptTopicDecisions decisions = new KeptTopicDecisions(topics, Optional.empty());
    private MetadataImage image = cluster(8, 8);
    private long nowMillis = image.cluster().createdAtMillis() + DAY;

    private static MetadataImage cluster(int version, int defaults) {
        return Images.with(
                Images.withBrokers(0),
                new FeatureLevelChanged(FeatureLevel.METADATA, version),
                new FeatureLevelChanged(FeatureLevel.DEFAULTS, defaults));
    }

    private Turn turn() {
        return new Turn(nowMillis, 1, random);
    }

    /** Through a snapshot, which must lose nothing. */
    private <R> R apply(Decision<R> decision) {
        assertThat(RecordSize.boundBytes(decision.records())).isLessThan(1 << 20);
        MetadataImage next = ImageTransition.applyStrictly(image, decision.records()).after();
        List<MetadataRecord> snapshot = new ArrayList<>();
        ImageRecords.of(next).forEachRemaining(snapshot::add);
        image = ImageRecords.restore(snapshot, 1, 1);
        assertThat(image.tiers()).isEqualTo(next.tiers());
        return decision.reply();
    }

    /** Its last partition has uploaded nothing. */
    private TierId createAndDelete(String name, int partitions) {
        CreateTopic creation =
                new CreateTopic(
                        name,
                        partitions,
                        1,
                        List.of(),
                        Map.of("remote.storage.enable", "true"),
                        false,
                        false);
        UUID id = apply(topics.create(creation, new ValidatedTopics(), image, turn())).topicId();
        image =
                Images.with(
                        image,
                        IntStream.range(0, partitions - 1)
                                .mapToObj(i ->
                                        new TierChanged(
                                                new TierFact.Pointer(
                                                        new TopicIdPartition(id, i), UPLOADED)))
                                .toArray(MetadataRecord[]::new));
        delete(name);
        return UPLOADED.tier(id);
    }

    private void delete(String name) {
        apply(decisions.delete(new DeleteTopic(name, false), image, turn()));
    }

    private UUID restore(String name, Optional<UUID> id, String newName) {
        return apply(
                decisions.restore(new RestoreTopic(name, id, newName, 0, Map.of()), image, turn()));
    }

    private void commit(TierCommit commit) {
        assertThat(
                        apply(
                                        TierDecisions.commit(
                                                new CommitTiers(0, List.of(commit)), image, turn()))
                                .get(0))
                .isEmpty();
    }

    @Test
    void aDeletedTopicTakesItsNextManifestFromLevelTenUntilItIsRestored() {
        TopicIdPartition id = new TopicIdPartition(createAndDelete("t", 2).topicId(), 0);
        assertThat(publishForDeleted(id, 1)).contains(ErrorCode.UPGRADE_NEEDED);

        image = Images.with(image, new FeatureLevelChanged(FeatureLevel.METADATA, 10));
        assertThat(publishForDeleted(id, 2)).contains(ErrorCode.FAILED_PRECONDITION);
        assertThat(publishForDeleted(id, 1)).isEmpty();

        TopicIdPartition restored = new TopicIdPartition(restore("t", Optional.empty(), "t"), 0);
        assertThat(image.tiers().pointer(restored).orElseThrow().manifest()).isEqualTo("trimmed");
        assertThat(publishForDeleted(id, 2)).contains(ErrorCode.FAILED_PRECONDITION);
        assertThat(publishForDeleted(restored, 2)).contains(ErrorCode.FAILED_PRECONDITION);
    }

    private Optional<ErrorCode> publishForDeleted(TopicIdPartition id, int sequencesLater) {
        TierPointer next =
                new TierPointer(
                        UPLOADED.generation(),
                        UPLOADED.sequence() + sequencesLater,
                        "trimmed",
                        UPLOADED.startOffset(),
                        UPLOADED.endOffset(),
                        UPLOADED.lastEpoch(),
                        1);
        TierCommit commit = new TierCommit.Publish(id, TierCommit.Publish.DELETED_TOPIC, next);
        return apply(TierDecisions.commit(new CommitTiers(0, List.of(commit)), image, turn()))
                .get(0)
                .map(RejectedException::code);
    }

    @Test
    void aRestoreRecordsWhereTheInheritedRecordsEndFromLevelTen() {
        createAndDelete("t", 3);
        restore("t", Optional.empty(), "t");
        assertThat(image.tiers().restored()).isEmpty();

        image = cluster(10, 8);
        createAndDelete("t", 3);
        UUID id = restore("t", Optional.empty(), "u");
        assertThat(image.tiers().restored().values())
                .singleElement()
                .satisfies(restored -> {
                    assertThat(restored.topicId()).isEqualTo(id);
                    assertThat(restored.leaderEpoch()).isEqualTo(1);
                    assertThat(IntStream.range(0, 4).mapToObj(restored::endOffset))
                            .containsExactly(10L, 10L, 0L, 0L);
                });

        delete("u");
        assertThat(image.tiers().restored()).isEmpty();
    }

    @Test
    void aTierEndsOnlyAfterADayByTheControllersClock() {
        TierId tier = createAndDelete("t", 2);
        nowMillis += DAY - 1;
        commit(new TierCommit.Expired(tier.topicId()));
        assertThat(image.tiers().isInUse(tier)).isTrue();
        assertThat(image.tiers().tombstones()).isEmpty();

        nowMillis++;
        commit(new TierCommit.Expired(tier.topicId()));

        assertThat(image.tiers().isInUse(tier)).isFalse();
        assertThat(image.tiers().tombstones()).containsExactly(tier);
        assertThatThrownBy(() -> restore("t", Optional.empty(), "t"))
                .hasMessageContaining("no deleted topic 't'");
    }

    @Test
    void allPartitionsStayInTheFirstTierThroughTwoRestoresAndALateExpiry() {
        TierId tier = createAndDelete("t", 2);
        restore("t", Optional.empty(), "u");
        delete("u");
        UUID id = restore("u", Optional.empty(), "v");
        nowMillis += DAY;

        commit(new TierCommit.Expired(tier.topicId()));
        commit(
                new TierCommit.Publish(
                        new TopicIdPartition(id, 0), 2, new TierPointer(7, 2, "n", 3, 20, 2, 200)));
        commit(new TierCommit.AdvanceStart(new TopicIdPartition(id, 1), 2, 0));

        assertThat(image.tiers().pointersOf(id).values())
                .map(pointer -> pointer.tier(id))
                .containsExactly(tier, tier);
        assertThat(image.tiers().isInUse(tier)).isTrue();
        assertThat(image.tiers().tombstones()).isEmpty();
        delete("v");
        apply(KeptTopicDecisions.purge(new PurgeTopic("v", Optional.empty()), image));
        assertThat(image.tiers().tombstones()).containsExactly(tier);
    }

    private UUID restoreFromBackup() {
        KeptTopic kept =
                new KeptTopic(
                        new UUID(9, 9),
                        "t",
                        1,
                        1,
                        0,
                        Map.of(),
                        false,
                        0,
                        DAY,
                        KeptTopic.Details.NONE);
        image =
                Images.with(
                        image,
                        new BrokerConfigChanged(
                                BrokerConfigChanged.ALL,
                                TierMode.BACKUP_SETTING,
                                Optional.of("true")),
                        new TierChanged(new TierFact.Kept(kept)),
                        new TierChanged(
                                new TierFact.Pointer(
                                        new TopicIdPartition(kept.id(), 0), UPLOADED)));
        return restore("t", Optional.empty(), "t");
    }

    @Test
    void aBackupGoesOnAsATierIfOneChangeTiersTheTopicAndOptsItOut() {
        UUID id = restoreFromBackup();
        AlterTopicConfigs both =
                new AlterTopicConfigs(
                        "t",
                        Map.of(
                                TierMode.BACKUP_SETTING,
                                Optional.of("false"),
                                "remote.storage.enable",
                                Optional.of("true")),
                        false);

        apply(
                ConfigDecisions.alter(
                        both, image, StoreHeap.UNLIMITED, new TierConfigs(true, "delete")));

        assertThat(image.tiers().pointersOf(id)).hasSize(1);
        assertThat(image.tiers().tombstones()).isEmpty();
    }

    @Test
    void aRestoreThatOvertakesTurningTheBackupOffKeepsItOn() {
        AlterBrokerConfigs off =
                new AlterBrokerConfigs(
                        BrokerConfigChanged.ALL,
                        Map.of(TierMode.BACKUP_SETTING, Optional.of("false")),
                        false);
        restoreFromBackup();

        assertThatThrownBy(() -> KeptTopicDecisions.protectRestored(off, image, turn()))
                .hasMessageContaining("just restored");
        nowMillis += Duration.ofSeconds(10).toMillis();
        KeptTopicDecisions.protectRestored(off, image, turn());
    }

    @Test
    void anIdSelectsOnlyAmongDeletedTopicsOfThatName() {
        Optional<UUID> first = Optional.of(createAndDelete("t", 2).topicId());
        createAndDelete("t", 1);
        createAndDelete("other", 1);

        assertThatThrownBy(() -> restore("t", Optional.empty(), "t"))
                .hasMessageContaining("2 deleted topics");
        assertThatThrownBy(() -> restore("other", first, "other"))
                .hasMessageContaining("no deleted topic");
        restore("t", first, "t");
        assertThat(image.topic("t").orElseThrow().partitions()).hasSize(2);
    }

    @Test
    void anUpgradedClusterKeepsTopicsOnlyIfAskedAndFromLevelEight() {
        image = cluster(8, 7);
        createAndDelete("t", 2);
        assertThat(image.tiers().tombstones()).hasSize(1);

        image =
                Images.with(
                        image,
                        new BrokerConfigChanged(
                                BrokerConfigChanged.ALL,
                                TierMode.BACKUP_SETTING,
                                Optional.of("true")));
        createAndDelete("t", 2);
        assertThat(image.tiers().kept().topics()).hasSize(1);

        image = cluster(8, 7);
        decisions = new KeptTopicDecisions(topics, Optional.of(Duration.ofHours(1)));
        createAndDelete("t", 2);
        assertThat(image.tiers().kept().topics()).hasSize(1);

        image = cluster(7, 7);
        createAndDelete("t", 2);
        assertThat(image.tiers().kept().topics()).isEmpty();
    }

    @Test
    void noRecordIsPurgedToMakeRoomAndTheLargestTopicFitsOneBatch() {
        image = cluster(10, 8);
        int size = TopicDecisions.PARTITION_COUNT_MAX;
        for (int i = 0; i < KeptTopicDecisions.PARTITIONS_MAX / size; i++) {
            createAndDelete("t" + i, size);
        }

        assertThatThrownBy(() -> createAndDelete("last", size))
                .hasMessageContaining("kq topics purge");
        assertThatThrownBy(() -> decisions.delete(new DeleteTopic("last", true), image, turn()))
                .hasMessageContaining("kq topics purge");

        restore("t0", Optional.empty(), "t0");
        delete("last");
        assertThat(image.tiers().tombstones()).isEmpty();
        assertThat(image.tiers().pointers()).hasSize(size - 1);
    }

    @Test
    void emptyTopicsMakeRoomAndCanAlwaysBeDeleted() {
        createAndDelete("empty", 1);
        List<MetadataRecord> others = new ArrayList<>();
        for (int i = 1; i < KeptTopicDecisions.TOPICS_MAX; i++) {
            KeptTopic topic =
                    new KeptTopic(
                            new UUID(9, i),
                            "t",
                            1,
                            1,
                            0,
                            Map.of(),
                            false,
                            0,
                            DAY,
                            KeptTopic.Details.NONE);
            others.add(new TierChanged(new TierFact.Kept(topic)));
            others.add(
                    new TierChanged(
                            new TierFact.Pointer(new TopicIdPartition(topic.id(), 0), UPLOADED)));
        }
        image = ImageTransition.applyStrictly(image, others).after();

        createAndDelete("last", 2);
        createAndDelete("empty", 1);

        assertThat(image.tiers().kept().topics().values())
                .hasSize(KeptTopicDecisions.TOPICS_MAX)
                .noneMatch(topic -> topic.name().equals("empty"));
        assertThatThrownBy(() -> createAndDelete("more", 2)).hasMessageContaining("10000 topics");
    }

    private TierId beginCopy() {
        var details = new KeptTopic.Details(KeptPositions.NONE, 0, false, 5, true);
        var copy =
                new KeptTopic(
                        random.nextUuid(),
                        "t",
                        1,
                        1,
                        0,
                        Map.of("remote.storage.enable", "true"),
                        false,
                        0,
                        0,
                        details);
        apply(new KeptTopicOperation.BeginCopy(copy, 7).decide(decisions, image, turn()));
        return new TierId(copy.id(), 7);
    }

    @Test
    void onlyACompleteCopyIsRestoredAndAnAbandonedOneIsPurged() {
        image = cluster(9, 9);
        TierId abandoned = beginCopy();
        UUID copy = beginCopy().topicId();
        assertThat(image.tiers().tombstones()).containsExactly(abandoned);
        assertThatThrownBy(() ->
                        new KeptTopicOperation.EndCopy(abandoned.topicId(), true)
                                .decide(decisions, image, turn()))
                .hasMessageContaining("purged");

        apply(
                new KeptTopicOperation.PartitionCopied(new TopicIdPartition(copy, 0), UPLOADED)
                        .decide(decisions, image, turn()));
        assertThatThrownBy(() -> restore("t", Optional.empty(), "u"))
                .hasMessageContaining("incomplete");

        apply(new KeptTopicOperation.EndCopy(copy, true).decide(decisions, image, turn()));
        UUID restored = restore("t", Optional.empty(), "u");
        assertThat(image.tiers().pointersOf(restored).values())
                .map(TierPointer::endOffset)
                .containsExactly(10L);
    }
}
