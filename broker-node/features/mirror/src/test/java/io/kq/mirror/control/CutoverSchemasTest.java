package io.kq.mirror.control;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kq.mirror.source.SourceException;
import io.kq.protocol.TopicPartition;
import io.kq.protocol.mirror.MirrorCommand;
import io.kq.protocol.mirror.MirrorSelection;
import io.kq.protocol.mirror.MirrorTask;
import io.kq.protocol.schema.Compatibility;
import io.kq.protocol.schema.NewSchema;
import io.kq.protocol.schema.RegistryRecord;
import io.kq.protocol.schema.RegistryRecord.VersionRecord;
import io.kq.protocol.schema.SubjectConfig;
import io.kq.protocol.schema.SubjectConfigChange;
import io.kq.protocol.schema.SubjectVersion;
import io.kq.runtime.ManualClock;
import io.kq.runtime.RandomSource;
import io.kq.schema.copy.RegistryTransport;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The source's registry changes just before a failover, or during a promotion. */
class CutoverSchemasTest {
    private static final String SUBJECT = "orders";

    private final ManualClock clock = new ManualClock();
    private final SimulatedCluster east =
            new SimulatedCluster("east", clock, RandomSource.seeded(1));
    private final SimulatedCluster west =
            new SimulatedCluster("west", clock, RandomSource.seeded(2));
    private final Facts local = new Facts(west);
    private final SimulatedMirror mirror = new SimulatedMirror(east, west);
    private final List<String> requests = new ArrayList<>();
    private String failingPaths = "none";
    private Runnable beforeWholeRead = () -> {};
    private int wholeReads;

    @BeforeEach
    void create() {
        west.upgrade();
        east.createTopic("orders", Map.of());
        east.registry().add(SUBJECT, "first");
        east.registry().add(SUBJECT, "second");
        east.registry().add("other", "third");
        east.asSource.registryProxy =
                registry ->
                        path -> {
                            requests.add(path);
                            if (path.startsWith("/schemas?deleted") && path.endsWith("offset=0")) {
                                wholeReads++;
                                beforeWholeRead.run();
                            }
                            return path.startsWith(failingPaths)
                                    ? new RegistryTransport.Response(500, "", Optional.empty())
                                    : registry.get(path);
                        };
        mirror.run(new MirrorCommand.Create(MirrorSelection.ALL, false, false, false));
        wholeReads = 0;
    }

    private void runBackgroundAfter(Duration time) {
        mirror.sync();
        clock.advance(time);
        mirror.pollSchemas();
        mirror.sync();
    }

    private MirrorTask promoteWithChangeBehindTheFence(Runnable change) {
        Deque<Runnable> due = new ArrayDeque<>(List.of(change));
        west.connect(
                east,
                () -> {
                    if (!due.isEmpty() && !east.image().acls().bindings().isEmpty()) {
                        requests.clear();
                        due.remove().run();
                    }
                });
        MirrorTask result = mirror.promote(true);
        assertThat(due).isEmpty();
        return result;
    }

    private static List<VersionRecord> versions(SimulatedCluster cluster) {
        return cluster.registry().state().versions(SUBJECT, 0).toList();
    }

    @Test
    void anIdThatAFailoverLacksArrivesWhenTheRegistryReturns() {
        int late = east.registry().add(SUBJECT, "late");
        failingPaths = "/";
        mirror.failOver();
        int own = west.registry().add(SUBJECT, "own");
        mirror.changeController();
        runBackgroundAfter(Duration.ofMinutes(5));
        assertThat(mirror.status().findings()).singleElement().asString().contains("schemas");

        failingPaths = "none";
        runBackgroundAfter(Duration.ZERO);

        assertThat(local.schema(late)).contains("late");
        assertThat(west.registry().state().latest(SUBJECT).orElseThrow().id()).isEqualTo(own);
        assertThat(west.registry().add(SUBJECT, "next")).isEqualTo(own + 1);
        assertThat(mirror.status().findings()).isEmpty();
        requests.clear();
        runBackgroundAfter(Duration.ofMinutes(5));
        assertThat(requests).isEmpty();
    }

    @Test
    void aRegistryThatOutlivesItsBrokersIsRead() {
        int late = east.registry().add(SUBJECT, "late");
        east.asSource.registryProxy = unreachable -> east.registry();
        east.asSource.failAfter(0);
        mirror.failOver();

        mirror.pollSchemas();

        assertThat(local.schema(late)).contains("late");
    }

