package io.kq.mirror.control;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kq.broker.partition.MirrorHolds;
import io.kq.metadata.decision.MetadataOperation;
import io.kq.mirror.source.AccessSettings;
import io.kq.protocol.TopicIdPartition;
import io.kq.protocol.TopicPartition;
import io.kq.protocol.mirror.MirrorCommand;
import io.kq.protocol.mirror.MirrorSelection;
import io.kq.protocol.mirror.MirrorSelection.Part;
import io.kq.protocol.mirror.MirrorTask;
import io.kq.protocol.schema.SubjectVersion;
import io.kq.protocol.scram.ScramMechanism;
import io.kq.runtime.ManualClock;
import io.kq.runtime.RandomSource;
import io.kq.schema.copy.RegistryTransport;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Single cases of the sync and its commands, between two simulated clusters. */
class MirrorRulesTest {
    private static final TopicPartition INPUT = new TopicPartition("input", 0);
    private static final TopicPartition OUTPUT = new TopicPartition("output", 0);

    private final ManualClock clock = new ManualClock();
    private final SimulatedCluster east =
            new SimulatedCluster("east", clock, RandomSource.seeded(1));
    private final SimulatedCluster west =
            new SimulatedCluster("west", clock, RandomSource.seeded(2));
    private final Facts source = new Facts(east);
    private final Facts local = new Facts(west);
    private final SimulatedMirror mirror = new SimulatedMirror(east, west);

    @BeforeEach
    void fill() {
        east.createTopic("input", Map.of());
        east.createTopic("output", Map.of("cleanup.policy", "compact"));
        east.log(INPUT).addAll(List.of("a", "b", "c"));
        east.groups().commit("g", INPUT, 1, "", false);
    }

    private static MirrorSelection without(List<String> topics, Part... parts) {
        return new MirrorSelection(
                List.of(), topics, List.of(), List.of(), Set.of(parts), false, 0);
    }

    private MirrorTask create(MirrorSelection selection) {
        MirrorTask task = mirror.run(new MirrorCommand.Create(selection, false, true, false));
        mirror.fetchAllAfterPoll();
        mirror.sync();
        return task;
    }

    private void syncFully() {
        for (int i = 0; i < 6; i++) {
            mirror.sync();
        }
    }

    @Test
    void offsetsFromBeforeTheUpgradeFollowALateConsumerUntilAClientCommits() {
        create(MirrorSelection.ALL);
        west.upgrade();
        mirror.promote(false);
        east.groups().commit("g", INPUT, 2, "late", false);
        mirror.sync();
        assertThat(local.offsets().values()).containsExactly("2 late");

        west.groups().commit("g", INPUT, 2, "late", true);
        east.groups().commit("g", INPUT, 3, "later", false);
        mirror.sync();
        assertThat(local.offsets().values()).containsExactly("2 late");
    }

    @Test
    void offsetsPassAStoppedCopyOnlyOnceItIsExcluded() {
        create(MirrorSelection.ALL);
        mirror.denied.add(OUTPUT);
        east.groups().commit("g", INPUT, 2, "", false);
        syncFully();
        assertThatThrownBy(() ->
                        mirror.run(
                                new MirrorCommand.Promote(
                                        List.of("input"), false, Duration.ofSeconds(5))))
                .hasMessageContaining("--accept stopped:output");
        MirrorTask verdict = mirror.run(new MirrorCommand.Verify(List.of("input")));
        assertThat(verdict.differences()).isEmpty();
        assertThat(verdict.unchecked()).anyMatch(line -> line.contains("held back"));
        assertThat(local.offsets().values()).containsExactly("1 ");

        assertThat(create(without(List.of("output"))).warnings())
                .anyMatch(line -> line.contains("failover simulated --topic output"));
        assertThat(local.offsets().values()).containsExactly("2 ");
    }

    @Test
    void aDeletedTopicHoldsNoOffsetsBackButAHiddenOneDoes() {
        create(MirrorSelection.ALL);
        mirror.denied.add(OUTPUT);
        east.asSource.hiddenTopics.add("output");
        east.groups().commit("g", INPUT, 2, "", false);
        syncFully();
        assertThat(local.offsets().values()).containsExactly("1 ");

        east.asSource.hiddenTopics.clear();
        east.deleteTopic(east.topic("output"));
        mirror.sync();
        assertThat(local.offsets().values()).containsExactly("2 ");
    }

    @Test
    void aTenantWithoutClusterRightsSkipsWhatItCannotRead() {
        east.asSource.clusterRights = false;
        MirrorSelection tenant = without(List.of(), Part.values());
        assertThatThrownBy(() -> create(tenant)).hasMessageContaining("metadata.version 9");
        west.upgrade();

        assertThat(create(tenant).differences()).isEmpty();
        assertThat(mirror.promote(false).unchecked()).hasSize(Part.values().length);
        assertThat(local.read())
                .containsEntry("retention.ms input", "-1")
                .containsEntry("offset g input-0", "1 ");
    }

