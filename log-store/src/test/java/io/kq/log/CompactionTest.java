package io.kq.log;

import static io.kq.log.Batches.NOW;
import static io.kq.log.Compactions.ALWAYS;
import static io.kq.log.Compactions.FILLER;
import static io.kq.log.Compactions.HOUR;
import static io.kq.log.Compactions.MEANS;
import static io.kq.log.Compactions.compact;
import static io.kq.log.Compactions.fileNames;
import static io.kq.log.Compactions.fill;
import static io.kq.log.Compactions.partition;
import static io.kq.log.Compactions.requireSound;
import static io.kq.log.Compactions.segments;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kq.log.compaction.CompactionReport;
import io.kq.log.compaction.CompactionResources;
import io.kq.log.inspection.LogInspection;
import io.kq.log.inspection.SegmentOnDisk;
import io.kq.log.layout.StoreLayout;
import io.kq.log.slice.LogSlice;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.record.BatchBytes;
import io.kq.protocol.record.CompressionCodec;
import io.kq.protocol.record.RecordBatchHeader;
import io.kq.runtime.RandomSource;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.zip.CRC32C;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What compaction takes out of a log, and what it leaves alone. */
class CompactionTest {

    @TempDir Path temp;
    private Path directory;

    @BeforeEach
    void chooseDirectory() {
        directory = temp.resolve("store");
    }

    @Test
    void lastRecordOfEachKeyStaysAtItsOffset() {
        try (TestStore test = new TestStore(directory)) {
            PartitionLog log = test.open();
            fill(log, 22, 3);
            CompactionReport report = compact(log);
            assertThat(report.fromOffset()).isZero();
            assertThat(report.toOffset()).isEqualTo(20);
            assertThat(report.recordsRemoved()).isEqualTo(17);
            assertThat(report.bytesAfter()).isLessThan(report.bytesBefore() / 3);
            assertThat(KeyedBatches.records(log))
                    .containsOnlyKeys(17L, 18L, 19L, 20L, 21L)
                    .containsEntry(17L, "k2=17" + FILLER);
            assertThat(log.logStartOffset()).isZero();
            assertThat(log.logEndOffset()).isEqualTo(22);
            assertThat(compact(log, NOW)).isEmpty();
        }
    }

    @Test
    void skipsActiveSegmentAndUncommittedRecords() {
        try (TestStore test = new TestStore(directory)) {
            PartitionLog log = test.open();
            fill(log, 22, 1);
            log.flush();
            assertThat(log.compact(ALWAYS, MEANS, 3, NOW)).isEmpty();
            assertThat(log.compact(ALWAYS, MEANS, 11, NOW).orElseThrow().toOffset()).isEqualTo(8);
            assertThat(KeyedBatches.records(log).keySet())
                    .startsWith(7L, 8L)
                    .hasSize(15)
                    .contains(21L);
        }
    }

    @Test
    void skipsUnsyncedRecords() {
        try (TestStore test = new TestStore(directory)) {
            PartitionLog log = test.open();
            fill(log, 22, 1);
            assertThat(log.durableEndOffset()).isZero();
            assertThat(log.compact(ALWAYS, MEANS, 22, NOW)).isEmpty();
        }
    }

    @Test
    void mergesSmallSegmentsAndLeavesNoOtherFiles() throws IOException {
        try (TestStore test = new TestStore(directory)) {
            PartitionLog log = test.open();
            fill(log, 42, 3);
            test.runBackground();
            compact(log);
            assertThat(segments(directory)).hasSize(11);
            fill(log, 8, 3);
            compact(log);
            assertThat(segments(directory)).hasSizeLessThan(6);
            assertThat(segments(directory).get(0).generation()).isEqualTo(2);
            assertThat(fileNames(directory))
                    .noneMatch(name -> name.endsWith(".swap") || name.endsWith(".cleaned"));
            requireSound(directory);
        }
        try (TestStore test = new TestStore(directory)) {
            assertThat(test.open().recovery().clean()).isTrue();
            assertThat(KeyedBatches.records(test.open())).hasSizeLessThan(8);
        }
    }

