package io.kq.log;

import static io.kq.log.Batches.NOW;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kq.log.inspection.LogInspection;
import io.kq.log.io.LogFiles;
import io.kq.log.layout.SegmentName;
import io.kq.protocol.history.HistoryMark;
import java.io.IOException;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What a log saves about the history that it belongs to. */
class HistoryFileTest {

    @TempDir Path directory;

    @Test
    void savingAMarkSyncsTheLogNeverLowersItAndSurvivesACrash(@TempDir Path crashed)
            throws IOException {
        try (TestStore test = new TestStore(directory)) {
            PartitionLog log = test.open();
            assertThat(log.history().mark()).isEqualTo(HistoryMark.NONE);
            log.append(Batches.at(NOW, "a"), 1, NOW);

            log.history().save(HistoryMark.reaching(4));
            log.history().save(HistoryMark.following(7));
            log.history().save(HistoryMark.reaching(2));

            assertThat(log.durableEndOffset()).isEqualTo(1);
            TestStore.copy(directory, crashed);
        }
        try (TestStore test = new TestStore(crashed)) {
            assertThat(test.open().history().mark()).isEqualTo(new HistoryMark(7, 4));
        }
    }

    @Test
    void aMarkIsDeletedWithItsLog() {
        try (TestStore test = new TestStore(directory)) {
            test.open().history().save(HistoryMark.reaching(4));

            test.store.delete(TestStore.PARTITION);

            assertThat(test.open().history().mark()).isEqualTo(HistoryMark.NONE);
        }
    }

    @Test
    void corruptMarkIsIgnoredAndTheLogOpens() throws IOException {
        try (TestStore test = new TestStore(directory)) {
            PartitionLog log = test.open();
            log.append(Batches.at(NOW, "a"), 1, NOW);
            log.history().save(HistoryMark.reaching(4));
        }
        Path file = LogInspection.partitions(directory).get(0).directory().resolve("history");
        Files.writeString(file, Files.readString(file).replace("4 4", "9 9"));

        try (TestStore test = new TestStore(directory)) {
            PartitionLog log = test.open();
            assertThat(log.history().mark()).isEqualTo(HistoryMark.NONE);
            assertThat(log.logEndOffset()).isEqualTo(1);
        }
    }

    /** A comparison of logs relies on it to recognize a log that is empty after a deletion. */
    @Test
    void theLastEpochOutlivesTheDeletionOfEveryRecordAndACrash(@TempDir Path crashed)
            throws IOException {
        try (TestStore test = new TestStore(directory)) {
            PartitionLog log = test.open();
            log.append(Batches.at(NOW, "a"), 3, NOW);
            log.deleteRecords(1);
            TestStore.copy(directory, crashed);
        }
        for (Path copy : new Path[] {directory, crashed}) {
            try (TestStore test = new TestStore(copy)) {
                assertThat(test.open().lastLeaderEpoch()).isEqualTo(3);
            }
        }
    }

    @Test
    void inferredLogStartStaysInferredUntilAMarkIsSaved() throws IOException {
        try (TestStore test = new TestStore(directory)) {
            fillSegments(test.open()).history().save(HistoryMark.reaching(4));
        }
        Path partition = LogInspection.partitions(directory).get(0).directory();
        Files.delete(partition.resolve(SegmentName.appended(0).fileName()));
        Files.delete(directory.resolve("checkpoint"));

        for (int start = 0; start < 2; start++) {
            try (TestStore test = new TestStore(directory)) {
                assertThat(test.open().logStartOffset()).isPositive();
                assertThat(test.open().history().mark())
                        .isEqualTo(HistoryMark.reaching(4).withInferredStart());
            }
        }
        try (TestStore test = new TestStore(directory)) {
            test.open().history().save(HistoryMark.following(5));
        }
        try (TestStore test = new TestStore(directory)) {
            assertThat(test.open().history().mark()).isEqualTo(new HistoryMark(5, 4));
        }
    }

    @Test
    void neitherADeletionNorALostCheckpointAloneMakesTheStartInferred(@TempDir Path crashed)
            throws IOException {
        try (TestStore test = new TestStore(directory)) {
            fillSegments(test.open());
        }
        Files.delete(directory.resolve("checkpoint"));
        try (TestStore test = new TestStore(directory)) {
            assertThat(test.open().history().mark()).isEqualTo(HistoryMark.NONE);
            test.open().deleteRecords(8);
            TestStore.copy(directory, crashed);
        }
        try (TestStore test = new TestStore(crashed)) {
            assertThat(test.open().logStartOffset()).isEqualTo(8);
            assertThat(test.open().history().mark()).isEqualTo(HistoryMark.NONE);
        }
    }

    @Test
    void aFailedSaveCanBeRepeated() {
        AtomicBoolean full = new AtomicBoolean(true);
        LogFiles disk = LogFiles.onDisk();
        InvocationHandler fullForMarks =
                (proxy, method, args) -> {
                    if (full.get()
                            && method.getName().equals("replace")
                            && args[0].toString().endsWith("history")) {
                        throw new IOException("No space left on device");
                    }
                    return method.invoke(disk, args);
                };
        LogFiles files =
                (LogFiles)
                        Proxy.newProxyInstance(
                                getClass().getClassLoader(),
                                new Class<?>[] {LogFiles.class},
                                fullForMarks);
        try (TestStore test = new TestStore(directory, files)) {
            LogHistory history = test.open().history();
            history.retryFailedSave();
            assertThatThrownBy(() -> history.save(HistoryMark.reaching(4)))
                    .hasMessageContaining("is full");
            assertThatThrownBy(history::retryFailedSave).hasMessageContaining("is full");
            assertThat(history.mark()).isEqualTo(HistoryMark.NONE);

            full.set(false);
            history.retryFailedSave();

            assertThat(history.mark()).isEqualTo(HistoryMark.reaching(4));
        }
    }

    private static PartitionLog fillSegments(PartitionLog log) {
        for (int i = 0; i < 10; i++) {
            log.append(Batches.at(NOW, "a".repeat(600)), 1, NOW);
        }
        return log;
    }
}
