package io.kq.broker.simulation;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.kq.runtime.Mutant;
import io.kq.runtime.Seeds;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.AnnotatedElementContext;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.io.TempDirFactory;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Runs three real partition registries with their logs, tiers, share partitions, transactions and
 * compaction through seeded faults. {@code -Dkq.seed=N} prints one seed's trace; {@code
 * -Dkq.seeds=COUNT -Dkq.first=N} runs more.
 */
class DataPlaneSimulationTest {

    private static final int SEEDS = 60;
    private static final int KEYED_SEEDS = 20;
    private static final int OUTAGE_SEEDS = 10;
    private static final int SEEDS_PER_BUG_MAX = 400;

    @TempDir(factory = InMemory.class)
    Path directory;

    /** Durability is simulated, so a real disk only costs time. */
    static final class InMemory implements TempDirFactory {
        @Override
        public Path createTempDirectory(AnnotatedElementContext element, ExtensionContext test)
                throws IOException {
            Path memory = Path.of(System.getProperty("kq.simulation.directory", "/dev/shm"));
            return Files.isWritable(memory)
                    ? Files.createTempDirectory(memory, "kq-simulation")
                    : Files.createTempDirectory("kq-simulation");
        }
    }

    @Test
    void losesNoRecordOrJobAndRecovers() throws IOException {
        runSeeds(Workload.QUEUES, SEEDS);
    }

    @Test
    void showsOnlyCommittedTransactions() throws IOException {
        runSeeds(Workload.TRANSACTIONS, KEYED_SEEDS);
    }

    @Test
    void compactsToTheLatestValues() throws IOException {
        runSeeds(Workload.COMPACTION, KEYED_SEEDS);
    }

    @Test
    void compactsToTheLatestCommittedValues() throws IOException {
        runSeeds(Workload.COMPACTED_TRANSACTIONS, KEYED_SEEDS);
    }

    @Test
    @Tag("slow")
    void keepsTombstonesForAReplicaThatIsAway() throws IOException {
        runSeeds(Workload.COMPACTION_DURING_OUTAGE, OUTAGE_SEEDS);
    }

    private void runSeeds(Workload workload, int fullCount) throws IOException {
        Long replayed = Long.getLong("kq.seed");
        long first = replayed == null ? Long.getLong("kq.first", 0) : replayed;
        int count =
                replayed == null ? Integer.getInteger("kq.seeds", Seeds.countCostly(fullCount)) : 1;
        Map<Milestone, Integer> reached = new EnumMap<>(Milestone.class);
        List<Throwable> failures = new ArrayList<>();

        for (long seed = first; seed < first + count; seed++) {
            SeedRun run = SeedRun.of(workload, seed, PlantedBug.NONE, directory, replayed != null);
            run.milestones().forEach(milestone -> reached.merge(milestone, 1, Integer::sum));
            if (run.failure().isPresent()) {
                System.out.println("-Dkq.seed=" + seed + " " + run.failure().get());
                failures.add(new AssertionError("-Dkq.seed=" + seed, run.failure().get()));
            }
        }

        System.out.println(
                workload + ": " + count + " seeds from " + first + " reached " + reached);
        if (!failures.isEmpty()) {
            throw new AssertionError(failures.size() + " seeds failed", failures.get(0));
        }
        if (count >= fullCount) {
            assertThat(Milestone.values())
                    .filteredOn(milestone -> milestone.isExpectedIn(workload))
                    .isSubsetOf(reached.keySet());
        }
    }

    @ParameterizedTest
    @CsvSource({
        "QUEUES, COMMIT_WITHOUT_FOLLOWERS, lost record",
        "QUEUES, MATCH_BY_LENGTH, diverged replicas|lost record",
        "QUEUES, FSYNC_DOES_NOTHING, lost record",
        "QUEUES, CRASH_REPORTED_AS_CLEAN, lost record",
        "QUEUES, LIVE_OBJECT_DELETED, stuck: waiting until all records are read",
        "QUEUES, FAILED_STATE_WRITE_CONFIRMED, repeated job",
        "QUEUES, FAILED_DEAD_LETTER_CONFIRMED, lost job",
        "TRANSACTIONS, FAILED_MARKER_CONFIRMED, hanging transaction",
        "TRANSACTIONS, LATE_MARKER_TAKEN_AS_NEW, aborted read|dirty read|lost record",
        "TRANSACTIONS, PRODUCER_NOT_FENCED, zombie write",
        "TRANSACTIONS, READ_PAST_STABLE_OFFSET, dirty read",
        "COMPACTED_TRANSACTIONS, EARLIER_ABORTS_OMITTED, aborted read",
        "COMPACTION, TOMBSTONES_EXPIRE_AT_ONCE, lost tombstone",
        "COMPACTION_DURING_OUTAGE, LAGGING_REPLICA_IGNORED, tombstone expired during an outage",
        "COMPACTION_DURING_OUTAGE, MISSED_TOMBSTONES_IGNORED, resurrected key",
        "COMPACTION, FOLLOWERS_NOT_COMPACTED, not compacted"
    })
    @Tag("slow")
    void findsPlantedBug(Workload workload, PlantedBug bug, Pattern violation) throws Exception {
        String home = directory.toString();
        Optional<String> found =
                Mutant.call(bug.edits(), () -> search(workload, bug, violation, Path.of(home)));
        assertThat(found).as("a seed that finds %s", bug).isPresent();
        System.out.println(bug + " at " + found.orElseThrow());
    }

    private static Optional<String> search(
            Workload workload, PlantedBug bug, Pattern violation, Path home) throws IOException {
        int seeds =
                workload == Workload.COMPACTION_DURING_OUTAGE ? OUTAGE_SEEDS : SEEDS_PER_BUG_MAX;
        for (int seed = 0; seed < seeds; seed++) {
            Optional<String> found =
                    SeedRun.of(workload, seed, bug, home, false)
                            .failure()
                            .map(Throwable::getMessage);
            if (found.filter(violation.asPredicate()).isPresent()) {
                return Optional.of("seed " + seed + ": " + found.get());
            }
        }
        return Optional.empty();
    }

    /** Identity hashes and the order of immutable sets differ between JVMs. */
    @Test
    @Tag("slow")
    void aSeedRepeatsItsTraceInAnotherJvm() throws Exception {
        String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
        List<String> command =
                new ArrayList<>(
                        List.of(
                                java,
                                "-XX:TieredStopAtLevel=1",
                                SeedRun.class.getName(),
                                directory.toString()));
        List<String> digests = new ArrayList<>();
        for (Workload workload : Workload.values()) {
            int count = Integer.getInteger("kq.seeds", workload == Workload.QUEUES ? 4 : 1);
            for (int seed = 0; seed < count; seed++) {
                command.add(workload.name());
                command.add(Integer.toString(seed));
                digests.add(
                        "digest "
                                + SeedRun.of(workload, seed, PlantedBug.NONE, directory, false)
                                        .digest());
            }
        }
        ProcessBuilder builder = new ProcessBuilder(command).redirectErrorStream(true);
        builder.environment().put("CLASSPATH", System.getProperty("java.class.path"));

        Process other = builder.start();
        try (BufferedReader output = other.inputReader(UTF_8)) {
            assertThat(output.lines()).containsSubsequence(digests);
            assertThat(other.waitFor()).isZero();
        } finally {
            other.destroyForcibly();
        }
        assertThat(digests).doesNotHaveDuplicates();
    }
}
