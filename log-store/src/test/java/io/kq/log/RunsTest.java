package io.kq.log;

import static io.kq.log.Batches.NOW;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.kq.log.PartitionLog.AppendOutcome;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.record.BatchBytes;
import io.kq.runtime.RandomSource;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Several batches by one write. */
class RunsTest {

    private static final int EPOCH = 3;

    @TempDir Path directory;

    private final FailingLogFiles files = new FailingLogFiles();

    @Test
    void consecutiveBatchesOfAProducerShareOneWrite() {
        try (TestStore test = new TestStore(directory, files)) {
            PartitionLog log = test.open();
            int before = files.writes;
            assertThat(log.appendRun(three(), EPOCH, NOW))
                    .containsExactly(
                            new AppendOutcome(0, 1, false),
                            new AppendOutcome(1, 3, false),
                            new AppendOutcome(3, 4, false));
            assertThat(files.writes - before).isEqualTo(1);
            assertThat(Batches.values(log, 1)).containsExactly("b", "c", "d");
            assertThat(log.append(three().get(1), EPOCH, NOW))
                    .isEqualTo(new AppendOutcome(1, 3, true));
        }
    }

    @Test
    void followerAppendsReplicatedBatchesInOneWrite() {
        try (TestStore test = new TestStore(directory, files)) {
            PartitionLog log = test.open();
            int before = files.writes;
            log.appendAsFollower(List.of(pushed(0, "a"), pushed(1, "b"), pushed(2, "c")), NOW);
            assertThat(files.writes - before).isEqualTo(1);
            assertThat(Batches.values(log, 0)).containsExactly("a", "b", "c");
        }
    }

    @Test
    void followerKeepsTheBatchesBeforeARejectedOne() {
        try (TestStore test = new TestStore(directory)) {
            PartitionLog log = test.open();
            List<BatchBytes> damaged =
                    List.of(pushed(0, "a"), damaged(pushed(1, "b")), pushed(2, "c"));
            assertThat(refusal(() -> log.appendAsFollower(damaged, NOW)))
                    .isEqualTo(ErrorCode.CORRUPT_BATCH);
            List<BatchBytes> gap = List.of(pushed(1, "b"), pushed(3, "d"));
            assertThat(refusal(() -> log.appendAsFollower(gap, NOW)))
                    .isEqualTo(ErrorCode.OFFSET_OUT_OF_RANGE);
            List<BatchBytes> older =
                    List.of(pushed(2, "c"), Batches.stamped(3, EPOCH - 1, Batches.of("d")));
            assertThat(refusal(() -> log.appendAsFollower(older, NOW)))
                    .isEqualTo(ErrorCode.FENCED_LEADER_EPOCH);
            assertThat(Batches.values(log, 0)).containsExactly("a", "b", "c");
        }
    }

    @Test
    @Tag("heavy")
    void everyLengthOfATornRunLeavesNoTrace(@TempDir Path crashed) throws IOException {
        try (TestStore test = new TestStore(directory, files)) {
            PartitionLog log = test.open();
            int size = three().stream().mapToInt(BatchBytes::sizeBytes).sum();
            for (int written = 0; written < size; written++) {
                files.bytesLeft = written;
                assertThat(refusal(() -> log.appendRun(three(), EPOCH, NOW)))
                        .isEqualTo(ErrorCode.DISK_FULL);
                assertThat(log.logEndOffset()).isZero();
                files.bytesLeft = Long.MAX_VALUE;
                test.runBackground();
            }
            assertThat(log.append(three().get(0), EPOCH, NOW).duplicate()).isFalse();
            TestStore.copy(directory, crashed);
        }
        try (TestStore test = new TestStore(crashed)) {
            assertThat(Batches.values(test.open(), 0)).containsExactly("a");
        }
    }

    @Test
    void tornRunThatCannotBeTruncatedHasAnUnknownOutcome(@TempDir Path crashed) throws IOException {
        try (TestStore test = new TestStore(directory, files)) {
            PartitionLog log = test.open();
            files.bytesLeft = three().get(0).sizeBytes() + 30L;
            files.truncateFails = true;
            RejectedException why =
                    catchThrowableOfType(
                            RejectedException.class, () -> log.appendRun(three(), EPOCH, NOW));
            assertThat(why.definite()).isFalse();
            TestStore.copy(directory, crashed);
        }
        try (TestStore test = new TestStore(crashed)) {
            assertThat(Batches.values(test.open(), 0)).containsExactly("a");
        }
    }

