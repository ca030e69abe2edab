package io.kq.mirror.control;

import static org.assertj.core.api.Assertions.assertThat;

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
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Records and their schemas, if the source's registry is empty, shared or recovering. */
class RegistryPollsTest {
    private static final TopicPartition ORDERS = new TopicPartition("orders", 0);

    private final ManualClock clock = new ManualClock();
    private final SimulatedCluster east =
            new SimulatedCluster("east", clock, RandomSource.seeded(1));
    private final SimulatedCluster west =
            new SimulatedCluster("west", clock, RandomSource.seeded(2));
    private final SimulatedMirror mirror = new SimulatedMirror(east, west);

    private void createMirror() {
        west.upgrade();
        east.createTopic("orders", Map.of());
        mirror.run(new MirrorCommand.Create(MirrorSelection.ALL, false, false, false));
    }

    private void useUpIds(int count) {
        IntStream.range(0, count).forEach(i -> east.registry().add("purged", "p" + i));
        east.registry().delete(new SubjectVersion("purged", 0), false);
        east.registry().delete(new SubjectVersion("purged", 0), true);
    }

    private void respond(String pathPattern, int status) {
        east.asSource.registryProxy =
                registry ->
                        path ->
                                path.matches(pathPattern)
                                        ? new RegistryTransport.Response(
                                                status, "", Optional.empty())
                                        : registry.get(path);
    }

    private void poll(int times, Duration pause) {
        for (int i = 0; i < times; i++) {
            mirror.fetchAll();
            clock.advance(pause);
            mirror.pollSchemas();
            mirror.fetchAll();
        }
    }

    private void assertThatARecordArrivesWithItsNewSchema() {
        int id = east.registry().add("orders", "new");
        east.log(ORDERS).add("new#" + id);
        poll(3, Duration.ofMillis(1));

        assertThat(west.log(ORDERS)).containsExactly("new#" + id);
        assertThat(west.registry().state().definition(id)).isPresent();
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 5, 30})
    void theFirstSchemaMayHaveAnyId(int usedIds) {
        useUpIds(usedIds);
        createMirror();

        assertThatARecordArrivesWithItsNewSchema();
    }

    @Test
    void aRegistryThatTellsNoHighestIdMaySkipMany() {
        east.registry().modern = false;
        east.registry().add("orders", "old");
        createMirror();
        useUpIds(30);

        assertThatARecordArrivesWithItsNewSchema();
    }

    @Test
    void aTenantsFirstSchemaFollowsAnotherTenantsId() {
        useUpIds(1);
        createMirror();
        respond("/schemas/ids/1", 403);

        assertThatARecordArrivesWithItsNewSchema();
    }

    @Test
    void newSchemasFollowAnIdThatIsNoLongerReadable() {
        east.registry().add("revoked", "old");
        createMirror();
        respond("/schemas/ids/1\\b.*", 403);

        assertThatARecordArrivesWithItsNewSchema();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aFailedLoginHoldsRecordsBack(boolean empty) {
        if (!empty) {
            east.registry().add("orders", "old");
        }
        createMirror();
        respond(".*", 403);
        east.log(ORDERS).add("new#" + east.registry().add("orders", "new"));
        poll(3, Duration.ofMillis(1));

        assertThat(west.log(ORDERS)).isEmpty();
    }

    @Test
    void manyUnreadSubjectsAreReadSoonAfterTheRegistryRecovers() {
        east.registry().modern = false;
        IntStream.range(0, 200).forEach(i -> east.registry().add("subject" + i, "s" + i));
        respond("/subjects/subject.*/versions/1\\b.*", 500);
        createMirror();
        east.log(ORDERS).add("timestamp#107000");
        poll(2, Duration.ofSeconds(5));
        assertThat(west.log(ORDERS)).isEmpty();

        respond("none", 500);
        poll(12, Duration.ofSeconds(5));

        assertThat(west.log(ORDERS)).hasSize(1);
    }

    @ParameterizedTest
    @CsvSource({"__value_schema_id, true", "__key_schema_id, false", "sid, true", "sid, false"})
    void aRecordWhoseIdIsInAHeaderFollowsItsSchema(String header, boolean modern) {
        east.registry().modern = modern;
        east.registry().add("orders", "old");
        createMirror();
        useUpIds(30);
        int id = east.registry().add("orders", "new");
        east.log(ORDERS).add(header + "@" + id);

        mirror.fetchAll();
        assertThat(west.log(ORDERS)).isEmpty();

        poll(1, Duration.ofMillis(1));
        poll(1, Duration.ofMillis(1));
        assertThat(west.log(ORDERS)).hasSize(1);
        assertThat(west.registry().state().definition(id)).isPresent();
    }

    @Test
    void anOutageHoldsBackOnlyTheHeadersThatAreKnownToNameAMissingSchema() {
        int old = east.registry().add("orders", "old");
        createMirror();
        respond(".*", 500);
        int id = east.registry().add("orders", "new");
        east.log(ORDERS).addAll(List.of("trace@99", "__value_schema_id@" + old));
        east.log(ORDERS).add("__value_schema_id@" + id);

        poll(5, Duration.ofSeconds(5));

        assertThat(west.log(ORDERS)).containsExactly("trace@99", "__value_schema_id@" + old);
        assertThat(mirror.failOver().warnings()).anyMatch(line -> line.contains("in a header"));
    }

    @Test
    void anIdThatNeverArrivesDoesNotReleaseTheRecordsOfOneBehindAGap() {
        east.registry().modern = false;
        east.registry().add("orders", "old");
        createMirror();
        useUpIds(30);
        int id = east.registry().add("orders", "new");
        east.log(ORDERS).addAll(List.of("timestamp#107000", "new#" + id));

        for (int i = 0; i < 5 && west.log(ORDERS).size() < 2; i++) {
            poll(1, Duration.ofMillis(1));
        }

        assertThat(west.log(ORDERS)).hasSize(2);
        assertThat(west.registry().state().definition(id)).isPresent();
    }
}
