package io.kq.log;

import static io.kq.log.Batches.NOW;
import static io.kq.log.Compactions.FILLER;
import static io.kq.log.Compactions.HOUR;
import static io.kq.log.Compactions.compact;
import static io.kq.log.Compactions.fill;
import static io.kq.log.Compactions.partition;
import static io.kq.log.Compactions.requireSound;
import static io.kq.log.Compactions.segments;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kq.log.inspection.LogInspection;
import io.kq.log.inspection.SegmentOnDisk;
import io.kq.log.slice.LogSlice;
import io.kq.protocol.RejectedException;
import io.kq.protocol.record.BatchBytes;
import io.kq.protocol.record.BatchFilter;
import io.kq.protocol.record.CompressionCodec;
import java.io.ByteArrayOutputStream;
import java.io.File;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.apache.kafka.common.record.internal.FileRecords;
import org.apache.kafka.common.record.internal.Record;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** What a log is worth after compaction: to readers, to followers, and after a restart. */
class CompactedLogTest {

    @TempDir Path temp;
    private Path directory;

    @BeforeEach
    void chooseDirectory() {
        directory = temp.resolve("store");
    }

    @Test
    void readFromAnyOffsetMakesProgress() {
        try (TestStore test = new TestStore(directory)) {
            PartitionLog log = test.open();
            fill(log, 42, 3);
            compact(log);
            for (long from = 0; from < 42; from++) {
                LogSlice slice = log.read(from, 42, 1);
                assertThat(slice.sizeBytes()).isPositive();
                assertThat(slice.nextOffset()).isGreaterThan(from);
                slice.close();
                assertThat(Batches.values(log, from)).isNotEmpty();
            }
        }
    }

    @Test
    void survivesRestartsOfEveryKind() throws IOException {
        Map<Long, String> expected;
        Path killed = directory.resolveSibling("killed");
        try (TestStore test = new TestStore(directory)) {
            PartitionLog log = test.open();
            fill(log, 30, 4);
            compact(log);
            fill(log, 9, 4);
            expected = KeyedBatches.records(log);
            TestStore.copy(directory, killed);
        }
        try (TestStore test = new TestStore(directory)) {
            assertThat(KeyedBatches.records(test.open())).isEqualTo(expected);
        }
        Files.delete(killed.resolve("checkpoint"));
        try (TestStore test = new TestStore(killed)) {
            PartitionLog log = test.open();
            assertThat(log.recovery().clean()).isFalse();
            assertThat(log.recovery().cutBytes()).isZero();
            assertThat(KeyedBatches.records(log)).isEqualTo(expected);
        }
    }

    @Test
    void preservesLeaderEpochStartOffsets() throws IOException {
        Path killed = directory.resolveSibling("killed");
        try (TestStore test = new TestStore(directory)) {
            PartitionLog log = test.open();
            for (int epoch = 1; epoch <= 6; epoch++) {
                for (int i = 0; i < 3; i++) {
                    log.append(KeyedBatches.of("k=" + epoch + FILLER), epoch, NOW);
                }
            }
            compact(log);
            TestStore.copy(directory, killed);
        }
        TornTailTest.erase(killed.resolve("index"));
        try (TestStore test = new TestStore(killed)) {
            PartitionLog log = test.open();
            for (int epoch = 1; epoch <= 6; epoch++) {
                assertThat(log.endOffsetForEpoch(epoch).leaderEpoch()).isEqualTo(epoch);
                assertThat(log.endOffsetForEpoch(epoch).endOffset()).isEqualTo(3L * epoch);
            }
        }
    }

    @Test
    void openSliceSurvivesSegmentSwap() throws IOException {
        try (TestStore test = new TestStore(directory)) {
            PartitionLog log = test.open();
            fill(log, 22, 3);
            LogSlice slice = log.read(0, 22, 1 << 20);
            compact(log);
            slice.verify();
            ByteArrayOutputStream out = new ByteArrayOutputStream();
            slice.writeTo(out, new byte[100]);
            assertThat(out.size()).isEqualTo(slice.sizeBytes());
            slice.close();
        }
    }

    @Test
    void staleIndexRowsAreIgnoredAndRebuilt() throws IOException {
        Path index = directory.resolve("index");
        Path older = directory.resolveSibling("older");
        try (TestStore test = new TestStore(directory)) {
            fill(test.open(), 62, 7);
        }
        TestStore.copy(index, older);
        Map<Long, String> expected;
        try (TestStore test = new TestStore(directory)) {
            PartitionLog log = test.open();
            compact(log);
            expected = KeyedBatches.records(log);
        }
        TornTailTest.erase(index);
        TestStore.copy(older, index);
        try (TestStore test = new TestStore(directory)) {
            PartitionLog log = test.open();
            assertThat(KeyedBatches.records(log)).isEqualTo(expected);
            assertThat(log.findByTimestamp(NOW, 62)).isPresent();
            test.runBackground();
            assertThat(KeyedBatches.records(log)).isEqualTo(expected);
        }
        requireSound(directory);
        assertThat(LogInspection.index(directory, partition(directory)).orElseThrow())
                .extracting(entry -> entry.segmentBaseOffset())
                .containsAll(segments(directory).stream().map(SegmentOnDisk::baseOffset).toList());
    }