    @Test
    void anIncompleteReadIsRepeated() {
        int late = east.registry().add(SUBJECT, "late");
        east.registry().modern = false;
        failingPaths = "/subjects/orders/versions/3";
        mirror.failOver();
        runBackgroundAfter(Duration.ZERO);

        failingPaths = "none";
        runBackgroundAfter(Duration.ZERO);

        assertThat(local.schema(late)).contains("late");
    }

    @Test
    void theOperatorCanGiveUpOnARegistry() {
        failingPaths = "/";
        mirror.failOver();
        runBackgroundAfter(Duration.ofMinutes(5));

        mirror.run(new MirrorCommand.Resume(OptionalLong.empty()));
        requests.clear();
        runBackgroundAfter(Duration.ZERO);

        assertThat(mirror.status().findings()).isEmpty();
        assertThat(requests).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "__kq_schemas, config",
        "__kq_schemas, deletion",
        "__kq_schemas, reuse",
        "_schemas, config",
        "_schemas, deletion",
        "_schemas, reuse"
    })
    void aPromotionCopiesAChangeThatIssuesNoId(String topic, String kind) {
        east.asSource.registryTopic = topic;
        SimulatedRegistry registry = east.registry();
        promoteWithChangeBehindTheFence(() -> {
            registry.add("other", "fourth");
            switch (kind) {
                case "config" ->
                        registry.alter(
                                SubjectConfigChange.set(
                                        SUBJECT, SubjectConfig.of(Compatibility.FULL)));
                case "deletion" -> registry.delete(new SubjectVersion(SUBJECT, 2), false);
                default ->
                        registry.register(
                                NewSchema.of(SUBJECT, SimulatedRegistry.definition("third")));
            }
        });

        assertThat(versions(west)).isEqualTo(versions(east));
        assertThat(west.registry().state().config(SUBJECT).own())
                .isEqualTo(registry.state().config(SUBJECT).own());
    }

    @ParameterizedTest
    @ValueSource(strings = {RegistryRecord.TOPIC, "_schemas"})
    void aNewSchemaCausesNoWholeReadBehindTheFence(String topic) {
        east.asSource.registryTopic = topic;

        MirrorTask result =
                promoteWithChangeBehindTheFence(() -> east.registry().add(SUBJECT, "late"));

        assertThat(versions(west)).isEqualTo(versions(east));
        assertThat(requests).noneMatch(path -> path.startsWith("/schemas?"));
        assertThat(result.unchecked()).noneMatch(line -> line.contains("registry"));
    }

    @ParameterizedTest
    @ValueSource(strings = {RegistryRecord.TOPIC, "_schemas"})
    void aSchemaThatIsRegisteredDuringTheWholeReadCausesNoOther(String topic) {
        east.asSource.registryTopic = topic;
        beforeWholeRead = () -> east.registry().add(SUBJECT, "late" + wholeReads);

        mirror.promote(true);

        assertThat(wholeReads).isOne();
        assertThat(versions(west)).isEqualTo(versions(east));
    }

    @Test
    void wholeReadsThatKeepFailingDoNotSuspendTheTimeout() {
        Runnable change =
                () -> {
                    east.registry().delete(new SubjectVersion(SUBJECT, 2), false);
                    beforeWholeRead =
                            () -> {
                                clock.advance(Duration.ofHours(1));
                                throw new SourceException("The registry has failed.");
                            };
                };

        assertThatThrownBy(() -> promoteWithChangeBehindTheFence(change))
                .hasMessageContaining("stays fenced");
        assertThat(wholeReads).as("one before the fence, and one behind it").isEqualTo(2);
    }

    @Test
    void anOfflineRegistryTopicIsNoChange() {
        east.asSource.offline.add(new TopicPartition(RegistryRecord.TOPIC, 0));

        assertThatThrownBy(() -> mirror.promote(true)).hasMessageContaining(RegistryRecord.TOPIC);
        assertThat(east.image().acls().bindings()).as("the fence").isEmpty();
    }

    @Test
    void aPromotionSaysThatItCannotWatchARegistryWithoutATopic() {
        east.asSource.registryTopic = "";

        assertThat(mirror.promote(true).unchecked()).anyMatch(line -> line.contains("registry"));
    }
}
