package io.kq.log;

import static org.assertj.core.api.Assertions.assertThat;

import io.kq.log.inspection.LogInspection;
import io.kq.log.inspection.SegmentOnDisk;
import io.kq.log.io.UncachedReader;
import io.kq.log.recovery.Damage;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class LogScanTest {

    private static final long NOW = 1_790_000_000_000L;
    private static final int BATCHES = 80;

    @TempDir Path directory;

    private final FailingLogFiles files = new FailingLogFiles();
    private final UncachedReader reader = new UncachedReader(true);

    private static PartitionLog filled(TestStore test) {
        PartitionLog log = test.open();
        for (int i = 0; i < BATCHES; i++) {
            log.append(Batches.of("value " + i), 0, NOW);
        }
        log.flush();
        return log;
    }

    private List<Path> segments() {
        return LogInspection.segments(LogInspection.partitions(directory).get(0)).stream()
                .map(SegmentOnDisk::file)
                .toList();
    }

    private Optional<Damage> finish(LogScan scan) throws IOException {
        Optional<Damage> damage = Optional.empty();
        for (int steps = 0; damage.isEmpty() && !scan.isDone(); steps++) {
            assertThat(steps).isLessThan(BATCHES);
            damage = scan.step(reader);
        }
        return damage;
    }

    private static void flip(Path file, long position, int bit) throws IOException {
        try (RandomAccessFile open = new RandomAccessFile(file.toFile(), "rw")) {
            open.seek(position);
            int old = open.read();
            open.seek(position);
            open.write(old ^ (1 << bit));
        }
    }

    @Test
    void findsAFlippedBitAtEveryPositionOfABatch() throws IOException {
        Random random = new Random(1);
        try (TestStore test = new TestStore(directory)) {
            PartitionLog log = filled(test);
            List<Path> segments = segments();
            for (int position = 0; position < 75; position++) {
                Path file = segments.get(random.nextInt(segments.size()));
                // No CRC covers the leader epoch, but here any other one breaks the order of
                // epochs.
                int bit = random.nextInt(8);
                flip(file, position, bit);
                assertThat(finish(log.scan(0)).map(Damage::file))
                        .as("position " + position)
                        .contains(file);
                flip(file, position, bit);
            }
            assertThat(finish(log.scan(0))).isEmpty();
            assertThat(log.isWritable()).isTrue();
        }
    }

    @Test
    void findsAShortenedAMissingAndAnUnreadableSegment() throws IOException {
        try (TestStore test = new TestStore(directory, files)) {
            PartitionLog log = filled(test);
            List<Path> segments = segments();

            Files.write(segments.get(2), new byte[0]);
            assertThat(finish(log.scan(0)).map(Damage::file)).contains(segments.get(2));

            Files.delete(segments.get(1));
            assertThat(finish(log.scan(0)).map(Damage::file)).contains(segments.get(1));

            files.readFails = true;
            LogScan scan = log.scan(0);
            scan.quarantine(finish(scan).orElseThrow());
            assertThat(log.damage().orElseThrow().problem()).contains(FailingLogFiles.BROKEN);
            assertThat(scan.isDone()).isTrue();
            files.readFails = false;
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"truncation", "retention", "deletion"})
    void concurrentLogChangeIsNotReportedAsCorruption(String change) throws IOException {
        try (TestStore test = new TestStore(directory, files)) {
            PartitionLog log = filled(test);
            files.beforeNextRead =
                    () -> {
                        switch (change) {
                            case "truncation" -> log.truncateTo(3);
                            case "retention" -> log.deleteRecords(BATCHES - 1);
                            default -> test.store.delete(TestStore.PARTITION);
                        }
                    };
            assertThat(finish(log.scan(0))).isEmpty();
        }
    }

    @Test
    void readsALargeSegmentInStepsAndLittleOfItTwice() throws IOException {
        try (TestStore test = new TestStore(directory)) {
            PartitionLog log = test.open(LogConfig.defaults());
            for (int i = 0; i < 30; i++) {
                log.append(Batches.of("x".repeat(333_333)), 0, NOW);
            }
            log.flush();
            flip(segments().get(0), log.sizeBytes() - 5, 0);

            LogScan scan = log.scan(0);
            assertThat(scan.step(reader)).isEmpty();
            assertThat(reader.bytesRead()).isLessThan(5 << 20);
            assertThat(finish(scan)).isPresent();
            assertThat(scan.offset()).isEqualTo(29);
            assertThat(reader.bytesRead()).isLessThan(log.sizeBytes() * 5 / 4);
        }
    }
}