    @Test
    @Tag("heavy")
    void everyLengthOfAFollowersTornRunLeavesNoTrace(@TempDir Path crashed) throws IOException {
        List<BatchBytes> run = List.of(pushed(0, "a"), pushed(1, "b"), pushed(2, "c"));
        try (TestStore test = new TestStore(directory, files)) {
            PartitionLog log = test.open();
            int size = run.stream().mapToInt(BatchBytes::sizeBytes).sum();
            for (int written = 0; written < size; written++) {
                files.bytesLeft = written;
                assertThat(refusal(() -> log.appendAsFollower(run, NOW)))
                        .isEqualTo(ErrorCode.DISK_FULL);
                assertThat(log.logEndOffset()).isZero();
                files.bytesLeft = Long.MAX_VALUE;
                test.runBackground();
            }
            log.appendAsFollower(List.of(pushed(0, "z")), NOW);
            TestStore.copy(directory, crashed);
        }
        try (TestStore test = new TestStore(crashed)) {
            assertThat(Batches.values(test.open(), 0)).containsExactly("z");
        }
    }

    @Test
    void eachBatchOfARunGetsTheLogAppendTime() {
        LogConfig stamping =
                new LogConfig(
                        2000,
                        Duration.ofDays(7),
                        100_000,
                        LogConfig.Flush.OS,
                        LogConfig.TimestampType.LOG_APPEND_TIME,
                        false);
        try (TestStore test = new TestStore(directory)) {
            PartitionLog log = test.open(stamping);
            assertThat(log.appendRun(three(), EPOCH, NOW + 7)).hasSize(3);
            assertThat(Batches.batches(log.read(0, 4, 1000)))
                    .hasSize(3)
                    .map(BatchBytes::of)
                    .allMatch(BatchBytes::crcMatches)
                    .allMatch(batch -> batch.header().hasLogAppendTime())
                    .allMatch(batch -> batch.header().maxTimestamp() == NOW + 7);
        }
    }

    @Test
    void runRollsAnExpiredSegment() throws IOException {
        try (TestStore test = new TestStore(directory)) {
            PartitionLog log = test.open();
            log.append(Batches.of("old"), EPOCH, NOW);
            long later = NOW + TestStore.SMALL_SEGMENTS.segmentAge().toMillis() + 1;
            assertThat(log.appendRun(three(), EPOCH, later)).hasSize(3);
            assertThat(segments(directory).values())
                    .map(segment -> BatchBytes.split(segment).size())
                    .containsExactly(1, 3);
            assertThat(Batches.values(log, 0)).containsExactly("old", "a", "b", "c", "d");
        }
    }

    /** What was kept for readers of the run that failed lies in two pieces of memory. */
    @Test
    void readerAtTheEndGetsNothingOfARunThatFailed() {
        try (TestStore test = new TestStore(directory, files)) {
            PartitionLog log = test.open(LogConfig.defaults());
            log.append(Batches.of("a"), EPOCH, NOW);
            assertThat(Batches.values(log, 0)).containsExactly("a");
            log.append(Batches.of("b"), EPOCH, NOW);
            assertThat(Batches.values(log, 1)).containsExactly("b");
            BatchBytes large = Batches.of("x".repeat(600_000));
            files.bytesLeft = 0;
            assertThat(refusal(() -> log.appendRun(List.of(large, large), EPOCH, NOW)))
                    .isEqualTo(ErrorCode.DISK_FULL);
            files.bytesLeft = Long.MAX_VALUE;
            test.runBackground();
            log.append(Batches.of("c"), EPOCH, NOW);
            assertThat(Batches.values(log, 2)).containsExactly("c");
        }
    }

