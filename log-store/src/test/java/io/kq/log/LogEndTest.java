package io.kq.log;

import static io.kq.log.Batches.NOW;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kq.log.layout.SegmentName;
import io.kq.log.layout.StoreLayout;
import io.kq.log.segment.BatchRules;
import io.kq.protocol.record.BatchBytes;
import io.kq.protocol.record.BatchFilter;
import io.kq.protocol.record.RecordBatchHeader;
import io.kq.runtime.Bugs;
import io.kq.runtime.NoBugs;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Neither damage nor compaction gives a log a wrong end, or fails an invariant. */
class LogEndTest {

    @TempDir Path directory;
    private final Bugs.Watch bugs = new Bugs.Watch();

    @AfterEach
    void reportsNoBug() {
        NoBugs.since(bugs);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 3})
    void recoveryFindsADamagedLastOffsetAtTheRecoveryPoint(int delta, @TempDir Path crashed)
            throws IOException {
        try (TestStore test = new TestStore(directory)) {
            // With a producer, recovery reads the durable batches too.
            test.open().append(Batches.idempotent(1, 0, 0, "a", "b"), 0, NOW);
            test.runBackground();
            TestStore.copy(directory, crashed);
        }
        setLastOffsetDelta(crashed, delta);

        try (TestStore test = new TestStore(crashed)) {
            assertThatThrownBy(test::open).hasMessageContaining(BatchRules.CRC_PROBLEM);
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 3})
    void truncationFindsADamagedLastOffsetAtTheNewEnd(int delta) throws IOException {
        try (TestStore test = new TestStore(directory)) {
            PartitionLog log = test.open();
            log.append(Batches.of("a", "b"), 0, NOW);
            log.append(Batches.of("in the next segment".repeat(200)), 0, NOW);
            setLastOffsetDelta(directory, delta);

            assertThatThrownBy(() -> log.truncateTo(2))
                    .hasMessageContaining(BatchRules.CRC_PROBLEM);
        }
    }

    @Test
    void truncationOfAPlaceholderThatContainsTheLogStartLeavesAnEmptyLog() {
        try (TestStore test = new TestStore(directory)) {
            PartitionLog log = test.open();
            log.append(Batches.of("deleted"), 0, NOW);
            log.appendAsFollower(List.of(BatchBytes.of(BatchFilter.placeholder(1, 9, 0))), NOW);
            log.deleteRecords(5);

            log.truncateTo(7);

            assertThat(log.logStartOffset()).isEqualTo(log.logEndOffset());
            log.append(Batches.of("next"), 1, NOW);
        }
        try (TestStore test = new TestStore(directory)) {
            PartitionLog log = test.open();
            assertThat(Batches.values(log, log.logStartOffset())).containsExactly("next");
        }
    }

    /** Overwrites that field of the first batch. */
    private static void setLastOffsetDelta(Path root, int delta) throws IOException {
        Path segment =
                new StoreLayout(root)
                        .directoryOf(TestStore.PARTITION)
                        .resolve(SegmentName.appended(0).fileName());
        byte[] bytes = Files.readAllBytes(segment);
        ByteBuffer.wrap(bytes).putInt(RecordBatchHeader.LAST_OFFSET_DELTA_POSITION, delta);
        Files.write(segment, bytes);
    }
}