    @Test
    void findsByTimestampAfterCompaction() {
        try (TestStore test = new TestStore(directory)) {
            PartitionLog log = test.open();
            Map<Long, Long> times = new TreeMap<>();
            for (int i = 0; i < 40; i++) {
                long time = NOW + i * 10L;
                ByteBuffer batch =
                        KeyedBatches.builder(time, "k" + i % 6 + "=" + i + FILLER)
                                .build(CompressionCodec.NONE);
                times.put(time, log.append(BatchBytes.of(batch), 1, NOW + HOUR).baseOffset());
            }
            compact(log);
            Map<Long, String> left = KeyedBatches.records(log);
            for (long time = NOW - 5; time < NOW + 400; time += 5) {
                long from = time;
                Optional<Long> expected =
                        times.entrySet().stream()
                                .filter(e -> e.getKey() >= from && left.containsKey(e.getValue()))
                                .map(Map.Entry::getValue)
                                .findFirst();
                assertThat(log.findByTimestamp(time, 40).map(found -> found.offset()))
                        .isEqualTo(expected);
            }
        }
    }

    @Test
    void supportsDeleteRecordsAndTruncationAfterCompaction() {
        try (TestStore test = new TestStore(directory)) {
            PartitionLog log = test.open();
            fill(log, 42, 3);
            test.runBackground();
            compact(log);
            log.deleteRecords(6);
            assertThat(log.logStartOffset()).isEqualTo(6);
            assertThat(KeyedBatches.records(log)).containsKeys(39L, 41L);
            log.truncateTo(38);
            assertThat(log.logEndOffset()).isEqualTo(38);
            fill(log, 22, 3);
            compact(log);
            assertThat(KeyedBatches.records(log)).hasSizeLessThan(8).containsKey(59L);
            requireSound(directory);
        }
    }

    @Test
    void truncationInsidePlaceholderRemovesTheWholePlaceholder() {
        try (TestStore test = new TestStore(directory)) {
            PartitionLog log = test.open();
            fill(log, 10, 20);
            fill(log, 31, 1);
            test.runBackground();
            compact(log);
            log.truncateTo(22);
            assertThat(log.logEndOffset()).isEqualTo(20);
            long end = log.logEndOffset();
            fill(log, 30, 2);
            compact(log);
            assertThat(KeyedBatches.records(log)).containsKeys(9L, end + 29);
            requireSound(directory);
        }
    }

    @Test
    void followerAppendsTheRemainderOfAPlaceholder() {
        try (TestStore test = new TestStore(directory)) {
            PartitionLog log = test.open();
            log.appendAsFollower(
                    List.of(Batches.stamped(0, 3, KeyedBatches.of("a=1", "a=2"))), NOW);
            log.appendAsFollower(List.of(BatchBytes.of(BatchFilter.placeholder(0, 9, 3))), NOW);
            assertThat(log.logEndOffset()).isEqualTo(10);
            assertThat(KeyedBatches.records(log)).containsOnlyKeys(0L, 1L);
            assertThatThrownBy(() ->
                            log.appendAsFollower(
                                    List.of(Batches.stamped(11, 3, KeyedBatches.of("b=1"))), NOW))
                    .isInstanceOf(RejectedException.class);
            assertThatThrownBy(() ->
                            log.appendAsFollower(
                                    List.of(BatchBytes.of(BatchFilter.placeholder(0, 9, 3))), NOW))
                    .isInstanceOf(RejectedException.class);
            log.appendAsFollower(List.of(Batches.stamped(10, 3, KeyedBatches.of("b=1"))), NOW);
            assertThat(log.logEndOffset()).isEqualTo(11);
        }
    }

    @ParameterizedTest
    @EnumSource
    void kafkasClassesFindEveryBatchValid(CompressionCodec codec) throws IOException {
        try (TestStore test = new TestStore(directory)) {
            PartitionLog log = test.open();
            for (int i = 0; i < 60; i++) {
                log.append(
                        BatchBytes.of(
                                KeyedBatches.builder(
                                                NOW + i,
                                                "a" + i % 7 + "=" + i + FILLER,
                                                "b" + i % 11 + "=" + FILLER + i,
                                                "c" + i % 5)
                                        .build(codec)),
                        i / 10,
                        NOW);
            }
            compact(log);
            Map<Long, String> expected = KeyedBatches.records(log);
            log.flush();
            assertThat(kafkas()).isEqualTo(expected);
        }
    }

    private Map<Long, String> kafkas() throws IOException {
        Map<Long, String> found = new TreeMap<>();
        long next = 0;
        for (SegmentOnDisk segment : segments(directory)) {
            assertThat(segment.baseOffset()).isEqualTo(next);
            for (RecordBatch batch :
                    FileRecords.open(new File(segment.file().toString()), false).batches()) {
                batch.ensureValid();
                assertThat(batch.baseOffset()).isEqualTo(next);
                next = batch.nextOffset();
                for (Record record : batch) {
                    found.put(record.offset(), text(record));
                }
            }
        }
        return found;
    }

    private static String text(Record record) {
        String key = UTF_8.decode(record.key()).toString();
        return record.hasValue() ? key + "=" + UTF_8.decode(record.value()) : key;
    }
}
