package io.kq.mirror.control;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kq.mirror.source.ControllerContact;
import io.kq.protocol.TopicPartition;
import io.kq.protocol.mirror.MirrorCommand;
import io.kq.protocol.mirror.MirrorSelection;
import io.kq.runtime.ManualClock;
import io.kq.runtime.RandomSource;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** No step relies on a source that may have more than it shows. */
class StaleSourceTest {
    private static final TopicPartition ORDERS = new TopicPartition("orders", 0);
    private static final String GRANT = "acl ALLOW User:alice READ orders";

    private final ManualClock clock = new ManualClock();
    private final SimulatedCluster east =
            new SimulatedCluster("east", clock, RandomSource.seeded(1));
    private final SimulatedCluster west =
            new SimulatedCluster("west", clock, RandomSource.seeded(2));
    private final SimulatedMirror mirror = new SimulatedMirror(east, west);

    @BeforeEach
    void create() {
        west.upgrade();
        east.createTopic("orders", Map.of("retention.ms", "5000"));
        mirror.run(new MirrorCommand.Create(MirrorSelection.ALL, false, false, false));
        mirror.sync();
    }

    @ParameterizedTest
    @ValueSource(strings = {"CUT_OFF", "UNKNOWN", "UNREACHABLE"})
    void aPromotionNeedsLeadersThatReachTheirController(ControllerContact contact) {
        east.asSource.contact = contact;

        assertThatThrownBy(() -> mirror.promote(true))
                .hasMessageContainingAll("east:9092", "--accept stale");
        assertThat(east.image().acls().bindings()).as("the fence").isEmpty();
        assertThat(west.topic("orders").isReadOnly()).isTrue();

        assertThat(mirror.promote(true, "stale").warnings())
                .anyMatch(line -> line.startsWith("Accepted") && line.contains("east:9092"));
        assertThat(west.topic("orders").isReadOnly()).isFalse();
    }

    @Test
    void aLeaderThatIsCutOffBehindTheFenceBlocksThePromotion() {
        west.connect(
                east,
                () -> {
                    if (!east.image().acls().bindings().isEmpty()) {
                        east.asSource.contact = ControllerContact.CUT_OFF;
                    }
                });

        assertThatThrownBy(() -> mirror.promote(true))
                .hasMessageContainingAll("does not reach its controller", "stays fenced");
        assertThat(west.topic("orders").isReadOnly()).isTrue();
    }

    @Test
    void aStaleSourceIsNotEqualAndAnUnknownOneIsNotChecked() {
        east.asSource.contact = ControllerContact.CUT_OFF;
        assertThat(mirror.verify().differences()).singleElement().asString().contains("east:9092");

        east.asSource.contact = ControllerContact.UNKNOWN;
        assertThat(mirror.verify().differences()).isEmpty();
        assertThat(mirror.verify().unchecked()).anyMatch(line -> line.contains("east:9092"));
    }

    @Test
    void aStaleSourceIsAFindingAndItsRulesAreNotCopied() {
        east.asSource.contact = ControllerContact.CUT_OFF;
        new Facts(east).write(GRANT, "yes");
        mirror.sync();
        mirror.sync();
        mirror.verify();

        assertThat(mirror.status().findings())
                .singleElement()
                .asString()
                .contains("MIRROR_FAILING");
        assertThat(new Facts(west).read()).doesNotContainKey(GRANT);

        east.asSource.contact = ControllerContact.CONFIRMED;
        mirror.sync();
        assertThat(mirror.status().findings()).isEmpty();
        assertThat(new Facts(west).read()).containsKey(GRANT);
    }

    @Test
    void aStaleSourceConfirmsNeitherTheLagNorTheConfigsOfAFailover() {
        east.asSource.contact = ControllerContact.CUT_OFF;
        mirror.sync();

        assertThat(mirror.failOver().warnings()).anyMatch(line -> line.contains("east:9092"));
        mirror.sync();
        assertThat(new Facts(west).deletesAfterMillis("orders")).isEqualTo(Long.MAX_VALUE);

        east.asSource.contact = ControllerContact.CONFIRMED;
        mirror.sync();
        assertThat(new Facts(west).deletesAfterMillis("orders")).isEqualTo(5000);
    }

    @ParameterizedTest
    @ValueSource(strings = {"offline", "hidden", "unreachable", "stale"})
    void aDeletionThatCannotRuleOutLateWritesNeedsForce(String cause) {
        mirror.promote(false);
        switch (cause) {
            case "offline" -> east.asSource.offline.add(ORDERS);
            case "hidden" -> east.asSource.hiddenTopics.add("orders");
            case "unreachable" -> east.asSource.failAfter(0);
            default -> east.asSource.contact = ControllerContact.CUT_OFF;
        }
        mirror.changeController();

        assertThatThrownBy(() -> mirror.run(new MirrorCommand.Delete(false)))
                .hasMessageContainingAll("late writes", "--force");
        assertThat(west.image().mirrors().links()).isNotEmpty();

        mirror.run(new MirrorCommand.Delete(false, true));
        assertThat(west.image().mirrors().links()).isEmpty();
    }

    @Test
    void aTopicThatTheSourceHasDeletedHasNoLateWrites() {
        mirror.promote(false);
        east.deleteTopic(east.topic("orders"));

        assertThat(mirror.run(new MirrorCommand.Delete(false)).warnings()).isEmpty();
    }

    @Test
    void aDeletionNeedsForceForRecordsThatAFailoverDidNotKnowOf() {
        mirror.run(new MirrorCommand.Pause());
        east.log(ORDERS).add("written during the pause");
        mirror.failOver();

        assertThatThrownBy(() -> mirror.run(new MirrorCommand.Delete(false)))
                .hasMessageContainingAll("--topic orders --partition 0 --offset 0", "--force");
    }

    @Test
    void aDeletionAfterAFailoverNeedsNoSource() {
        east.asSource.failAfter(0);
        mirror.failOver();
        east.asSource.failAfter(0);

        assertThat(mirror.run(new MirrorCommand.Delete(false)).warnings())
                .anyMatch(line -> line.contains("late writes"));
    }
}
