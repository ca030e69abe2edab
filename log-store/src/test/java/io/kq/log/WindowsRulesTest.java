package io.kq.log;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kq.log.disk.DiskHealth;
import io.kq.log.layout.StoreLayout;
import io.kq.log.layout.WindowsLogFiles;
import io.kq.log.slice.LogSlice;
import io.kq.protocol.RejectedException;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Deletions on a {@link WindowsDisk} while a consumer still reads the files. */
class WindowsRulesTest {

    private static final long NOW = 1_790_000_000_000L;
    private static final int RECORDS = 6;

    private final WindowsDisk disk = new WindowsDisk();

    @TempDir private Path directory;

    /** Written by an earlier process, so that reads come from the files. */
    @BeforeEach
    void writeSegments() {
        try (TestStore test = open(directory)) {
            appendSegments(test.open(), RECORDS);
        }
    }

    @Test
    void partitionIsDeletedAndCreatedAgain() throws IOException {
        try (TestStore test = open(directory)) {
            LogSlice held = readOne(test.open(), 0);

            test.store.delete(TestStore.PARTITION);
            test.runBackground();

            assertThat(disk.refusedDirectoryRenames).isOne();
            assertThat(partitions(directory)).isEmptyDirectory();
            assertThat(test.open().logEndOffset()).isZero();
            appendSegments(test.open(), 1);
            assertThat(Batches.batches(held)).hasSize(1);
        }
        try (TestStore test = open(directory)) {
            assertThat(test.open().logEndOffset()).isOne();
        }
    }

    @Test
    void truncatedSegmentsAreWrittenAgain() {
        try (TestStore test = open(directory)) {
            PartitionLog log = test.open();
            LogSlice held = readOne(log, 3);

            log.truncateTo(2);
            appendSegments(log, 4);

            assertThat(log.logEndOffset()).isEqualTo(RECORDS);
            assertThat(test.health()).isEqualTo(DiskHealth.WRITABLE);
            held.close();
        }
    }

    @Test
    void segmentBelowTheLogStartDoesNotKeepItsPartition() throws IOException {
        try (TestStore test = open(directory)) {
            PartitionLog log = test.open();
            LogSlice held = readOne(log, 0);

            log.deleteRecords(3);
            test.store.delete(TestStore.PARTITION);
            test.runBackground();

            assertThat(Batches.batches(held)).hasSize(1);
            assertThat(partitions(directory)).isEmptyDirectory();
        }
    }

    @Test
    void nextProcessFinishesAnInterruptedDeletion(@TempDir Path crashed) throws IOException {
        try (TestStore test = open(directory)) {
            deleteHalfway(test);
            TestStore.copy(directory, crashed);
        }
        try (TestStore test = open(crashed)) {
            assertThat(test.store.partitions()).isEmpty();
            test.runBackground();
            assertThat(partitions(crashed)).isEmptyDirectory();
        }
    }

    @Test
    void failedDeletionIsFinishedFirstAndSparesTheNewLog() throws IOException {
        try (TestStore test = open(directory)) {
            deleteHalfway(test);
            disk.renamesLeft = 0;
            assertThatThrownBy(test::open).isInstanceOf(RejectedException.class);

            disk.renamesLeft = Integer.MAX_VALUE;
            assertThat(test.open().logEndOffset()).isZero();
            appendSegments(test.open(), 2);
        }
        try (TestStore test = open(directory)) {
            assertThat(test.open().logEndOffset()).isEqualTo(2);
        }
    }

    private void deleteHalfway(TestStore test) {
        LogSlice held = readOne(test.open(), 0);
        disk.renamesLeft = 3;
        assertThatThrownBy(() -> test.store.delete(TestStore.PARTITION))
                .isInstanceOf(RejectedException.class);
        disk.renamesLeft = Integer.MAX_VALUE;
        held.close();
    }

    private TestStore open(Path root) {
        return new TestStore(root, new WindowsLogFiles(disk, new StoreLayout(root)));
    }

    /** Each record fills a segment. */
    private static void appendSegments(PartitionLog log, int count) {
        for (int i = 0; i < count; i++) {
            log.append(Batches.of("x".repeat(1500)), 0, NOW);
        }
    }

    private static LogSlice readOne(PartitionLog log, long offset) {
        return log.read(offset, offset + 1, 10_000);
    }

    private static Path partitions(Path root) {
        return new StoreLayout(root).partitions();
    }
}
