package io.kq.log;

import io.kq.log.producer.ProducerRoom;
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
    private final ProducerRoom.Share budget;
    private ProducerTable table;

    /** Lets readers of a log without transactions skip the lock. */
    private volatile boolean transactional;

    LogProducers(Lock lock, LogContents contents, ProducerRoom.Share budget, ProducerTable table) {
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
        budget.hold(table);
        if (transactional != table.hasTransactions()) {
            transactional = table.hasTransactions();
        }
    }

    /**
     * Returns the prefix of the replicated batches that a follower may append in one write. The
     * caller holds the lock.
     *
     * <p>Compaction removes a marker only where no transaction is open. If one is open here, this
     * log has records that the leader has removed, and the producer's next marker would give them
     * the wrong outcome.
     *
     * @throws RejectedException INVALID_TXN_STATE in that case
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
        budget.leave();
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
        return find(
                known ->
                        known.isBlank()
                                ? Optional.empty()
                                : Optional.of(known.snapshot(contents.tail().endOffset())));
    }

    /**
     * Stops detecting duplicates of the batches before {@code offset}, which were copied from
     * another topic. Takes the lock.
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