    @Test
    void segmentWithNothingToRemoveIsNotRewritten() {
        try (TestStore test = new TestStore(directory)) {
            PartitionLog log = test.open();
            fill(log, 22, 100);
            CompactionReport report = compact(log);
            assertThat(report.segmentsBefore()).isZero();
            assertThat(report.toOffset()).isEqualTo(20);
            assertThat(segments(directory)).allMatch(segment -> segment.generation() == 0);
            assertThat(compact(log, NOW)).isEmpty();
        }
    }

    @Test
    void tombstoneIsKeptUntilItExpires() {
        try (TestStore test = new TestStore(directory)) {
            PartitionLog log = test.open();
            log.append(KeyedBatches.of("a=1" + FILLER, "b=1"), 1, NOW);
            log.append(KeyedBatches.of("a"), 1, NOW);
            fill(log, 8, 1);
            compact(log);
            assertThat(KeyedBatches.records(log)).doesNotContainKey(0L).containsEntry(2L, "a");
            fill(log, 8, 1);
            compact(log, NOW + HOUR - 1);
            assertThat(KeyedBatches.records(log)).containsEntry(2L, "a");
            fill(log, 8, 1);
            compact(log, NOW + HOUR);
            assertThat(KeyedBatches.records(log)).doesNotContainKey(2L).containsEntry(1L, "b=1");
            requireSound(directory);
        }
    }

    @Test
    void detectsDuplicateAfterCompactionAndProducerStateRebuild() throws IOException {
        List<BatchBytes> sent = new ArrayList<>();
        for (int i = 0; i < 8; i++) {
            sent.add(
                    BatchBytes.of(
                            KeyedBatches.builder(NOW, "k=" + i + FILLER, "k=again")
                                    .build(CompressionCodec.NONE, 77, (short) 0, 2 * i)));
        }
        Path killed = directory.resolveSibling("killed");
        try (TestStore test = new TestStore(directory)) {
            PartitionLog log = test.open();
            sent.forEach(batch -> log.append(batch, 1, NOW));
            fill(log, 9, 1);
            log.append(KeyedBatches.of("k=end" + FILLER), 1, NOW);
            fill(log, 9, 1);
            test.runBackground();
            compact(log);
            assertThat(KeyedBatches.records(log).keySet()).noneMatch(offset -> offset < 16);
            TestStore.copy(directory, killed);
        }
        deleteProducerSnapshots(LogInspection.partitions(killed).get(0).directory());
        Files.delete(killed.resolve("checkpoint"));
        try (TestStore test = new TestStore(killed)) {
            PartitionLog log = test.open();
            for (int i = 3; i < 8; i++) {
                assertThat(log.append(sent.get(i), 1, NOW).duplicate()).isTrue();
                assertThat(log.append(sent.get(i), 1, NOW).baseOffset()).isEqualTo(2L * i);
            }
        }
    }

    @Test
    void keepsAllProducerBatchesIfTheRetriableOnesAreUnknown() throws IOException {
        for (boolean known : new boolean[] {true, false}) {
            directory = temp.resolve("known" + known);
            try (TestStore test = new TestStore(directory)) {
                PartitionLog log = test.open();
                for (int i = 0; i < 8; i++) {
                    log.append(
                            BatchBytes.of(
                                    KeyedBatches.builder(NOW, "k=" + FILLER)
                                            .build(CompressionCodec.NONE, 77, (short) 0, i)),
                            1,
                            NOW);
                }
                fill(log, 9, 1);
                log.flush();
                test.runBackground();
                if (!known) {
                    deleteProducerSnapshots(partition(directory).directory());
                }
                compact(log);
                assertThat(batchesOf(log, 77)).hasSize(known ? 5 : 8);
            }
        }
    }

