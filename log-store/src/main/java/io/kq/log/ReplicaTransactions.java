package io.kq.log;

import io.kq.log.PartitionLog.AppendOutcome;
import io.kq.log.producer.AbortedTransaction;
import io.kq.log.producer.AppendOrigin;
import io.kq.log.producer.ProducerTable;
import io.kq.log.segment.LogContents;
import io.kq.log.segment.SegmentList;
import io.kq.log.slice.CommittedSlice;
import io.kq.log.slice.LogSlice;
import io.kq.protocol.RejectedException;
import io.kq.protocol.record.BatchBytes;
import io.kq.protocol.record.RecordBatchHeader;
import io.kq.protocol.record.TransactionMarker;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Implements {@link TransactionLog} for one {@link ReplicaLog}; that interface documents the
 * methods and their threading. This class passes each append on the leader to the code for its
 * origin: a producer, a mirror that copies another cluster, or the sender of a transaction marker.
 * It also attaches the list of aborted transactions to {@code read_committed} reads.
 */
record ReplicaTransactions(
        ReplicaLog log,
        LogContents contents,
        LogWriter writer,
        AbortedIndex aborted,
        GuardedReads reads)
        implements TransactionLog {

    /** Whether the coordinator must first confirm that the partition is in the transaction. */
    @Override
    public boolean needsEnlisting(RecordBatchHeader header) {
        return writer.producers().find(table -> table.needsEnlisting(header));
    }

    @Override
    public boolean detectsStaleConfirmation(long producerId) {
        return writer.producers().find(table -> table.detectsStaleConfirmation(producerId));
    }

    @Override
    public List<AppendOutcome> append(
            List<BatchBytes> batches, AppendOrigin origin, int leaderEpoch, long nowMillis) {
        // All three are batches from a producer. Enlisted: its coordinator has confirmed that
        // this partition is in its transaction. Continuing: its sequences may have started in
        // another log.
        if (origin instanceof AppendOrigin.Producer
                || origin instanceof AppendOrigin.Enlisted
                || origin instanceof AppendOrigin.Continuing) {
            try {
                return writer.appendRun(batches, origin, leaderEpoch, log.config(), nowMillis);
            } catch (RejectedException e) {
                // The batch may be a retry that the client encoded differently, and so a duplicate.
                return List.of(RebuiltRetry.find(log, batches.get(0), e).orElseThrow(() -> e));
            }
        }
        MirrorAppends mirror = new MirrorAppends(writer, contents, log.config());
        if (origin instanceof AppendOrigin.Mirror) {
            return mirror.copy(batches, leaderEpoch, nowMillis);
        }
        // Every other origin appends a transaction marker.
        Optional<AppendOutcome> skipped = mirror.skipMarker(origin);
        if (skipped.isPresent()) {
            return List.of(skipped.get());
        }
        TransactionMarker marker =
                TransactionMarker.read(batches.get(0).toContiguous()).orElseThrow();
        return List.of(writer.appendMarker(marker, origin, leaderEpoch, log.config(), nowMillis));
    }

    @Override
    public long lastStableOffset(long highWatermark) {
        LogProducers producers = writer.producers();
        if (!producers.hasTransactions()) {
            return highWatermark;
        }
        return producers.find(table -> table.lastStableOffset(highWatermark));
    }

    @Override
    public LogSlice readCommitted(long fromOffset, long upperBound, int maxBytes) {
        if (!writer.producers().hasTransactions()) {
            return log.read(fromOffset, upperBound, maxBytes);
        }
        // GuardedReads turns I/O failures into errors for the client.
        return reads.runGuarded(damageHandler -> {
            LogSlice slice = null;
            while (slice == null) {
                slice = tryRead(fromOffset, upperBound, maxBytes);
            }
            return slice;
        });
    }

    /**
     * Reads a slice and its aborted transactions, or returns null if the segments changed in
     * between. The list must match the slice's bytes exactly. With a missing entry a consumer
     * returns aborted records, and with an entry whose marker compaction has removed it drops
     * committed ones.
     */
    private @Nullable LogSlice tryRead(long fromOffset, long upperBound, int maxBytes)
            throws IOException {
        long compactedTo = contents.compactedTo();
        SegmentList segments = contents.segments();
        LogSlice slice = log.read(fromOffset, upperBound, maxBytes);
        boolean segmentsUnchanged = false;
        try {
            // Compaction has removed every aborted record below compactedTo.
            long from = Math.max(slice.baseOffset(), compactedTo);
            List<AbortedTransaction> found = aborted.find(segments, from, slice.nextOffset());
            segmentsUnchanged = segments.equals(contents.segments());
            if (!segmentsUnchanged) {
                return null;
            }
            return found.isEmpty() ? slice : new CommittedSlice(slice, found);
        } finally {
            if (!segmentsUnchanged) {
                slice.close();
            }
        }
    }

    /** Whether {@link #readCommitted} from this offset is unlikely to wait for the disk. */
    @Override
    public boolean isHot(long fromOffset) {
        return log.isHot(fromOffset)
                && (!writer.producers().hasTransactions() || aborted.isInMemory(fromOffset));
    }

    @Override
    public Map<Long, Long> openTransactions() {
        LogProducers producers = writer.producers();
        return producers.hasTransactions()
                ? producers.find(ProducerTable::openTransactions)
                : Map.of();
    }

    /** Moves {@code endOffset} back past the transaction markers that directly precede it. */
    @Override
    public long withoutLastMarkers(long endOffset) {
        LogProducers producers = writer.producers();
        return producers.hasTransactions()
                ? producers.find(table -> table.withoutLastMarkers(endOffset))
                : endOffset;
    }
}
