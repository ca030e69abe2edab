package io.kq.broker.restore;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kq.metadata.record.FeatureLevel;
import io.kq.runtime.Bugs;
import io.kq.runtime.NoBugs;
import io.kq.runtime.RandomSource;
import io.kq.runtime.Seeds;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Runs {@link MistakeScenario}s. {@code -Dkq.seed=N} repeats a seed; {@code -Dkq.backup.seeds=N}
 * and {@code -Dkq.backup.first=N} run others.
 */
@ExtendWith(QuietLog.class)
class BackupModelSimulationTest {
    @TempDir Path directory;

    @Test
    void everyListedPointRestoresWhatApplicationsSaw() throws Exception {
        Long only = Long.getLong("kq.seed");
        long first = only != null ? only : Long.getLong("kq.backup.first", 0);
        int count = only != null ? 1 : Integer.getInteger("kq.backup.seeds", Seeds.count(15));
        for (long seed = first; seed < first + count; seed++) {
            run(seed, BackupBug.NONE);
        }
    }

    @ParameterizedTest
    @CsvSource({
        "POINTS_FOLLOW_THE_LOG, although they have not expired",
        "RETENTION_IGNORES_JOBS, every accepted job runs",
        "POSITION_IS_ONE_OFFSET, exactly the unfinished jobs"
    })
    void findsAPlantedBug(BackupBug bug, String check) {
        assertThatThrownBy(
                        () -> {
                            for (long seed = 0; seed < 200; seed++) {
                                run(seed, bug);
                            }
                        })
                .cause()
                .hasMessageContaining(check);
    }

    private void run(long seed, BackupBug bug) throws IOException, InterruptedException {
        Path home = directory.resolve("seed");
        List<String> trace = new ArrayList<>();
        Bugs.Watch bugs = new Bugs.Watch();
        try (ModelCluster cluster =
                new ModelCluster(
                        home.resolve("node"),
                        RandomSource.seeded(seed),
                        bug,
                        FeatureLevel.METADATA_0_5)) {
            new MistakeScenario(cluster, trace).run(home.resolve("spare"));
            NoBugs.since(bugs);
        } catch (AssertionError | RuntimeException | IOException e) {
            throw new AssertionError("-Dkq.seed=" + seed + "\n" + String.join("\n", trace), e);
        }
        try (Stream<Path> files = Files.walk(home)) {
            for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(file);
            }
        }
    }
}