    private static void deleteProducerSnapshots(Path partition) throws IOException {
        List<Path> snapshots =
                StoreLayout.entries(partition).stream()
                        .filter(file -> file.toString().endsWith(".producers"))
                        .toList();
        assertThat(snapshots).isNotEmpty();
        for (Path file : snapshots) {
            Files.delete(file);
        }
    }

    private static List<Long> batchesOf(PartitionLog log, long producerId) {
        List<Long> offsets = new ArrayList<>();
        long next = log.logStartOffset();
        while (next < log.logEndOffset()) {
            LogSlice slice = log.read(next, log.logEndOffset(), 1 << 20);
            next = slice.nextOffset();
            for (ByteBuffer batch : Batches.batches(slice)) {
                RecordBatchHeader header = RecordBatchHeader.read(batch, 0);
                if (header.producerId() == producerId) {
                    offsets.add(header.baseOffset());
                }
            }
        }
        return offsets;
    }

    @Test
    void keysThatOverflowTheMapAreCompactedInTheNextPass() {
        try (TestStore test = new TestStore(directory)) {
            PartitionLog log = test.open();
            fill(log, 62, 30);
            log.flush();
            CompactionResources little = new CompactionResources(20 * 24, bytes -> {});
            List<Long> ends = new ArrayList<>();
            Optional<CompactionReport> report = log.compact(ALWAYS, little, 62, NOW);
            while (report.isPresent()) {
                ends.add(report.get().toOffset());
                report = log.compact(ALWAYS, little, 62, NOW);
            }
            assertThat(ends).hasSizeGreaterThan(3).isSorted().endsWith(60L);
            assertThat(KeyedBatches.records(log)).hasSize(32).containsKeys(30L, 59L);
            requireSound(directory);
        }
    }

    @Test
    @Tag("heavy")
    void aBatchWithMoreKeysThanTheMapHoldsIsCompactedInSeveralPasses() {
        for (int seed = 0; seed < 5; seed++) {
            try (TestStore test = new TestStore(temp.resolve("seed" + seed))) {
                PartitionLog log = test.open();
                fill(log, 40, 40);
                RandomSource random = RandomSource.seeded(seed);
                String[] many = new String[100];
                Arrays.setAll(many, i -> "k" + random.nextInt(40) + (i % 3 == 0 ? "" : "=" + i));
                log.append(KeyedBatches.of(many), 1, NOW);
                fill(log, 9, 1);
                log.flush();
                Map<String, String> expected = latestValues(log);

                // Each pass is late enough to remove the tombstones that the one before marked.
                CompactionResources sevenKeys = new CompactionResources(12 * 24, bytes -> {});
                List<Long> ends = new ArrayList<>();
                for (int pass = 0; pass < 40; pass++) {
                    log.compact(ALWAYS, sevenKeys, 149, NOW + 2L * pass * HOUR)
                            .ifPresent(report -> ends.add(report.toOffset()));
                    assertThat(latestValues(log)).as("seed %d", seed).isEqualTo(expected);
                }

                assertThat(ends).isSorted().anyMatch(end -> end > 40 && end < 140);
                assertThat(KeyedBatches.records(log).values())
                        .filteredOn(record -> !record.startsWith("k0="))
                        .containsExactlyInAnyOrderElementsOf(
                                expected.values().stream()
                                        .filter(record -> !record.startsWith("k0="))
                                        .toList());
            }
        }
    }

    /** What a consumer that reads the whole log knows of each key. */
    private static Map<String, String> latestValues(PartitionLog log) {
        Map<String, String> latest = new HashMap<>();
        for (String record : KeyedBatches.records(log).values()) {
            latest.put(record.replaceFirst("=.*", ""), record);
        }
        latest.values().removeIf(record -> !record.contains("="));
        return latest;
    }

