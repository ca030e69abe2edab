package io.kq.broker.share;

import static io.kq.broker.share.HoldingGroups.Knowledge.CURRENT;
import static io.kq.broker.share.HoldingGroups.Knowledge.RECORDED;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kq.broker.doubles.HandMadeMetadata;
import io.kq.broker.partition.core.share.Range;
import io.kq.broker.partition.core.share.ShareSnapshot;
import io.kq.broker.partition.core.share.ShareTotals;
import io.kq.broker.share.HoldingGroups.Group;
import io.kq.broker.share.HoldingGroups.Knowledge;
import io.kq.broker.share.HoldingGroups.Lookup;
import io.kq.metadata.group.ShareStart;
import io.kq.metadata.image.JobHoldSettings;
import io.kq.metadata.image.TopicImage;
import io.kq.metadata.record.FeatureLevel;
import io.kq.metadata.record.MetadataRecord.BrokerConfigChanged;
import io.kq.metadata.record.MetadataRecord.FeatureLevelChanged;
import io.kq.metadata.record.MetadataRecord.MirrorChanged;
import io.kq.protocol.RejectedException;
import io.kq.protocol.TopicIdPartition;
import io.kq.protocol.config.JobHolders;
import io.kq.protocol.config.TopicConfig;
import io.kq.protocol.mirror.MirrorLink;
import io.kq.protocol.mirror.MirrorSelection;
import io.kq.protocol.mirror.MirroredTopic;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/** What a topic records about its holders. */
class HoldRecorderTest {

    private static final String HOLDERS = "share.retention.holders";
    private static final String ORIGIN = "origin=00000000-0000-4000-0000-000000000001@0";
    private static final long DAY = Duration.ofDays(1).toMillis();

    private final HandMadeMetadata metadata = new HandMadeMetadata();

    private TopicImage topic(String stored) {
        metadata.topic("jobs", stored.isEmpty() ? Map.of() : Map.of(HOLDERS, stored), 1);
        return metadata.image().topic("jobs").orElseThrow();
    }

    private static Group group(
            String id, boolean delays, Knowledge knowledge, TopicImage... reads) {
        Map<TopicIdPartition, ShareStart> starts = new HashMap<>();
        for (TopicImage topic : reads) {
            starts.put(new TopicIdPartition(topic.id(), 0), new ShareStart(1, 0));
        }
        return new Group(id, delays, knowledge, starts);
    }

    private Map<String, Optional<String>> changes(
            TopicImage topic, long nowMillis, Group... groups) {
        return HoldRecorder.changes(
                topic, new Lookup(metadata.image(), List.of(groups)), false, 500, nowMillis);
    }

    private static Map<String, Optional<String>> holders(String value) {
        return Map.of(HOLDERS, Optional.of(value));
    }

    @Test
    void recordsTheGroupsWithDelaysThatReadTheTopic() {
        TopicImage topic = topic("");

        assertThat(
                        changes(
                                topic,
                                0,
                                group("a,b=c", true, CURRENT, topic),
                                group("elsewhere", true, CURRENT),
                                group("plain", false, CURRENT, topic)))
                .isEqualTo(holders(ORIGIN + ",hold.ms=500,group=a%2Cb%3Dc"));
    }

    @Test
    void keepsAGroupUntilItsCoordinatorConfirmsThatItLeftTheTopic() {
        TopicImage topic = topic(ORIGIN + ",hold.ms=500,group=a");

        assertThat(changes(topic, 0, group("a", false, CURRENT, topic))).isEmpty();
        assertThat(changes(topic, 0, group("a", false, RECORDED))).isEmpty();
        assertThat(changes(topic, 0, group("a", false, RECORDED), group("b", true, CURRENT, topic)))
                .isEqualTo(holders(ORIGIN + ",hold.ms=500,group=a,group=b"));
        assertThat(changes(topic, 0, group("a", true, CURRENT)))
                .isEqualTo(holders(ORIGIN + ",hold.ms=500"));
    }

    @Test
    void aCopyWaitsForItsGroupsAndKeepsTheLongerHoldOfItsOriginal() {
        TopicImage copy = topic("origin=other@1,hold.ms=900,group=a");

        assertThat(HoldPolicy.of(copy, metadata.image(), -1).millis()).isEqualTo(900);
        assertThat(changes(copy, 6 * DAY, group("a", true, CURRENT))).isEmpty();
        assertThat(changes(copy, 8 * DAY, group("a", true, CURRENT)))
                .containsEntry(HOLDERS, Optional.of(ORIGIN + ",hold.ms=900,copied=true"));
        assertThat(changes(copy, 0, group("a", false, CURRENT, copy)))
                .isEqualTo(holders(ORIGIN + ",hold.ms=900,group=a,copied=true"));
    }

