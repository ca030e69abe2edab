package io.kq.log;

import io.kq.log.producer.ProducerBudget;
import io.kq.log.producer.ProducerSnapshot;
import io.kq.log.producer.ProducerTable;
import io.kq.log.segment.LogContents;
import io.kq.log.segment.StampedBatch;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.record.RecordBatchHeader;
import io.kq.protocol.record.TransactionMarker;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.locks.Lock;
import java.util.function.Function;

/**
 * Holds a log's producer state, and accounts for it in the memory budget for producers. The state
 * is guarded by the append lock of the {@link LogWriter}. Methods take that lock unless they say
 * that the caller holds it.
 */
final class LogProducers {
    /** The active segment's aborted transactions are kept in memory, so it rolls at this many. */
    static final int SEGMENT_ABORTS_MAX = 4096;

    private final Lock lock;
    private final LogContents contents;

    /** This log's part of the data directory's limit on the number of producers. */
    private final ProducerBudget.Account budget;

    private ProducerTable table;

    /** Lets readers of a log without transactions skip the lock. */
    private volatile boolean transactional;

    LogProducers(
            Lock lock, LogContents contents, ProducerBudget.Account budget, ProducerTable table) {
        this.lock = lock;
        this.contents = contents;
        this.budget = budget;
        this.table = table;
        table.onSegmentStart(contents.tail().segmentBaseOffset());
        changed();
    }

    /** The caller holds the lock. */
    ProducerTable table() {
        return table;
    }

    /** The caller holds the lock. */
    void replace(ProducerTable replacement) {
        table = replacement;
        changed();
    }

    /** The caller holds the lock, and calls {@link #changed} after the last batch of a write. */
    void appended(StampedBatch batch, long nowMillis) {
        TransactionMarker marker = batch.marker();
        if (marker == null) {
            table.appended(batch.header(), nowMillis);
        } else {
            table.appended(marker, batch.header().baseOffset(), nowMillis);
        }
    }

    /** Updates the memory accounting and the transactional flag. The caller holds the lock. */
    void changed() {
        budget.charge(table);
        if (transactional != table.hasTransactions()) {
            transactional = table.hasTransactions();
        }
    }

    /**
     * Returns the prefix of the replicated batches that a follower may append in one write. The
     * caller holds the lock.
     *
     * <p>Compaction replaces an obsolete transaction marker with an empty placeholder batch ({@link
     * RecordBatchHeader#replacesMarker}), but only at an offset where no transaction is open. If
     * this follower has an open transaction when such a placeholder arrives, it copied that
     * transaction's records before the leader compacted them away, and will never receive their
     * marker. The producer's next marker could then commit aborted records, or abort committed
     * ones. The check needs the state just before the placeholder, so the returned prefix ends
     * there.
     *
     * @throws RejectedException INVALID_TXN_STATE if the first batch is such a placeholder and a
     *     transaction is open
     */
    List<StampedBatch> checkReplicated(List<StampedBatch> run) {
        if (!transactional) {
            return run;
        }
        RecordBatchHeader first = run.get(0).header();
        if (first.replacesMarker() && !table.openTransactions().isEmpty()) {
            throw new RejectedException(
                    ErrorCode.INVALID_TXN_STATE,
                    "a transaction is open at offset "
                            + first.baseOffset()
                            + ", where compaction has removed a marker");
        }
        for (int i = 1; i < run.size(); i++) {
            if (run.get(i).header().replacesMarker()) {
                return run.subList(0, i);
            }
        }
        return run;
    }

    /** Whether the next batch needs a new segment. The caller holds the lock. */
    boolean fillsSegment() {
        return table.abortCount() >= SEGMENT_ABORTS_MAX;
    }

    /** Returns the state at the end of the segment that was sealed. The caller holds the lock. */
    ProducerSnapshot rolled(long baseOffset) {
        ProducerSnapshot snapshot = table.snapshot(baseOffset);
        table.onSegmentStart(baseOffset);
        return snapshot;
    }

    /** Releases the memory budget when the log stops taking appends. The caller holds the lock. */
    void release() {
        budget.release();
    }

    /** Never blocks. */
    boolean hasTransactions() {
        return transactional;
    }

    /** Runs {@code query} under the lock. The query must not keep a reference to the table. */
    <T> T find(Function<ProducerTable, T> query) {
        lock.lock();
        try {
            return query.apply(table);
        } finally {
            lock.unlock();
        }
    }

    /** Returns the producer state at the log end offset, or empty if there is none to save. */
    Optional<ProducerSnapshot> snapshot() {
        return find(known ->
                known.isBlank()
                        ? Optional.empty()
                        : Optional.of(known.snapshot(contents.tail().endOffset())));
    }

    /**
     * Excludes the batches before {@code offset} from duplicate detection. A restored topic
     * inherits them from the original topic, to which their producers sent them, so a new batch
     * with the same sequence is not a retry. Takes the lock.
     */
    void inheritBefore(long offset) {
        lock.lock();
        try {
            table.inheritBefore(offset);
        } finally {
            lock.unlock();
        }
    }

    /** Expires idle producers. */
    void expire(long nowMillis, Duration expiry) {
        lock.lock();
        try {
            table.expire(nowMillis, expiry);
            changed();
        } finally {
            lock.unlock();
        }
    }
}