    @ParameterizedTest(name = "seed {0}")
    @ValueSource(longs = {1, 2, 3, 4, 5, 6})
    void outcomesAndFilesAreTheSameAsOneByOne(long seed) throws IOException {
        List<BatchBytes> sent = mixed(RandomSource.seeded(seed));
        List<Object> oneByOne = lead(directory.resolve("one"), sent, 1);
        assertThat(oneByOne).contains(ErrorCode.CORRUPT_BATCH, ErrorCode.OUT_OF_ORDER_SEQUENCE);
        assertThat(lead(directory.resolve("runs"), sent, 8)).isEqualTo(oneByOne);
        Map<String, ByteBuffer> segments = segments(directory.resolve("one"));
        assertThat(segments).hasSizeGreaterThan(3);
        assertThat(segments(directory.resolve("runs"))).isEqualTo(segments);
        try (TestStore follower = new TestStore(directory.resolve("follower"))) {
            follower.open()
                    .appendAsFollower(
                            BatchBytes.split(
                                    segments.values().stream()
                                            .map(ByteBuffer::duplicate)
                                            .toArray(ByteBuffer[]::new)),
                            NOW);
        }
        assertThat(segments(directory.resolve("follower"))).isEqualTo(segments);
    }

    /** Mostly the next batch of the same producer; also of others, again, too early, damaged. */
    private static List<BatchBytes> mixed(RandomSource random) {
        List<BatchBytes> sent =
                new ArrayList<>(
                        List.of(
                                Batches.idempotent(0, 0, 0, "a"),
                                Batches.idempotent(1, 0, 0, "b")));
        int[] next = {1, 1};
        int producer = 0;
        for (int i = 0; i < 400; i++) {
            String value = "v".repeat(random.nextInt(200)) + i;
            BatchBytes inOrder = Batches.idempotent(producer, 0, next[producer], value);
            switch (random.nextInt(16)) {
                case 0 -> producer = 1 - producer;
                case 1 -> sent.add(Batches.of(value));
                case 2 -> sent.add(damaged(inOrder));
                case 3 -> sent.add(sent.get(sent.size() - 1));
                case 4 -> sent.add(Batches.idempotent(producer, 0, next[producer] + 1, value));
                case 5 -> sent.add(Batches.idempotent(producer, 1, next[producer], value));
                case 6 -> sent.add(Batches.idempotent(9, 0, next[producer], value));
                default -> {
                    sent.add(inOrder);
                    next[producer]++;
                }
            }
        }
        return sent;
    }

    /** For each batch its outcome, or why it was refused. */
    private static List<Object> lead(Path data, List<BatchBytes> sent, int runMax) {
        List<Object> outcomes = new ArrayList<>();
        try (TestStore test = new TestStore(data)) {
            PartitionLog log = test.open();
            while (outcomes.size() < sent.size()) {
                int end = Math.min(sent.size(), outcomes.size() + runMax);
                try {
                    outcomes.addAll(log.appendRun(sent.subList(outcomes.size(), end), EPOCH, NOW));
                } catch (RejectedException refused) {
                    outcomes.add(refused.code());
                }
            }
        }
        return outcomes;
    }

    private static Map<String, ByteBuffer> segments(Path data) throws IOException {
        Map<String, ByteBuffer> segments = new TreeMap<>();
        try (Stream<Path> all = Files.walk(data.resolve("partitions"))) {
            for (Path file : all.filter(path -> path.toString().endsWith(".log")).toList()) {
                segments.put(
                        file.getFileName().toString(), ByteBuffer.wrap(Files.readAllBytes(file)));
            }
        }
        return segments;
    }

    private static List<BatchBytes> three() {
        return List.of(
                Batches.idempotent(1, 0, 0, "a"),
                Batches.idempotent(1, 0, 1, "b", "c"),
                Batches.idempotent(1, 0, 3, "d"));
    }

    private static BatchBytes pushed(long offset, String value) {
        return Batches.stamped(offset, EPOCH, Batches.of(value));
    }

    private static BatchBytes damaged(BatchBytes batch) {
        ByteBuffer bytes = batch.toContiguous();
        int last = bytes.limit() - 1;
        return BatchBytes.of(bytes.put(last, (byte) ~bytes.get(last)));
    }

    private static ErrorCode refusal(ThrowingCallable call) {
        return catchThrowableOfType(RejectedException.class, call).code();
    }
}
