package io.kq.broker.simulation;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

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
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.AnnotatedElementContext;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.io.TempDirFactory;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Runs three real partition registries with their logs, tiers and share partitions through seeded
 * faults. {@code -Dkq.seed=N} prints one seed's trace; {@code -Dkq.seeds=COUNT -Dkq.first=N} runs
 * more.
 */
class DataPlaneSimulationTest {

    private static final int SEEDS = 60;
    private static final int SEEDS_PER_BUG_MAX = 400;

    @TempDir(factory = InMemory.class)
    Path directory;

    /** Durability is simulated, so a real disk only costs time. */
    static final class InMemory implements TempDirFactory {
        @Override
        public Path createTempDirectory(AnnotatedElementContext element, ExtensionContext test)
                throws IOException {
            Path memory = Path.of("/dev/shm");
            return Files.isWritable(memory)
                    ? Files.createTempDirectory(memory, "kq-simulation")
                    : Files.createTempDirectory("kq-simulation");
        }
    }

    @Test
    void losesNoRecordOrJobAndRecovers() throws IOException {
        Long replayed = Long.getLong("kq.seed");
        long first = replayed == null ? Long.getLong("kq.first", 0) : replayed;
        int count = replayed == null ? Integer.getInteger("kq.seeds", Seeds.count(SEEDS)) : 1;
        Map<Milestone, Integer> reached = new EnumMap<>(Milestone.class);
        List<Throwable> failures = new ArrayList<>();

        for (long seed = first; seed < first + count; seed++) {
            SeedRun run = SeedRun.of(seed, PlantedBug.NONE, directory, replayed != null);
            run.milestones().forEach(milestone -> reached.merge(milestone, 1, Integer::sum));
            if (run.failure().isPresent()) {
                System.out.println("-Dkq.seed=" + seed + " " + run.failure().get());
                failures.add(new AssertionError("-Dkq.seed=" + seed, run.failure().get()));
            }
        }

        System.out.println(count + " seeds from " + first + " reached " + reached);
        if (!failures.isEmpty()) {
            throw new AssertionError(failures.size() + " seeds failed", failures.get(0));
        }
        if (count >= SEEDS) {
            assertThat(reached).containsOnlyKeys(Milestone.values());
        }
    }

    @ParameterizedTest
    @CsvSource({
        "COMMIT_WITHOUT_FOLLOWERS, lost record",
        "MATCH_BY_LENGTH, diverged replicas|lost record",
        "FSYNC_DOES_NOTHING, lost record",
        "CRASH_REPORTED_AS_CLEAN, lost record",
        "LIVE_OBJECT_DELETED, stuck: waiting until all records are read",
        "FAILED_STATE_WRITE_CONFIRMED, repeated job",
        "FAILED_DEAD_LETTER_CONFIRMED, lost job"
    })
    void findsPlantedBug(PlantedBug bug, Pattern violation) throws IOException {
        for (int seed = 0; seed < SEEDS_PER_BUG_MAX; seed++) {
            Optional<String> found =
                    SeedRun.of(seed, bug, directory, false).failure().map(Throwable::getMessage);
            if (found.filter(violation.asPredicate()).isPresent()) {
                System.out.println(bug + " at seed " + seed + ": " + found.get());
                return;
            }
        }
        throw new AssertionError("no seed finds " + bug);
    }

    /** Identity hashes and the order of immutable sets differ between JVMs. */
    @Test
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
        for (int seed = 0; seed < Integer.getInteger("kq.seeds", 4); seed++) {
            command.add(Integer.toString(seed));
            digests.add("digest " + SeedRun.of(seed, PlantedBug.NONE, directory, false).digest());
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
