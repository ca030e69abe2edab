package io.kq.log;

import static io.kq.log.Batches.NOW;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PreallocatedSegmentsIT {

    private static final int BATCHES = 170;
    private static final String VALUE = "v".repeat(100_000);
    private static final LogConfig LARGE_SEGMENTS =
            new LogConfig(
                    128 << 20,
                    Duration.ofDays(7),
                    1 << 20,
                    LogConfig.Flush.OS,
                    LogConfig.TimestampType.CREATE_TIME,
                    false);

    @TempDir Path directory;

    @Test
    void recoveryFreesPreallocatedBlocks() throws Exception {
        assumeTrue(Files.getFileStore(directory).type().equals("ext4"));
        try (TestStore store = new TestStore(directory.resolve("running"))) {
            PartitionLog log = store.open(LARGE_SEGMENTS);
            for (int i = 0; i < BATCHES; i++) {
                log.append(Batches.of(VALUE), 0, NOW);
                store.background.runDue();
            }
            Path segment = segment("running");
            assertThat(segment).hasSize((long) BATCHES * Batches.of(VALUE).header().sizeBytes());

            TestStore.copy(directory.resolve("running"), directory.resolve("crashed"));
        }
        // A copy has no blocks behind its end: recovery gets the file itself.
        Path original = segment("running");
        Path recovered = Files.move(original, segment("crashed"), StandardCopyOption.ATOMIC_MOVE);
        assertThat(allocatedBytes(recovered)).isGreaterThan(Files.size(recovered) + (1 << 20));
        try (TestStore store = new TestStore(directory.resolve("crashed"))) {
            PartitionLog log = store.open(LARGE_SEGMENTS);
            assertThat(log.recovery().cutBytes()).isZero();
            assertThat(allocatedBytes(recovered)).isLessThan(Files.size(recovered) + (64 << 10));
            log.append(Batches.of(VALUE), 0, NOW);
            assertThat(Batches.values(log, 0)).hasSize(BATCHES + 1).containsOnly(VALUE);
        }
    }

    @Test
    void idleLogFreesPreallocatedBlocksAndKeepsRecords() throws Exception {
        assumeTrue(Files.getFileStore(directory).type().equals("ext4"));
        try (TestStore store = new TestStore(directory.resolve("running"))) {
            PartitionLog log = store.open(LARGE_SEGMENTS);
            for (int i = 0; i < 2 * BATCHES; i++) {
                log.append(Batches.of(VALUE), 0, NOW);
                store.background.runDue();
            }
            Path segment = segment("running");
            FileTime written = FileTime.fromMillis(1_000_000);
            Files.setLastModifiedTime(segment, written);
            assertThat(allocatedBytes(segment)).isGreaterThanOrEqualTo(100 << 20);

            store.runBackground();

            assertThat(allocatedBytes(segment)).isLessThan(Files.size(segment) + (64 << 10));
            assertThat(Files.getLastModifiedTime(segment)).isEqualTo(written);
            log.append(Batches.of(VALUE), 0, NOW);
            assertThat(Batches.values(log, 0)).hasSize(2 * BATCHES + 1).containsOnly(VALUE);
        }
    }

    private Path segment(String store) throws IOException {
        try (Stream<Path> files = Files.walk(directory.resolve(store).resolve("partitions"))) {
            return files.filter(file -> file.toString().endsWith(".log")).findAny().orElseThrow();
        }
    }

    private static long allocatedBytes(Path file) throws IOException {
        Process stat = new ProcessBuilder("stat", "-c", "%b", file.toString()).start();
        return 512 * Long.parseLong(new String(stat.getInputStream().readAllBytes(), UTF_8).trim());
    }
}
