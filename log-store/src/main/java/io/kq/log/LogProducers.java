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
 * A log's producer table and its share of the node's memory, guarded by the lock of its {@link
 * LogWriter}. Methods take that lock unless they say that the caller holds it.
 */
final class LogProducers {
    /** The aborts of the active segment are kept in memory, so this many seal it. */
    static final int SEGMENT_ABORTS_MAX = 4096;

    private final Lock lock;
    private final LogContents contents;
    private final ProducerRoom.Share room;
    private ProducerTable table;

    /** Lets a log without transactions answer without the lock. */
    private volatile boolean transactional;

    LogProducers(Lock lock, LogContents contents, ProducerRoom.Share room, ProducerTable table) {
        this.lock = lock;
        this.contents = contents;
        this.room = room;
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

    /** The caller holds the lock. */
    void changed() {
        room.hold(table);
        if (transactional != table.hasTransactions()) {
            transactional = table.hasTransactions();
        }
    }

    /**
     * The first batches of a follower's run that it may append. Compaction removes a marker only
     * where no transaction is open, so one that is open here has records that the leader has
     * removed, and the producer's next marker would give them the wrong outcome. The caller holds
     * the lock.
     *
     * @throws RejectedException INVALID_TXN_STATE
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

    /** The log has ended. The caller holds the lock. */
    void release() {
        room.leave();
    }

    /** Never blocks. */
    boolean hasTransactions() {
        return transactional;
    }

    /** What {@code query} finds in the table, which it must not keep. */
    <T> T find(Function<ProducerTable, T> query) {
        lock.lock();
        try {
            return query.apply(table);
        } finally {
            lock.unlock();
        }
    }

    /** The producers as of the log's end; empty if there is nothing to keep. */
    Optional<ProducerSnapshot> snapshot() {
        return find(
                known ->
                        known.isBlank()
                                ? Optional.empty()
                                : Optional.of(known.snapshot(contents.tail().endOffset())));
    }

    /** {@link ProducerTable#inheritBefore} */
    void inheritBefore(long offset) {
        lock.lock();
        try {
            table.inheritBefore(offset);
        } finally {
            lock.unlock();
        }
    }

    /** Forgets silent producers. */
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
