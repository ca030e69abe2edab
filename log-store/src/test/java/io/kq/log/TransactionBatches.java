package io.kq.log;

import static io.kq.log.Batches.NOW;

import io.kq.log.PartitionLog.AppendOutcome;
import io.kq.log.producer.AbortedTransaction;
import io.kq.log.producer.AppendOrigin;
import io.kq.log.slice.FilteredSlice;
import io.kq.log.slice.LogSlice;
import io.kq.protocol.record.BatchBytes;
import io.kq.protocol.record.BatchRecord;
import io.kq.protocol.record.CompressionCodec;
import io.kq.protocol.record.RecordBatchBuilder;
import io.kq.protocol.record.RecordBatchHeader;
import io.kq.protocol.record.RecordReader;
import io.kq.protocol.record.TransactionMarker;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/** Writes transactions to a log, and reads it as the two kinds of read_committed consumers do. */
final class TransactionBatches {
    static final int LEADER_EPOCH = 1;

    private TransactionBatches() {}

    /** A transactional batch of {@code key=value} records. */
    static BatchBytes batch(long producerId, int epoch, int sequence, String... records) {
        ByteBuffer batch =
                KeyedBatches.builder(NOW, records)
                        .build(CompressionCodec.NONE, producerId, (short) epoch, sequence);
        RecordBatchBuilder.markTransactional(batch);
        return BatchBytes.of(batch);
    }

    /** Appends a batch that the coordinator has confirmed for the transaction with this number. */
    static AppendOutcome write(PartitionLog log, int number, BatchBytes batch) {
        AppendOrigin origin = new AppendOrigin.Enlisted(number, Integer.MAX_VALUE, false);
        return log.transactions().append(List.of(batch), origin, LEADER_EPOCH, NOW).get(0);
    }

    static AppendOutcome end(
            PartitionLog log, long producerId, int epoch, int number, boolean commit) {
        BatchBytes marker =
                new TransactionMarker(producerId, (short) epoch, commit, number).toBatch(NOW);
        return log.transactions()
                .append(List.of(marker), new AppendOrigin.Coordinator(false), LEADER_EPOCH, NOW)
                .get(0);
    }

    /** The offsets of the markers in the log. */
    static List<Long> markers(PartitionLog log) {
        return KeyedBatches.all(log).stream()
                .map(batch -> RecordBatchHeader.read(batch, 0))
                .filter(RecordBatchHeader::isControl)
                .map(RecordBatchHeader::baseOffset)
                .toList();
    }

    /** All committed records, with everything replicated. */
    static Map<Long, String> committed(PartitionLog log) {
        long end = log.transactions().lastStableOffset(log.logEndOffset());
        return consume(log, log.logStartOffset(), end, 1 << 20, false);
    }

    /**
     * The records that a consumer returns, by offset.
     *
     * @param filtered the broker removes aborted batches, as for gRPC. Otherwise the consumer does,
     *     as Kafka's: it knows only where each aborted transaction starts, and looks for its
     *     marker.
     */
    static Map<Long, String> consume(
            PartitionLog log, long from, long to, int bytesMax, boolean filtered) {
        Map<Long, String> records = new TreeMap<>();
        long next = from;
        while (next < to) {
            LogSlice read = log.transactions().readCommitted(next, to, bytesMax);
            LogSlice slice = filtered ? filter(read) : read;
            List<AbortedTransaction> listed = new ArrayList<>(slice.abortedTransactions());
            long after = slice.nextOffset();
            Set<Long> aborting = new HashSet<>();
            for (ByteBuffer batch : Batches.batches(slice)) {
                if (isVisible(batch, listed, aborting)) {
                    for (BatchRecord record : RecordReader.readAll(batch, 1 << 20)) {
                        if (record.offset() >= next) {
                            records.put(record.offset(), KeyedBatches.text(record));
                        }
                    }
                }
            }
            if (after <= next) {
                throw new AssertionError("a read at " + next + " made no progress");
            }
            next = after;
        }
        return records;
    }

    private static boolean isVisible(
            ByteBuffer batch, List<AbortedTransaction> listed, Set<Long> aborting) {
        RecordBatchHeader header = RecordBatchHeader.read(batch, 0);
        for (AbortedTransaction aborted : List.copyOf(listed)) {
            if (aborted.firstOffset() <= header.lastOffset()) {
                aborting.add(aborted.producerId());
                listed.remove(aborted);
            }
        }
        Optional<TransactionMarker> marker = TransactionMarker.read(batch);
        if (marker.isPresent() && !marker.get().commit()) {
            aborting.remove(header.producerId());
        }
        return marker.isEmpty()
                && !(header.isTransactional() && aborting.contains(header.producerId()));
    }

    private static LogSlice filter(LogSlice slice) {
        try {
            return FilteredSlice.of(slice);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
