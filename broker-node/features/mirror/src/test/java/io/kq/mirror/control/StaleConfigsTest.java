package io.kq.mirror.control;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kq.broker.partition.MirrorHolds;
import io.kq.broker.partition.TopicSettings;
import io.kq.log.retention.RetentionPolicy;
import io.kq.metadata.image.TopicImage;
import io.kq.mirror.sync.Round;
import io.kq.mirror.sync.Target;
import io.kq.mirror.work.Cancellation;
import io.kq.protocol.TopicIdPartition;
import io.kq.protocol.TopicPartition;
import io.kq.protocol.mirror.MirrorCommand;
import io.kq.protocol.mirror.MirrorDescription;
import io.kq.protocol.mirror.MirrorSelection;
import io.kq.protocol.mirror.MirrorSelection.Part;
import io.kq.runtime.ManualClock;
import io.kq.runtime.RandomSource;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.ToLongFunction;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** No record is deleted under a config that the source may have changed. */
class StaleConfigsTest {
    private static final long NEVER = Long.MAX_VALUE;
    private static final TopicPartition EVENTS = new TopicPartition("events", 0);
    private static final MirrorCommand RESUME = new MirrorCommand.Resume(OptionalLong.empty());

    private final ManualClock clock = new ManualClock();
    private final SimulatedCluster east =
            new SimulatedCluster("east", clock, RandomSource.seeded(1));
    private final SimulatedCluster west =
            new SimulatedCluster("west", clock, RandomSource.seeded(2));
    private final Facts source = new Facts(east);
    private final Facts local = new Facts(west);
    private final SimulatedMirror mirror = new SimulatedMirror(east, west);

    private void create(boolean keepDeleted, Part... skipped) {
        east.createTopic("events", Map.of("retention.ms", "5000", "retention.bytes", "-1"));
        east.createTopic("table", Map.of("cleanup.policy", "compact"));
        MirrorSelection selection =
                new MirrorSelection(
                        List.of(),
                        List.of(),
                        List.of(),
                        List.of(),
                        Set.of(skipped),
                        keepDeleted,
                        0);
        mirror.run(new MirrorCommand.Create(selection, false, false, false));
        mirror.sync();
    }

    private void createStandby() {
        west.upgrade();
        create(false, Part.SCHEMAS);
    }

    private List<String> failOverWithoutSource() {
        east.asSource.failAfter(0);
        return mirror.failOver().warnings();
    }

    private long compactableEnd() {
        return MirrorHolds.compactableEnd(
                new TopicIdPartition(west.topic("table").id(), 0), west.image());
    }

    private List<String> problems() {
        mirror.sync();
        mirror.sync();
        MirrorDescription description =
                mirror.status()
                        .describe(
                                west.image().mirrors().require(SimulatedMirror.NAME),
                                west.image(),
                                clock,
                                mirror)
                        .join();
        return description.problems();
    }

    private void syncAfter(Duration time) {
        mirror.sync();
        clock.advance(time);
        mirror.sync();
    }

    @Test
    void aFailoverKeepsWhatTheSourceHasJustDecidedToKeep() {
        createStandby();
        source.write("retention.ms events", "9000");
        source.write("cleanup.policy table", "delete");
        east.log(new TopicPartition("table", 0)).addAll(List.of("a1", "a2"));
        mirror.fetchAllAfterPoll();

        List<String> warnings = failOverWithoutSource();
        mirror.changeController();
        mirror.sync();

        assertThat(local.deletesAfterMillis("events")).isEqualTo(NEVER);
        assertThat(compactableEnd()).isZero();
        assertThat(warnings).anyMatch(line -> line.contains("'kq mirror resume simulated'"));

        east.asSource.heal();
        assertThat(problems())
                .anyMatch(line -> line.contains("retention.ms=5000 instead of 9000"))
                .anyMatch(line -> line.contains("cleanup.policy=compact instead of delete"));
        assertThat(local.deletesAfterMillis("events")).isEqualTo(NEVER);
        assertThat(compactableEnd()).isZero();
    }

