package io.kq.log;

import io.kq.runtime.Seeds;
import java.io.IOException;
import java.nio.file.Path;
import java.util.stream.LongStream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Interleaved transactions through restarts, crashes, lost snapshots, truncation, compaction,
 * deletion and reassignment. {@code -Dkq.transactions.seeds=N} runs more seeds.
 */
class TransactionSimulationTest {
    private static final int STEPS = 400;

    static LongStream seeds() {
        return LongStream.range(0, Long.getLong("kq.transactions.seeds", Seeds.count(4)));
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void consumersSeeExactlyTheCommittedRecords(long seed, @TempDir Path directory)
            throws IOException {
        try (TransactionRun run = new TransactionRun(directory, seed)) {
            for (int step = 0; step < STEPS; step++) {
                try {
                    run.step();
                } catch (AssertionError | RuntimeException failure) {
                    throw new AssertionError(
                            "seed " + seed + " step " + step + ": " + failure, failure);
                }
            }
        }
    }
}
