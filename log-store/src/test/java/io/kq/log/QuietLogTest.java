package io.kq.log;

import static io.kq.log.Batches.NOW;
import static io.kq.log.Compactions.MEANS;
import static io.kq.log.Compactions.requireSound;
import static io.kq.log.Compactions.segments;
import static org.assertj.core.api.Assertions.assertThat;

import io.kq.log.compaction.CompactionPolicy;
import io.kq.protocol.record.RecordBatchHeader;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Time limits of compaction and retention apply to a log that gets no more writes. */
class QuietLogTest {

    private static final long LAG = 1_000;
    private static final long RETENTION = 100;
    private static final CompactionPolicy POLICY =
            new CompactionPolicy(0.99, 0, LAG, RETENTION, 2000);

    /** When the first compaction is due. */
    private static final long DUE = NOW + LAG + 1;

    @TempDir Path directory;

    private static PartitionLog filled(TestStore test) {
        PartitionLog log = test.open();
        for (String record : List.of("a=1", "a=2", "b=1", "a")) {
            log.append(KeyedBatches.of(record), 1, NOW);
        }
        return log;
    }

    /** What is left after the cleaner has looked at the log. */
    private static Collection<String> cleaned(PartitionLog log, long nowMillis) {
        if (log.dirtyRange(POLICY, log.logEndOffset(), nowMillis).isPresent()) {
            log.compact(POLICY, MEANS, log.logEndOffset(), nowMillis);
        }
        return KeyedBatches.records(log).values();
    }

    @Test
    void activeSegmentIsCompactedAfterTheMaximumLag() {
        try (TestStore test = new TestStore(directory)) {
            PartitionLog log = filled(test);
            assertThat(cleaned(log, NOW + LAG - 1)).hasSize(4);
            assertThat(cleaned(log, DUE)).containsExactly("b=1", "a");
            assertThat(log.append(KeyedBatches.of("c=1"), 1, DUE).baseOffset()).isEqualTo(4);
        }
    }

    @Test
    void onlyTheBatchesOfExpiredTombstonesLackThem() {
        try (TestStore test = new TestStore(directory)) {
            PartitionLog log = test.open();
            for (String records : List.of("a=1", "a", "b=1", "b=2,c", "d=1", "d=2")) {
                log.append(KeyedBatches.of(records.split(",", -1)), 1, NOW);
            }
            cleaned(log, DUE);

            assertThat(cleaned(log, DUE + RETENTION)).containsExactly("b=2", "d=2");
            assertThat(KeyedBatches.all(log))
                    .map(batch -> RecordBatchHeader.read(batch, 0))
                    .map(batch -> batch.baseOffset() + (batch.lacksTombstone() ? " lacks" : ""))
                    .containsExactly("0 lacks", "2", "3 lacks", "5", "6");
            assertThat(log.findByTimestamp(0, log.logEndOffset()))
                    .hasValue(new PartitionLog.TimestampAndOffset(NOW, 3));
        }
    }

    @Test
    void uncommittedActiveSegmentStaysOpen() {
        try (TestStore test = new TestStore(directory)) {
            PartitionLog log = filled(test);
            assertThat(log.compact(POLICY, MEANS, 3, DUE)).isEmpty();
            assertThat(segments(directory)).hasSize(1);
        }
    }

    @Test
    void expiredTombstoneIsRemovedAndThenNothingIsDue() {
        try (TestStore test = new TestStore(directory)) {
            PartitionLog log = filled(test);
            cleaned(log, DUE);
            assertThat(log.dirtyRange(POLICY, 4, DUE + RETENTION - 1)).isEmpty();
            assertThat(cleaned(log, DUE + RETENTION)).containsExactly("b=1");
            assertThat(log.dirtyRange(POLICY, 4, DUE + 100 * LAG)).isEmpty();
            assertThat(log.logEndOffset()).isEqualTo(4);
            assertThat(log.lastLeaderEpoch()).isEqualTo(1);
            requireSound(directory);
        }
    }

    /** A replica that has the value and never gets the tombstone would keep the key for ever. */
    @Test
    void expiredTombstoneStaysUntilAllReplicasAreInSync() {
        CompactionPolicy replicaBehind =
                new CompactionPolicy(0.99, 0, LAG, RETENTION, 2000, LAG, true);
        try (TestStore test = new TestStore(directory)) {
            PartitionLog log = filled(test);
            cleaned(log, DUE);
            log.append(KeyedBatches.of("b=2"), 1, DUE);
            long later = DUE + LAG + RETENTION;

            log.compact(replicaBehind, MEANS, 5, later);

            assertThat(KeyedBatches.records(log).values()).containsExactly("a", "b=2");
            assertThat(log.dirtyRange(replicaBehind, 5, later)).isEmpty();
            assertThat(cleaned(log, later)).containsExactly("b=2");
        }
    }

    @Test
    void bothLimitsApplyAcrossRestarts() {
        try (TestStore test = new TestStore(directory)) {
            filled(test);
        }
        try (TestStore test = new TestStore(directory)) {
            assertThat(cleaned(test.open(), DUE)).containsExactly("b=1", "a");
        }
        try (TestStore test = new TestStore(directory)) {
            PartitionLog log = test.open();
            assertThat(cleaned(log, DUE + RETENTION - 1)).containsExactly("b=1", "a");
            assertThat(log.dirtyRange(POLICY, 4, DUE + RETENTION - 1)).isEmpty();
            assertThat(cleaned(log, DUE + RETENTION)).containsExactly("b=1");
        }
    }

    /** A follower learns of retention only as a new log start offset. */
    @Test
    void activeSegmentLeavesTheDiskWhenAllItsRecordsAreDeleted() {
        try (TestStore test = new TestStore(directory)) {
            PartitionLog log = filled(test);
            assertThat(log.deleteRecords(4)).isEqualTo(4);
            assertThat(log.sizeBytes()).isZero();
            assertThat(log.append(KeyedBatches.of("c=1"), 1, NOW).baseOffset()).isEqualTo(4);
        }
    }
}