    @Test
    void aSourceThatReturnsEndsTheHoldButShortensNoRetention() {
        createStandby();
        failOverWithoutSource();
        source.write("retention.ms events", "1");
        east.asSource.heal();
        east.asSource.describesConfigs = false;
        assertThat(problems()).anyMatch(line -> line.contains("2 topic(s)"));

        east.asSource.describesConfigs = true;

        assertThat(problems()).isEmpty();
        assertThat(local.deletesAfterMillis("events")).isEqualTo(5000);
        assertThat(compactableEnd()).isEqualTo(NEVER);
    }

    @Test
    void aLastingHoldIsAFindingUntilTheOperatorResumes() {
        createStandby();
        failOverWithoutSource();
        syncAfter(Duration.ofMinutes(1));
        assertThat(mirror.status().findings()).isEmpty();
        syncAfter(Duration.ofMinutes(5));
        assertThat(mirror.status().findings()).singleElement().asString().contains("2 topic(s)");

        mirror.run(RESUME);
        mirror.failOver();

        assertThat(problems()).isEmpty();
        assertThat(mirror.status().findings()).isEmpty();
        assertThat(local.deletesAfterMillis("events")).isEqualTo(5000);
        assertThat(compactableEnd()).isEqualTo(NEVER);
        assertThatThrownBy(() -> mirror.run(RESUME)).hasMessageContaining("has had its cutover");
    }

    @Test
    void aChangedConfigEndsTheHoldOfItsTopic() {
        createStandby();
        failOverWithoutSource();

        local.write("retention.ms events", "1000");
        assertThat(local.deletesAfterMillis("events")).isEqualTo(1000);
        assertThat(compactableEnd()).isZero();

        mirror.sync();
        local.write("retention.ms events", "5000");
        assertThat(local.deletesAfterMillis("events")).isEqualTo(5000);
    }

    /** As a restore with --no-expiry does. */
    @Test
    void anUnlimitedRetentionDoesNotStartCompaction() {
        createStandby();
        failOverWithoutSource();

        local.write("retention.ms table", "-1");
        mirror.sync();

        assertThat(compactableEnd()).isZero();
    }

    @Test
    void resumingAnUnfinishedMirrorEndsNoHold() {
        createStandby();
        source.write("retention.ms events", "9000");
        mirror.run(new MirrorCommand.Failover(List.of("events"), Duration.ofSeconds(5)));
        mirror.run(new MirrorCommand.Pause());

        mirror.run(RESUME);

        assertThat(local.deletesAfterMillis("events")).isEqualTo(NEVER);
        assertThat(problems()).noneMatch(line -> line.contains("kq mirror resume"));
    }

    @Test
    void theCopyOfADeletedTopicStillExpires() {
        west.upgrade();
        create(true);

        east.deleteTopic(east.topic("events"));
        syncFully();

        assertThat(expiredEnd()).isEqualTo(100);
    }

    @Test
    void deletingTheMirrorEndsTheHoldWithAWarning() {
        createStandby();
        failOverWithoutSource();

        assertThat(mirror.run(new MirrorCommand.Delete(false)).warnings())
                .anyMatch(line -> line.contains("2 topic(s)"));
        assertThat(local.deletesAfterMillis("events")).isEqualTo(5000);
    }

    @Test
    void aTopicThatFailsOverAloneIsHeldUnlessTheSourceHasDeletedIt() {
        createStandby();
        east.asSource.hiddenTopics.add("events");
        mirror.run(new MirrorCommand.Failover(List.of("events"), Duration.ofSeconds(5)));
        mirror.sync();
        assertThat(local.deletesAfterMillis("events")).isEqualTo(NEVER);

        east.asSource.hiddenTopics.clear();
        east.deleteTopic(east.topic("events"));
        mirror.sync();
        assertThat(local.deletesAfterMillis("events")).isEqualTo(5000);
    }

    @Test
    void configsThatWereReadBeforeTheFailoverEndNoHold() {
        createStandby();
        Target target = new Target(west, mirror, SimulatedMirror.NAME, new Cancellation());
        Round underWay = Round.begin(target, east.asSource, Round.Mode.APPLY, List.of());
        mirror.status().sync().allRules(underWay, false);
        source.write("retention.ms events", "9000");
        mirror.failOver();

        new CleanupHolds(target).review(underWay);

        assertThat(local.deletesAfterMillis("events")).isEqualTo(NEVER);
    }