    @Test
    void anImportedUserIsDeletedWithKafkasButASuperUserStays() {
        east.asSource.exports = false;
        List<String> keys = List.of("password alice", "password admin");
        keys.forEach(key -> source.write(key, "secret"));
        keys.forEach(key -> local.write(key, "secret"));
        create(MirrorSelection.ALL);
        keys.forEach(key -> source.write(key, ApplicationModel.ABSENT));
        syncFully();

        assertThat(west.image().users().byName()).containsOnlyKeys("admin");
    }

    @Test
    void aMechanismThatKafkaRevokesIsDeletedButOneThatItNeverHadStays() {
        east.asSource.exports = false;
        for (String user : List.of("alice", "bob")) {
            source.setPassword(user, ScramMechanism.SCRAM_SHA_512, Optional.of("new"));
            local.setPassword(user, ScramMechanism.SCRAM_SHA_512, Optional.of("new"));
            local.setPassword(user, ScramMechanism.SCRAM_SHA_256, Optional.of("old"));
        }
        source.setPassword("alice", ScramMechanism.SCRAM_SHA_256, Optional.of("old"));
        create(MirrorSelection.ALL);
        source.setPassword("alice", ScramMechanism.SCRAM_SHA_256, Optional.empty());
        syncFully();

        assertThat(west.image().users().of("alice")).containsOnlyKeys(ScramMechanism.SCRAM_SHA_512);
        assertThat(west.image().users().of("bob")).hasSize(2);
    }

    @Test
    void aReverseKeepsSuperUsersAndTheAclsOfTopicsThatOnlyThisClusterHas() {
        west.createTopic("input", Map.of());
        west.createTopic("own", Map.of());
        List<String> kept = List.of("password admin", "acl DENY User:bob READ own");
        kept.forEach(key -> local.write(key, "yes"));
        local.write("password bob", "revoked");

        assertThat(
                        mirror.run(new MirrorCommand.Create(MirrorSelection.ALL, true, false, true))
                                .warnings())
                .anyMatch(line -> line.contains("'bob' is deleted here"));
        assertThat(local.read()).containsKey("password bob");
        assertThat(
                        mirror.run(
                                        new MirrorCommand.Create(
                                                MirrorSelection.ALL, true, false, false))
                                .warnings())
                .anyMatch(line -> line.startsWith("Topic 'own' exists only here"));
        assertThat(local.read().keySet()).containsAll(kept).doesNotContain("password bob");
    }

    @Test
    void whatTheSourceHidesIsADifferenceIfItCanChangeAccess() {
        east.asSource.exports = false;
        east.asSource.shownSettings = all -> AccessSettings.UNKNOWN;
        source.write("acl DENY Group:staff READ input", "yes");
        create(MirrorSelection.ALL);

        assertThatThrownBy(() -> mirror.promote(false))
                .hasMessageContainingAll(
                        "Topic 'output' has no ACL", "--accept access:Group:staff");
        assertThatThrownBy(() -> mirror.promote(false, "acces"))
                .hasMessageContaining("KIND is one of");
        assertThat(
                        mirror.promote(
                                        false,
                                        "access:Group:staff",
                                        "access:allow.everyone.if.no.acl.found")
                                .unchecked())
                .anyMatch(line -> line.contains("super.users"));
    }

    @Test
    void fewerReplicasBlockAPromotionBeforeItsFence() {
        west.submit(
                new MetadataOperation.CreateTopic(
                        "input", 1, 1, List.of(), Map.of(), false, false));
        mirror.run(new MirrorCommand.Create(MirrorSelection.ALL, true, false, false));

        assertThatThrownBy(() -> mirror.promote(true, "durability:output"))
                .hasMessageContaining(
                        "1 replica(s) instead of 3, min.insync.replicas=1 instead of 2");
        assertThat(east.image().acls().bindings()).isEmpty();
        assertThat(mirror.promote(true, "durability:input").warnings())
                .anyMatch(line -> line.startsWith("Accepted: Topic 'input'"));
    }

    @Test
    void aForgottenProducerIsNamedByItsPartition() {
        create(MirrorSelection.ALL);
        west.connect(
                east,
                () -> {
                    east.log(OUTPUT).add("late");
                    mirror.fetchAll();
                });

        assertThatThrownBy(() -> mirror.promote(false))
                .hasMessageContaining("The last ones went to output-0.");
    }

    @Test
    void aCopyIsCompactableOnlyBelowTheRecordsThatPrecededItsConfigs() {
        west.upgrade();
        east.log(OUTPUT).add("compacted");
        create(MirrorSelection.ALL);
        syncFully();
        source.write("cleanup.policy output", "delete");
        east.log(OUTPUT).add("kept");
        mirror.fetchAllAfterPoll();

        assertThat(
                        MirrorHolds.compactableEnd(
                                new TopicIdPartition(west.topic("output").id(), 0), west.image()))
                .isOne();
        mirror.sync();
        assertThat(west.topic("output").configs()).containsEntry("cleanup.policy", "delete");
    }