    @Test
    void aConcurrentWriteDoesNotUndoARelease() {
        String held = ORIGIN + ",hold.ms=500";

        assertThat(
                        JobHolders.merge(
                                held + ",released=0:9@1/1:9@1",
                                held + ",group=a,released=0:5@1/1:5@2"))
                .isEqualTo(held + ",group=a,released=0:9@1/1:5@2");
        assertThat(JobHolders.merge("origin=other@1,hold.ms=1,released=0:9@1", held))
                .isEqualTo(held);
    }

    @Test
    void aSkipChangesNothingElseAndOutlastsOtherWrites() {
        String held = ORIGIN + ",hold.ms=500,group=a";
        String skipped = JobHolders.merge(held, JobHolders.skip(1, 9));

        assertThat(skipped).isEqualTo(held + ",skipped=1:9");
        assertThat(JobHolders.merge(skipped, held)).isEqualTo(skipped);
        assertThat(JobHolders.merge(skipped, JobHolders.skip(129, 5))).isEqualTo(skipped);
        assertThat(JobHolders.parse(skipped).orElseThrow().skippedEnd(129)).isEqualTo(9);
        assertThat(JobHolders.merge("", JobHolders.skip(1, 9))).isEmpty();
        assertThat(changes(topic("origin=other@1,hold.ms=500,skipped=1:9"), 0))
                .isEqualTo(holders(ORIGIN + ",hold.ms=500,skipped=1:9,copied=true"));
    }

    private TopicImage mirrored(String stored, MirroredTopic.State state) {
        metadata.apply(new FeatureLevelChanged(FeatureLevel.DEFAULTS, FeatureLevel.METADATA_0_6));
        UUID id = topic(stored).id();
        MirrorSelection onlyA =
                new MirrorSelection(
                        List.of(), List.of(), List.of("a"), List.of(), Set.of(), false, 0);
        metadata.apply(
                new MirrorChanged(
                        new MirrorLink("dr", "source", 1, onlyA, MirrorLink.State.ACTIVE, 0)));
        metadata.apply(
                new MirrorChanged(
                        new MirroredTopic(id, "dr", "source-id", 0, 0, false, state, List.of())));
        return metadata.image().topic(id).orElseThrow();
    }

    @Test
    void anOldStandbyKeepsTheJobsOfAGroupThatItsMirrorLeavesOut() {
        TopicImage standby =
                mirrored("origin=other@1,hold.ms=500,group=b", MirroredTopic.State.MIRRORING);
        var nobody =
                new HoldingGroups.Readers(new Lookup(metadata.image(), List.of()), List.of(), 0);

        assertThat(
                        nobody.awaitsGroups(
                                standby, HoldPolicy.of(standby, metadata.image(), 500), 30 * DAY))
                .isTrue();
    }

    @Test
    void aPromotedTopicWaitsForEachGroupOfItsSource() {
        String inherited = "origin=other@1,hold.ms=500,group=a,group=b";
        TopicImage copy = mirrored(inherited, MirroredTopic.State.PROMOTED);
        Group a = group("a", true, CURRENT, copy);

        assertThat(changes(copy, 30 * DAY, a, group("b", false, CURRENT))).isEmpty();
        assertThat(changes(copy, 30 * DAY, a, group("b", false, RECORDED))).isEmpty();
        assertThat(changes(copy, 30 * DAY, a, group("c", true, CURRENT, copy)))
                .isEqualTo(holders(inherited + ",group=c"));
        assertThat(changes(copy, 30 * DAY, a, group("b", false, CURRENT, copy)))
                .isEqualTo(
                        holders(ORIGIN + ",hold.ms=500,group=a,group=b,strict=true,copied=true"));
    }

    @Test
    void aLostHoldWaitsUntilItsGroupHasAPositionInEveryPartition() {
        metadata.topic("jobs", Map.of(HOLDERS, "origin=lost,hold.ms=500,group=a"), 1, 1);
        TopicImage topic = metadata.image().topic("jobs").orElseThrow();
        Group inOne = group("a", true, CURRENT, topic);
        assertThat(changes(topic, 0, inOne)).isEmpty();

        Map<TopicIdPartition, ShareStart> both = new HashMap<>(inOne.starts());
        both.put(new TopicIdPartition(topic.id(), 1), new ShareStart(1, 0));

        assertThat(changes(topic, 0, new Group("a", true, CURRENT, both)))
                .isEqualTo(holders(ORIGIN + ",hold.ms=500,group=a,copied=true"));
    }

    @Test
    void onlyASettingForAllBrokersTurnsAStrictHoldOff() {
        TopicImage topic = topic(ORIGIN + ",hold.ms=500,strict=true");
        assertThat(HoldPolicy.of(topic, metadata.image(), -1).millis()).isEqualTo(500);

        metadata.apply(
                new BrokerConfigChanged(
                        BrokerConfigChanged.ALL, QueueHolds.SETTING, Optional.of("-1")));

        assertThat(HoldPolicy.of(topic, metadata.image(), -1).millis()).isEqualTo(-1);
    }