    @Test
    void aPromotionHoldsNothing() {
        createStandby();
        mirror.promote(false);

        assertThat(local.deletesAfterMillis("events")).isEqualTo(5000);
        assertThat(compactableEnd()).isEqualTo(NEVER);
    }

    @Test
    void configsThatTheMirrorSkipsAreNotDoubted() {
        west.upgrade();
        create(true, Part.TOPIC_CONFIGS);
        local.write("retention.ms events", "1000");
        east.asSource.failAfter(0);
        mirror.sync();
        assertThat(local.deletesAfterMillis("events")).isEqualTo(1000);
        assertThat(expiredEnd()).isEqualTo(100);

        mirror.failOver();
        assertThat(local.deletesAfterMillis("events")).isEqualTo(1000);
    }

    @Test
    void aClusterThatMayRunOldNodesStoresNoNewKindOfNote() {
        create(true);
        east.asSource.failAfter(0);
        mirror.sync();

        assertThat(mirror.failOver().warnings()).anyMatch(line -> line.contains("from now on"));
        assertThat(west.image().mirrors().notes().values())
                .noneMatch(note -> note.kind().isExtended());
    }

    @ParameterizedTest
    @ValueSource(strings = {"none", "outage", "denial", "pause"})
    void aCopysOwnRetentionExpiresNothingThatTheSourceStillHas(String fault) {
        west.upgrade();
        create(true);
        assertThat(expiredEnd()).isZero();
        east.asSource.starts.put(EVENTS, 40L);
        syncFully();
        assertThat(expiredEnd()).isEqualTo(40);

        switch (fault) {
            case "outage" -> east.asSource.failAfter(0);
            case "denial" -> east.asSource.describesConfigs = false;
            case "pause" -> mirror.run(new MirrorCommand.Pause());
            default -> {}
        }
        source.write("retention.ms events", "9000");
        for (int i = 0; i < 7; i++) {
            assertThat(expiredEnd()).isEqualTo(40);
            mirror.sync();
        }
    }

    @Test
    void aShorterRetentionThatIsSetHereAppliesAlsoDuringAnOutage() {
        west.upgrade();
        create(true);
        east.asSource.failAfter(0);
        mirror.sync();

        local.write("retention.ms events", "1000");
        mirror.sync();

        assertThat(local.deletesAfterMillis("events")).isEqualTo(1000);
        assertThat(expiredEnd()).isEqualTo(100);
    }

    @Test
    void aSizeLimitThatIsSetHereDoesNotReleaseTheCopiedTimeLimit() {
        west.upgrade();
        create(true);

        local.write("retention.bytes events", "1000");

        assertThat(expiredEnd()).isEqualTo(10);
    }

    @Test
    void aCutoverForgetsTheSourcesLogStarts() {
        west.upgrade();
        create(true);
        east.asSource.starts.put(EVENTS, 40L);
        syncFully();

        mirror.promote(false);
        mirror.sync();

        assertThat(expiredEnd()).isEqualTo(100);
        assertThat(west.image().mirrors().notes().values())
                .noneMatch(note -> note.value().equals("40"));
    }

    private void syncFully() {
        for (int i = 0; i < 7; i++) {
            mirror.sync();
        }
    }

    /** Of a log of which any time limit expires 100 records, and any size limit 10. */
    private long expiredEnd() {
        ToLongFunction<RetentionPolicy> log =
                policy ->
                        policy.retentionMillis() >= 0 ? 100 : policy.retentionBytes() >= 0 ? 10 : 0;
        TopicImage topic = west.topic("events");
        RetentionPolicy policy = TopicSettings.BUILT_IN.retention(topic);
        return Math.min(
                log.applyAsLong(policy),
                MirrorHolds.deletableEnd(
                        new TopicIdPartition(topic.id(), 0),
                        policy,
                        west.image(),
                        log::applyAsLong));
    }
}
