package io.kq.log;

import static io.kq.log.Batches.NOW;
import static io.kq.log.Compactions.HOUR;
import static io.kq.log.TransactionBatches.batch;
import static io.kq.log.TransactionBatches.committed;
import static io.kq.log.TransactionBatches.end;
import static io.kq.log.TransactionBatches.markers;
import static io.kq.log.TransactionBatches.write;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kq.log.compaction.CompactionPolicy;
import io.kq.log.compaction.CompactionReport;
import io.kq.log.inspection.LogInspection;
import io.kq.log.inspection.ProducerOnDisk;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.record.BatchBytes;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What {@link TransactionSimulationTest} cannot see: that things are removed, and bounds. */
class TransactionLogTest {
    @TempDir Path directory;
    private TestStore store;
    private PartitionLog log;

    @BeforeEach
    void open() {
        store = new TestStore(directory);
        log = store.open();
    }

    @AfterEach
    void close() {
        store.close();
    }

    private void reopen() {
        close();
        open();
    }

    /** Seals what was written, with its snapshots, and compacts it. */
    private void compact(CompactionPolicy policy, long nowMillis) {
        Compactions.fill(log, 5, 1);
        store.runBackground();
        log.flush();
        log.compact(policy, Compactions.MEANS, log.logEndOffset(), nowMillis);
    }

    /**
     * Three transactions of one producer, with markers at 1, 3 and 5. Only the last record lives.
     */
    private void writeThreeTransactions() {
        for (int epoch = 0; epoch < 3; epoch++) {
            write(log, epoch + 1, batch(7, epoch, 0, "a=" + epoch));
            end(log, 7, epoch + 1, epoch + 1, epoch != 1);
        }
    }

    @Test
    void anAbortedRecordIsRemovedAndSupersedesNothing() {
        log.append(KeyedBatches.of("a=kept"), 1, NOW);
        write(log, 1, batch(7, 0, 0, "a=aborted", "b=aborted"));
        end(log, 7, 1, 1, false);

        compact(Compactions.ALWAYS, NOW);

        assertThat(KeyedBatches.records(log))
                .containsEntry(0L, "a=kept")
                .doesNotContainKeys(1L, 2L);
    }

    @Test
    void markerIsRemovedOneRetentionPeriodAfterItsRecords() {
        writeThreeTransactions();

        compact(Compactions.ALWAYS, NOW);
        compact(Compactions.ALWAYS, NOW + HOUR - 1);
        assertThat(markers(log)).containsExactly(1L, 3L, 5L);

        log.compact(Compactions.ALWAYS, Compactions.MEANS, log.logEndOffset(), NOW + HOUR);
        assertThat(markers(log)).as("without new records").containsExactly(5L);
        assertThat(committed(log)).containsEntry(4L, "a=2");
        assertThat(log.dirtyRange(Compactions.ALWAYS, log.logEndOffset(), NOW + 9 * HOUR))
                .isEmpty();
    }

    @Test
    void markersStayWhileAReplicaIsBehind() {
        CompactionPolicy keeping =
                new CompactionPolicy(0, 0, Long.MAX_VALUE, HOUR, 2000, Long.MAX_VALUE, true);
        writeThreeTransactions();

        compact(Compactions.ALWAYS, NOW);
        compact(keeping, NOW + HOUR);
        assertThat(markers(log)).containsExactly(1L, 3L, 5L);

        compact(Compactions.ALWAYS, NOW + HOUR);
        assertThat(markers(log)).containsExactly(5L);
    }

