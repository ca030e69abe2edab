package io.kq.log.compaction;

import io.kq.log.compaction.BatchVerdict.Goes;
import io.kq.log.compaction.BatchVerdict.Stays;
import io.kq.log.producer.AbortedBatches;
import io.kq.protocol.record.RecordBatchHeader;
import io.kq.protocol.record.RecordReader;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Adds transactions to a {@link RecordChoice}: aborted records go, and a marker stays for as long
 * as anything could open its transaction in a replay. It is shown a log's batches in order. Single
 * thread.
 */
public final class TransactionChoice {
    private final RecordChoice records;
    private final boolean keepsMarkers;

    /** The producers whose next marker is needed. */
    private Set<Long> open = new HashSet<>();

    private Set<Long> openAtGroupStart = Set.of();
    private AbortedBatches aborted = new AbortedBatches(List.of());

    /**
     * For one pass.
     *
     * @param keepsMarkers see {@link CompactionPolicy#hasReplicaBehind}
     */
    public TransactionChoice(RecordChoice records, boolean keepsMarkers) {
        this.records = records;
        this.keepsMarkers = keepsMarkers;
    }

    /**
     * The batches that follow become one segment.
     *
     * @param openInSnapshot a replay from the snapshot at its start takes these producers'
     *     transactions as open, even if all their batches are gone
     */
    public void beginGroup(Set<Long> openInSnapshot, AbortedBatches abortedInGroup) {
        open.addAll(openInSnapshot);
        openAtGroupStart = Set.copyOf(open);
        aborted = abortedInGroup;
    }

    /** The group's batches are shown again. */
    public void rewindGroup() {
        open = new HashSet<>(openAtGroupStart);
    }

    /** Whether {@link #judge} needs the batch's records. */
    public boolean reads(RecordBatchHeader header) {
        return !records.isBeyondRange(header) && !aborted.contains(header);
    }

    /**
     * Judges the next batch.
     *
     * @param reader before the first record; empty if they are not needed or cannot be read
     */
    public BatchVerdict judge(RecordBatchHeader header, Optional<RecordReader> reader) {
        if (records.isBeyondRange(header)) {
            return new Stays();
        }
        if (header.isControl()) {
            // Inside another transaction it stays too. No transaction is then open where a marker
            // is missing, except in a replica that has to copy the log again.
            boolean needed = open.remove(header.producerId()) || !open.isEmpty();
            return needed || keepsMarkers || !header.isTransactional() || reader.isEmpty()
                    ? new Stays()
                    : records.judgeMarker(header);
        }
        BatchVerdict verdict =
                aborted.contains(header)
                        ? records.withoutRecords(
                                header, header.recordCount(), /* lacksTombstone= */ false)
                        : reader.map(records::judge).orElseGet(Stays::new);
        if (header.isTransactional() && !(verdict instanceof Goes)) {
            open.add(header.producerId());
        }
        return verdict;
    }
}