    @Test
    void keepsKeylessRecordsAndUnreadableBatches() {
        try (TestStore test = new TestStore(directory)) {
            PartitionLog log = test.open();
            log.append(KeyedBatches.of("=no key", "k0=old"), 1, NOW);
            ByteBuffer garbage = KeyedBatches.of("k0=garbage").toContiguous();
            garbage.put(RecordBatchHeader.SIZE_BYTES, (byte) 99);
            garbage = withCrc(garbage);
            log.append(BatchBytes.of(garbage), 1, NOW);
            fill(log, 9, 1);
            compact(log);
            assertThat(Batches.batches(log.read(0, 3, 4000))).hasSize(2);
            assertThat(Batches.batches(log.read(2, 3, 1)))
                    .containsExactly(Batches.stamped(2, 1, BatchBytes.of(garbage)).toContiguous());
        }
    }

    @Test
    void noKeyMapIsSizedByAFalseRecordCount() {
        try (TestStore test = new TestStore(directory)) {
            PartitionLog log = test.open();
            int claimed = 2_000_000_000;
            ByteBuffer batch =
                    KeyedBatches.of("k0=only")
                            .toContiguous()
                            .putInt(RecordBatchHeader.LAST_OFFSET_DELTA_POSITION, claimed - 1)
                            .putInt(RecordBatchHeader.SIZE_BYTES - Integer.BYTES, claimed);
            log.append(BatchBytes.of(withCrc(batch)), 1, NOW);
            fill(log, 9, 1);
            assertThat(compact(log).toOffset()).isGreaterThan(claimed);
        }
    }

    private static ByteBuffer withCrc(ByteBuffer batch) {
        ByteBuffer covered = batch.duplicate().position(RecordBatchHeader.ATTRIBUTES_POSITION);
        CRC32C crc = new CRC32C();
        crc.update(covered);
        return batch.putInt(RecordBatchHeader.CRC_POSITION, (int) crc.getValue());
    }

    @Test
    void doesNotMergeAcrossAMissingSegment() throws IOException {
        try (TestStore test = new TestStore(directory)) {
            fill(test.open(), 22, 2);
        }
        List<SegmentOnDisk> whole = segments(directory);
        Files.delete(whole.get(2).file());
        TestStore.crashWithOldCheckpoint(directory);
        List<String> left = fileNames(directory);
        try (TestStore test = new TestStore(directory)) {
            PartitionLog log = test.open();
            assertThatThrownBy(() -> compact(log))
                    .isInstanceOfSatisfying(
                            RejectedException.class,
                            e -> assertThat(e.code()).isEqualTo(ErrorCode.STORAGE_FAULT))
                    .hasMessageContaining("" + whole.get(2).baseOffset());
            assertThat(log.damage()).isPresent();
        }
        assertThat(fileNames(directory))
                .containsAll(left.stream().filter(n -> n.endsWith(".log")).toList());
    }

    @Test
    void corruptBatchIsDetectedAndNotRewritten() throws IOException {
        try (TestStore test = new TestStore(directory)) {
            PartitionLog log = test.open();
            fill(log, 22, 3);
            log.flush();
            flip(segments(directory).get(1).file(), 700);
            assertThatThrownBy(() -> log.compact(ALWAYS, MEANS, 22, NOW))
                    .isInstanceOfSatisfying(
                            RejectedException.class,
                            e -> assertThat(e.code()).isEqualTo(ErrorCode.STORAGE_FAULT));
            assertThat(log.damage()).isPresent();
            assertThat(segments(directory)).allMatch(segment -> segment.generation() == 0);
            assertThat(fileNames(directory)).noneMatch(name -> name.endsWith(".cleaned"));
        }
    }

    private static void flip(Path file, long position) throws IOException {
        try (FileChannel channel =
                FileChannel.open(file, StandardOpenOption.READ, StandardOpenOption.WRITE)) {
            ByteBuffer one = ByteBuffer.allocate(1);
            channel.read(one, position);
            channel.write(ByteBuffer.wrap(new byte[] {(byte) ~one.get(0)}), position);
        }
    }
}