    @Test
    void theRegistrysSizeCostsNeitherAPollNorTheFencedPause() {
        IntStream.range(0, 600).forEach(i -> east.registry().add("subject" + i % 200, "s" + i));
        List<Long> fencedAt = new ArrayList<>();
        List<String> requests = new ArrayList<>();
        east.asSource.registryProxy =
                registry ->
                        path -> {
                            requests.add(path);
                            clock.advance(Duration.ofMillis(20));
                            return registry.get(path);
                        };
        create(MirrorSelection.ALL);
        assertThat(requests).hasSizeLessThan(220);
        requests.clear();
        mirror.pollSchemas();
        assertThat(requests).as("with a sweep").hasSizeLessThan(20);
        requests.clear();
        mirror.pollSchemas();
        assertThat(requests).hasSize(1);

        // The highest id that the source announces is one that it no longer has.
        IntStream.range(0, 20).forEach(i -> east.registry().add("purged", "p" + i));
        east.registry().delete(new SubjectVersion("purged", 0), false);
        east.registry().delete(new SubjectVersion("purged", 0), true);

        west.connect(
                east,
                () -> {
                    if (fencedAt.isEmpty() && !east.image().acls().bindings().isEmpty()) {
                        fencedAt.add(clock.epochMillis());
                        east.registry().add("subject0", "last");
                        east.registry().add("reusing", "s0");
                    }
                });
        mirror.promote(true);
        assertThat(clock.epochMillis() - fencedAt.get(0)).isLessThan(1_200);
        assertThat(local.schema(621)).contains("last");
        assertThat(west.registry().state().latest("reusing")).isPresent();
    }

    @Test
    void aThrottlingRegistryIsLeftAloneForAsLongAsItAsks() {
        IntStream.range(0, 100).forEach(i -> east.registry().add("subject" + i, "s" + i));
        List<Long> times = new ArrayList<>();
        east.asSource.registryProxy =
                registry ->
                        path -> {
                            times.add(clock.epochMillis());
                            return times.size() == 100
                                    ? new RegistryTransport.Response(429, "", Optional.of("7"))
                                    : registry.get(path);
                        };

        assertThat(create(MirrorSelection.ALL).differences()).isEmpty();
        assertThat(times.get(75) - times.get(0)).isGreaterThan(1_000);
        assertThat(times.get(100) - times.get(99)).isGreaterThanOrEqualTo(7_000);
    }

    @Test
    void aSchemaOfThisClustersOwnIsKeptAndReported() {
        east.registry().add("input", "theirs");
        west.registry().add("input", "ours");
        create(MirrorSelection.ALL);

        assertThat(mirror.verify().differences())
                .anyMatch(line -> line.contains("means another schema here"));
        mirror.promote(false, "schemas:input");
        assertThat(local.schema(1)).contains("ours");
    }

    @Test
    void configsKeepUpWhileTheAclsCannotBeRead() {
        create(MirrorSelection.ALL);
        east.asSource.clusterRights = false;
        source.write("retention.ms input", "-1");
        east.log(INPUT).add("d");
        east.createTopic("new", Map.of());

        mirror.fetchAllAfterPoll();
        mirror.sync();

        assertThat(local.read())
                .containsEntry("retention.ms input", "-1")
                .doesNotContainKey("partitions new");
    }

    @ParameterizedTest
    @CsvSource({
        "retention.ms, 5000, 9000, 9000",
        "retention.ms, 5000, -1, -1",
        "retention.ms, 5000, 1000, 5000",
        "retention.ms, 20000, 9000, 20000",
        "retention.ms, -1, 9000, -1",
        "retention.ms, 1000, 5000, 1000",
        "retention.bytes, 5000, 9000, 9000"
    })
    void aCopyWithItsOwnRetentionFollowsOnlyARaise(
            String config, String own, String changed, String expected) {
        west.upgrade();
        source.write(config + " input", "5000");
        create(new MirrorSelection(List.of(), List.of(), List.of(), List.of(), Set.of(), true, 0));
        local.write(config + " input", own);
        mirror.changeController();

        source.write(config + " input", changed);
        syncFully();

        assertThat(west.topic("input").configs()).containsEntry(config, expected);
    }

    @Test
    void aGroupWithoutAclsIsADifferenceIfTheSourceHidesItsDefault() {
        east.asSource.shownSettings = all -> AccessSettings.UNKNOWN;
        source.write("acl ALLOW User:alice READ *", "yes");
        create(MirrorSelection.ALL);

        assertThatThrownBy(() -> mirror.promote(false))
                .hasMessageContaining("Group 'g' has no ACL");
    }

    @Test
    void anIncompleteReverseAsksForItsRepetition() {
        local.write("password bob", "revoked");
        east.asSource.clusterRights = false;

        assertThat(
                        mirror.run(
                                        new MirrorCommand.Create(
                                                MirrorSelection.ALL, true, false, false))
                                .warnings())
                .anyMatch(line -> line.contains("repeat the command with --replace"));
        east.asSource.clusterRights = true;
        mirror.run(new MirrorCommand.Create(MirrorSelection.ALL, true, true, false));

        assertThat(local.read()).doesNotContainKey("password bob");
    }
}