    /** Appends this log's batches from the replica's end on. */
    private void replicateTo(PartitionLog replica) {
        List<BatchBytes> missing =
                KeyedBatches.all(log).stream()
                        .map(BatchBytes::of)
                        .filter(batch -> batch.header().nextOffset() > replica.logEndOffset())
                        .toList();
        replica.appendAsFollower(missing, NOW);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aReplicaThatHasMissedARemovedMarkerStopsBeforeIt(boolean commit, @TempDir Path volume) {
        try (TestStore restored = new TestStore(volume)) {
            PartitionLog replica = restored.open();
            write(log, 1, batch(7, 0, 0, "a=old"));
            replicateTo(replica);
            end(log, 7, 0, 1, commit);
            write(log, 2, batch(7, 0, 1, "b=new"));
            end(log, 7, 0, 2, !commit);
            log.append(KeyedBatches.of("a=last"), 1, NOW);
            end(log, 7, 1, 3, false);
            compact(Compactions.ALWAYS, NOW);
            compact(Compactions.ALWAYS, NOW + HOUR);
            compact(Compactions.ALWAYS, NOW + 2 * HOUR);
            assertThat(markers(log)).doesNotContain(1L);

            assertThatThrownBy(() -> replicateTo(replica))
                    .isInstanceOfSatisfying(
                            RejectedException.class,
                            error ->
                                    assertThat(error.code())
                                            .isEqualTo(ErrorCode.INVALID_TXN_STATE));
            assertThat(replica.logEndOffset()).isEqualTo(1);
        }
    }

    @Test
    void aMarkerStaysInsideAnotherTransactionSoThatANewReplicaCanCopyTheLog(@TempDir Path volume) {
        write(log, 1, batch(8, 0, 0, "b=kept"));
        writeThreeTransactions();
        end(log, 8, 1, 1, true);
        compact(Compactions.ALWAYS, NOW);
        compact(Compactions.ALWAYS, NOW + HOUR);

        assertThat(markers(log)).containsExactly(2L, 4L, 6L, 7L);
        try (TestStore empty = new TestStore(volume)) {
            PartitionLog replica = empty.open();
            replicateTo(replica);
            assertThat(committed(replica)).isEqualTo(committed(log));
        }
    }

    @Test
    void compactionStopsAtTheLastStableOffset() {
        Compactions.fill(log, 8, 1);
        write(log, 1, batch(7, 0, 0, "k0=open"));
        Compactions.fill(log, 12, 1);

        CompactionReport report = Compactions.compact(log);

        assertThat(report.toOffset()).isBetween(1L, 8L);
        assertThat(KeyedBatches.records(log)).containsKeys(7L, 8L, 9L);
    }

    @Test
    void aCommittedReadIsNotHotIfItMayHaveToScanASegment() {
        writeThreeTransactions();
        Compactions.fill(log, 9, 1);
        assertThat(log.transactions().isHot(0)).isEqualTo(log.isHot(0));

        compact(Compactions.ALWAYS, NOW);

        assertThat(log.transactions().isHot(0)).isFalse();
        assertThat(log.transactions().isHot(log.logEndOffset())).isTrue();
    }

    @Test
    void manyAbortsSealASegment() {
        log.configure(LogConfig.defaults());
        int count = LogProducers.SEGMENT_ABORTS_MAX + 1;
        for (int i = 0; i < count; i++) {
            write(log, i + 1, batch(7, 0, i, "a=aborted"));
            end(log, 7, 0, i + 1, false);
        }
        log.append(KeyedBatches.of("a=last"), 1, NOW);
        assertThat(Compactions.segments(directory)).hasSize(2);
        assertThat(committed(log)).isEqualTo(Map.of(2L * count, "a=last"));

        store.runBackground();
        reopen();

        assertThat(committed(log)).isEqualTo(Map.of(2L * count, "a=last"));
    }

    @Test
    void validationKeepsTheTransactionalAttribute() {
        BatchBytes validated = log.validator().validate(batch(7, 0, 0, "a=1"), NOW);

        assertThat(validated.header().isTransactional()).isTrue();
        assertThat(validated.crcMatches()).isTrue();
    }

    @Test
    void trailingMarkersDoNotCountAsLag() {
        write(log, 1, batch(7, 0, 0, "a=1"));
        write(log, 1, batch(8, 0, 0, "b=1"));
        end(log, 7, 1, 1, true);
        end(log, 8, 1, 1, true);
        reopen();

        assertThat(log.transactions().withoutLastMarkers(4)).isEqualTo(2);
        assertThat(log.transactions().withoutLastMarkers(1)).isEqualTo(1);
        log.append(KeyedBatches.of("c=1"), 1, NOW);
        assertThat(log.transactions().withoutLastMarkers(5)).isEqualTo(5);
    }

    @Test
    void inspectionShowsOpenTransactions() {
        end(log, 7, 1, 1, true);
        write(log, 1, batch(8, 0, 0, "a=1"));
        reopen();

        assertThat(LogInspection.producers(Compactions.partition(directory)))
                .containsExactly(
                        new ProducerOnDisk(7, (short) 1, -1, 0, NOW, -1),
                        new ProducerOnDisk(8, (short) 0, 0, 1, NOW, 1));
        Compactions.requireSound(directory);
    }
}
