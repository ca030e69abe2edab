package io.kq.mirror.control;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kq.mirror.source.AccessSettings;
import io.kq.mirror.source.SourceException;
import io.kq.protocol.TopicPartition;
import io.kq.protocol.mirror.MirrorCommand;
import io.kq.protocol.mirror.MirrorSelection;
import io.kq.protocol.schema.SubjectVersion;
import io.kq.runtime.ManualClock;
import io.kq.runtime.RandomSource;
import io.kq.schema.copy.RegistryTransport;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What a standby lacks, or allows beyond its source, reaches the operator. */
class StandbyRisksTest {

    private static final TopicPartition ORDERS = new TopicPartition("orders", 0);

    private final ManualClock clock = new ManualClock();
    private final SimulatedCluster east =
            new SimulatedCluster("east", clock, RandomSource.seeded(1));
    private final SimulatedCluster west =
            new SimulatedCluster("west", clock, RandomSource.seeded(2));
    private final SimulatedMirror mirror = new SimulatedMirror(east, west);

    @BeforeEach
    void create() {
        west.upgrade();
        east.createTopic("orders", Map.of());
        east.registry().add("orders", "first");
        east.log(ORDERS).addAll(List.of("a", "b"));
        mirror.run(new MirrorCommand.Create(MirrorSelection.ALL, false, false, false));
        runBackground();
    }

    private void runBackground() {
        for (int i = 0; i < 3; i++) {
            mirror.fetchAll();
            mirror.sync();
            mirror.pollSchemas();
        }
    }

    private static AccessSettings settings(boolean allowsIfNoAcl, boolean optedIn) {
        return new AccessSettings(
                Optional.of(allowsIfNoAcl),
                Optional.of(Set.of()),
                Optional.of(optedIn),
                Optional.of(optedIn));
    }

    private void respond(String failingPaths, int status) {
        east.asSource.registryProxy =
                registry ->
                        path ->
                                path.startsWith(failingPaths)
                                        ? new RegistryTransport.Response(
                                                status, "", Optional.empty())
                                        : registry.get(path);
    }

    @ParameterizedTest
    @CsvSource({"/", "/subjects/orders/versions/2"})
    void aRegistryOutageDelaysOnlyTheRecordsFromANewSchemaOn(String failing) {
        respond(failing, 500);
        int id = east.registry().add("orders", "second");
        east.log(ORDERS).addAll(List.of("old#1", "new#" + id));
        runBackground();
        runBackground();

        assertThat(mirror.status().findings()).hasSize(1);
        assertThat(west.log(ORDERS)).endsWith("old#1");

        respond("none", 500);
        runBackground();
        assertThat(west.log(ORDERS)).isEqualTo(east.log(ORDERS));
    }

    @ParameterizedTest
    @CsvSource({"403", "422"})
    void aSchemaThatCanNeverBeCopiedIsAFindingAndHoldsNoRecordBack(int status) {
        respond("/subjects/orders/versions/2", status);
        east.log(ORDERS).add("new#" + east.registry().add("orders", "second"));
        runBackground();

        assertThat(mirror.status().findings()).hasSize(1);
        assertThat(west.log(ORDERS)).isEqualTo(east.log(ORDERS));
    }

    @Test
    void anotherTenantsIdHoldsNeitherLaterSchemasNorRecordsBack() {
        int foreign = east.registry().add("theirs", "foreign");
        respond("/schemas/ids/" + foreign, 403);
        int own = east.registry().add("orders", "second");
        east.log(ORDERS).addAll(List.of("own#" + own, "timestamp#107000"));
        runBackground();

        assertThat(west.registry().state().definition(own)).isPresent();
        assertThat(west.log(ORDERS)).isEqualTo(east.log(ORDERS));
    }

    @Test
    void aPollDoesNotCoverTheRecordsThatArriveDuringIt() {
        east.asSource.registryProxy =
                registry ->
                        path -> {
                            RegistryTransport.Response stale = registry.get(path);
                            if (east.log(ORDERS).size() == 2) {
                                east.log(ORDERS).add("new#" + east.registry().add("orders", "new"));
                                mirror.fetchAll();
                            }
                            clock.advance(Duration.ofMillis(1));
                            return stale;
                        };
        mirror.pollSchemas();
        mirror.fetchAll();

        assertThat(east.log(ORDERS)).hasSize(3);
        assertThat(west.log(ORDERS)).hasSize(2);
    }

    @ParameterizedTest
    @CsvSource({"true", "false"})
    void bytesThatLookLikeAnIdWaitForNoSweep(boolean modern) {
        east.registry().modern = modern;
        mirror.changeController();
        mirror.pollSchemas();
        east.log(ORDERS).add("timestamp#107000");
        mirror.fetchAll();
        assertThat(west.log(ORDERS)).hasSize(2);

        mirror.fetchAll();
        clock.advance(Duration.ofMillis(1));
        mirror.pollSchemas();
        mirror.fetchAll();

        assertThat(west.log(ORDERS)).hasSize(3);
    }

    @ParameterizedTest
    @CsvSource({"true", "false"})
    void anOpenDefaultMustBeAcceptedUnlessTheSourceShowsItsOwn(boolean readable) {
        west.access = settings(true, true);
        east.asSource.shownSettings =
                all -> {
                    if (!readable) {
                        throw SourceException.lasting("CLUSTER_AUTHORIZATION_FAILED");
                    }
                    return AccessSettings.UNKNOWN;
                };
        String name = "access:allow.everyone.if.no.acl.found";

        assertThatThrownBy(() -> mirror.promote(false)).hasMessageContaining("--accept " + name);
        assertThat(mirror.promote(false, name).differences()).isEmpty();
    }

    @Test
    void theVersionsOfAnotherSourceOutlastItsMirror() {
        SimulatedCluster north = new SimulatedCluster("north", clock, RandomSource.seeded(3));
        SimulatedMirror other = new SimulatedMirror("other", north, west);
        north.registry().add("orders", "first");
        north.registry().add("orders", "northern");
        other.run(new MirrorCommand.Create(MirrorSelection.ALL, false, false, false));
        other.promote(false);
        other.run(new MirrorCommand.Delete(false));

        runBackground();

        assertThat(west.registry().state().version(new SubjectVersion("orders", 2))).isPresent();
    }

    @Test
    void aNewControllerLooksForLateWritesBeforeItDeletes() {
        mirror.promote(false);
        east.log(ORDERS).add("late");
        mirror.changeController();

        assertThatThrownBy(() -> mirror.run(new MirrorCommand.Delete(false)))
                .hasMessageContaining("--topic orders --partition 0 --offset 2");
    }

    @Test
    void aFailoverNamesTheAccessThatOnlyTheStandbyGives() {
        Facts local = new Facts(west);
        local.write("acl ALLOW User:alice READ orders", "yes");
        local.write("acl ALLOW User:bob READ orders", "yes");
        mirror.changeController();
        mirror.sync();
        local.write("acl ALLOW User:alice READ orders", ApplicationModel.ABSENT);
        mirror.changeController();
        mirror.sync();
        east.asSource.clusterRights = false;
        mirror.changeController();
        mirror.sync();
        east.asSource.failAfter(0);
        mirror.changeController();

        assertThat(mirror.failOver().warnings())
                .anyMatch(line -> line.contains("User:bob may READ TOPIC 'orders' here"))
                .noneMatch(line -> line.contains("alice"));
    }
}
