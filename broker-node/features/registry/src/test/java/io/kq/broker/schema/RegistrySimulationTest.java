package io.kq.broker.schema;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kq.broker.schema.core.Deletions;
import io.kq.broker.schema.core.Registrations;
import io.kq.broker.schema.core.RegistryState;
import io.kq.broker.schema.core.Snapshot;
import io.kq.protocol.RejectedException;
import io.kq.protocol.memory.HeapBudget;
import io.kq.protocol.schema.NewSchema;
import io.kq.protocol.schema.RegistryRecord;
import io.kq.protocol.schema.RegistryRecord.IdRecord;
import io.kq.protocol.schema.RegistryRecord.VersionRecord;
import io.kq.protocol.schema.SchemaDefinition;
import io.kq.protocol.schema.SchemaReference;
import io.kq.protocol.schema.SchemaType;
import io.kq.protocol.schema.SchemaVersion;
import io.kq.protocol.schema.SubjectVersion;
import io.kq.runtime.RandomSource;
import io.kq.runtime.Seeds;
import io.kq.schema.format.ParsedSchema;
import io.kq.schema.format.WorkBudget;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** Three nodes write and read through leaders that come and go. {@code -Dkq.seed=N} replays one. */
class RegistrySimulationTest {

    private static final int STEPS = 150;
    private static final List<String> SUBJECTS = List.of("a", "b", "c");

    @Test
    void idsAreUniqueAndAcknowledgedSchemasAreReadableEverywhere() {
        Long only = Long.getLong("kq.seed");
        int acknowledged = 0;
        for (long seed :
                only == null
                        ? LongStream.range(0, Seeds.count(200)).toArray()
                        : new long[] {only}) {
            Run run = new Run(seed, true);
            assertThatCode(run::run).as("-Dkq.seed=" + seed).doesNotThrowAnyException();
            acknowledged += run.acknowledged.size();
        }
        assertThat(acknowledged).isGreaterThan(only == null ? 200 : 0);
    }

    @Test
    void theChecksNoticeAMissingFence() {
        assertThatThrownBy(
                        () -> LongStream.range(0, 20).forEach(seed -> new Run(seed, false).run()))
                .isInstanceOfAny(AssertionError.class, IllegalStateException.class);
    }

    private static final class Node {
        final RegistryReplica replica = new RegistryReplica(HeapBudget.unlimited());
        final RegistryWriter writer = new RegistryWriter(replica, (from, to) -> {});
        RegistryLog log;

        Node(RegistryLog log) {
            this.log = log;
        }
    }

    private static final class Run {
        private final RandomSource random;
        private final SimulatedPartition partition;
        private final List<Node> nodes = new ArrayList<>();
        private final Map<Integer, SchemaDefinition> acknowledged = new HashMap<>();

        Run(long seed, boolean fenced) {
            random = RandomSource.seeded(seed);
            partition = new SimulatedPartition(random, fenced);
            IntStream.range(0, 3).forEach(id -> nodes.add(new Node(partition.leader())));
        }

        void run() {
            for (int step = 0; step < STEPS; step++) {
                int id = random.nextInt(nodes.size());
                if (random.nextInt(30) == 0) {
                    nodes.set(id, new Node(partition.leader()));
                } else if (random.nextInt(3) != 0) {
                    nodes.get(id).log = partition.leader();
                }
                try {
                    act(nodes.get(id));
                } catch (RejectedException rejection) {
                    checkConsistent(nodes.get(id).replica.cached());
                }
            }
            partition.faulty = false;
            for (Node node : nodes) {
                Snapshot snapshot = node.replica.sync(partition.leader()::read).snapshot();
                assertThat(contents(snapshot.state()))
                        .isEqualTo(contents(RegistryState.EMPTY.apply(partition.history)));
                acknowledged.forEach((id, schema) ->
                        assertThat(snapshot.state().id(id).orElseThrow().fingerprint())
                                .isEqualTo(schema.fingerprint()));
            }
            checkHistory();
        }

        private void act(Node node) {
            String subject = SUBJECTS.get(random.nextInt(SUBJECTS.size()));
            if (random.nextInt(3) == 0) {
                SubjectVersion target = new SubjectVersion(subject, random.nextInt(5) - 1);
                boolean permanent = random.nextInt(2) == 0;
                List<Integer> deleted =
                        node.writer.write(
                                node.log,
                                snapshot -> Deletions.delete(snapshot, target, permanent));
                assertThat(deleted).isNotEmpty();
                return;
            }
            NewSchema schema = randomSchema(subject);
            SchemaVersion version =
                    node.writer.write(
                            node.log, snapshot -> Registrations.register(snapshot, schema));
            assertThat(acknowledged.computeIfAbsent(version.id(), id -> version.definition()))
                    .isEqualTo(version.definition());
            Snapshot elsewhere =
                    nodes.get(random.nextInt(nodes.size()))
                            .replica
                            .sync(partition.leader()::read)
                            .snapshot();
            assertThat(elsewhere.state().id(version.id())).isPresent();
            checkConsistent(elsewhere);
        }

        /** Sizes of 0 to 2 are incompatible with each other; the doc only makes a new version. */
        private NewSchema randomSchema(String subject) {
            String text =
                    "{\"type\":\"fixed\",\"name\":\""
                            + subject
                            + "\",\"doc\":\""
                            + random.nextInt(8)
                            + "\",\"size\":"
                            + random.nextInt(9) / 4
                            + "}";
            List<SchemaReference> references =
                    subject.equals("c") && random.nextInt(2) == 0
                            ? List.of(new SchemaReference("a", "a", SubjectVersion.LATEST))
                            : List.of();
            return NewSchema.of(
                    subject, SchemaDefinition.of(SchemaType.AVRO, text).withReferences(references));
        }

        private static List<SchemaVersion> contents(RegistryState state) {
            return state.subjects("")
                    .flatMap(subject -> state.versions(subject, 0))
                    .map(state::describe)
                    .toList();
        }

        /** Every version has its schema and its references, and the live ones are compatible. */
        private static void checkConsistent(Snapshot snapshot) {
            RegistryState state = snapshot.state();
            for (SchemaVersion version : contents(state)) {
                version.definition()
                        .references()
                        .forEach(reference ->
                                assertThat(state.version(reference.target())).isPresent());
                if (!version.deleted()) {
                    ParsedSchema latest =
                            snapshot.parsed(state.latest(version.subject()).orElseThrow().id());
                    assertThat(
                                    latest.problemsReading(
                                            snapshot.parsed(version.id()),
                                            WorkBudget.forComparison()))
                            .isEmpty();
                }
            }
        }

        private void checkHistory() {
            RegistryState state = RegistryState.EMPTY;
            for (RegistryRecord record : partition.history) {
                if (record instanceof IdRecord id && id.definition().isPresent()) {
                    assertThat(id.id()).as("a new id").isGreaterThan(state.highestId());
                } else if (record instanceof VersionRecord version && version.isLive()) {
                    assertThat(state.version(version.name())).as("a new version").isEmpty();
                }
                state = state.apply(List.of(record));
            }
        }
    }
}