    @Test
    void aSnapshotOfAnEarlierReleaseShowsItsStartByItsCounts() {
        ShareTotals fifteenFinished = new ShareTotals(8, 100, 4, 2, 1);
        List<Range> twoOpen = List.of(new Range(20, 22, Range.State.AVAILABLE, 0, 0, "", 0));

        assertThat(
                        new ShareSnapshot(24, 0, twoOpen, fifteenFinished)
                                .withParked(3)
                                .skippedJobsEnd(0))
                .isEqualTo(4);
        assertThat(new ShareSnapshot(15, 0, List.of(), fifteenFinished).skippedJobsEnd(0)).isZero();
        assertThat(ShareSnapshot.startingAt(9, 0, ShareSnapshot.Skipped.NO_JOBS).skippedJobsEnd(0))
                .isZero();
    }

    @Test
    void aTruncationDoesNotLowerAStartThatTheTopicHasRecorded() {
        ShareSnapshot fromTen =
                new ShareSnapshot(25, 0, List.of(), new ShareTotals(15, 0, 0, 0, 0));
        long recorded = fromTen.skippedJobsEnd(0);

        assertThat(fromTen.truncatedTo(18).skippedJobsEnd(recorded)).isEqualTo(10);
        assertThat(fromTen.truncatedTo(7).skippedJobsEnd(recorded)).isEqualTo(7);
    }

    @Test
    void aReleaseCoversNoRecordThatReusesItsOffsets() {
        TopicImage topic = topic(ORIGIN + ",hold.ms=500,released=0:9@1");
        HoldPolicy policy = HoldPolicy.of(topic, metadata.image(), 500);

        assertThat(policy.releasedEnd(topic, 0, epoch -> 20)).isEqualTo(9);
        assertThat(policy.releasedEnd(topic, 0, epoch -> 4)).as("after a truncation").isEqualTo(4);
        assertThat(policy.releasedEnd(topic, 1, epoch -> 20)).isZero();
    }

    @Test
    void aWritableCopyDropsTheReleasesOfItsOriginal() {
        TopicImage copy = topic("origin=other@1,hold.ms=500,released=0:9@1");

        assertThat(HoldPolicy.of(copy, metadata.image(), 500).releasedEnd(copy, 0, epoch -> 20))
                .isZero();
        assertThat(changes(copy, 0)).isEqualTo(holders(ORIGIN + ",hold.ms=500,copied=true"));
    }

    @Test
    void aMalformedValueIsRejected() {
        assertThatThrownBy(() ->
                        TopicConfig.checkAll(Map.of(HOLDERS, ORIGIN + ",hold.ms=1,released=0:")))
                .isInstanceOf(RejectedException.class);
        assertThatThrownBy(() -> TopicConfig.checkAll(Map.of(HOLDERS, "workers")))
                .hasMessageContaining("set it to none");
        assertThatThrownBy(
                        () -> TopicConfig.checkAll(Map.of(HOLDERS, ORIGIN + ",hold.ms=1,group=%")))
                .isInstanceOf(RejectedException.class);
    }

    @Test
    void theHoldOfACopyNeedsNoOtherConfig() {
        TopicImage copy = topic(ORIGIN + ",hold.ms=900,copied=true");

        assertThat(HoldPolicy.of(copy, metadata.image(), -1).millis()).isEqualTo(900);
        assertThat(changes(copy, 0)).isEmpty();
    }

    @Test
    void anOlderClusterRecordsThatItHasBecomeStrict() {
        TopicImage topic = topic(ORIGIN + ",hold.ms=500");
        assertThat(HoldPolicy.of(topic, metadata.image(), 500).strict()).isFalse();

        metadata.apply(
                new BrokerConfigChanged(
                        BrokerConfigChanged.ALL, JobHoldSettings.STRICT, Optional.of("true")));

        assertThat(changes(topic, 0)).isEqualTo(holders(ORIGIN + ",hold.ms=500,strict=true"));
    }

    @Test
    void aCopyStaysStrictInAClusterThatIsNot() {
        TopicImage copy = topic("origin=other@1,hold.ms=500,strict=true");
        String adopted = ORIGIN + ",hold.ms=500,strict=true,copied=true";

        assertThat(HoldPolicy.of(copy, metadata.image(), -1).strict()).isTrue();
        assertThat(changes(copy, 0)).isEqualTo(holders(adopted));
        assertThat(JobHolders.merge(adopted, ORIGIN + ",hold.ms=500")).isEqualTo(adopted);
    }
}
