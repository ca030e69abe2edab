package io.kq.mirror.verify;

import static java.util.Objects.requireNonNull;

import io.kq.mirror.fetch.BatchCopies;
import io.kq.mirror.source.Fetched;
import io.kq.protocol.record.BatchBytes;
import io.kq.protocol.record.RecordBatchHeader;
import io.kq.protocol.record.RecordReader;
import io.kq.runtime.Invariant;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * One side of a comparison: a log's records and markers in order, with what a read_committed
 * consumer would skip.
 */
final class RecordStream {

    /** Reads a log. */
    interface Reader {

        /** The batches from an offset, or from the log start if that is later; none at the end. */
        Chunk read(long offset);
    }

    /**
     * {@code decided}: below the last stable offset, so that the aborted transactions are listed.
     */
    record Chunk(Fetched fetched, boolean decided) {}

    private final Reader reader;
    private final Deque<BatchBytes> batches = new ArrayDeque<>();
    private final Deque<Fetched.Aborted> laterAborts = new ArrayDeque<>();
    private final Set<Long> abortedProducers = new HashSet<>();
    private long readOffset;
    private long startOffset;
    private boolean decided;
    private boolean ended;
    private @Nullable BatchBytes batch;
    private @Nullable RecordReader records;

    RecordStream(Reader reader, long offset) {
        this.reader = reader;
        this.readOffset = offset;
        skipBatch();
    }

    /** The log start offset, as of the last read. */
    long startOffset() {
        return startOffset;
    }

    boolean hasEnded() {
        return ended;
    }

    /** The current batch, if none of its records has been looked at. */
    Optional<BatchBytes> unopenedBatch() {
        return records == null ? Optional.ofNullable(batch) : Optional.empty();
    }

    /** Of the current record; the largest number at the end. */
    long offset() {
        return ended ? Long.MAX_VALUE : record().offset();
    }

    RecordReader record() {
        if (records == null) {
            records =
                    RecordReader.open(
                            requireNonNull(batch).toContiguous(), BatchCopies.PLAIN_BYTES_MAX);
            Invariant.check(records.advance(), "an empty batch was not skipped");
        }
        return records;
    }

    boolean isAborted() {
        RecordBatchHeader header = requireNonNull(batch).header();
        return header.isTransactional() && abortedProducers.contains(header.producerId());
    }

    /** Whether both know the outcome of their current batch, and not the same. */
    boolean hasOtherOutcome(RecordStream other) {
        return decided && other.decided && isAborted() != other.isAborted();
    }

    void skipRecord() {
        if (!record().advance()) {
            skipBatch();
        }
    }

    void skipBatch() {
        records = null;
        do {
            if (batches.isEmpty()) {
                read();
            }
            batch = batches.poll();
            if (batch != null) {
                pass(batch.header());
            }
        } while (batch != null && batch.header().recordCount() == 0);
        ended = batch == null;
    }

    private void pass(RecordBatchHeader header) {
        readOffset = header.nextOffset();
        while (!laterAborts.isEmpty()
                && laterAborts.getFirst().firstOffset() <= header.lastOffset()) {
            abortedProducers.add(laterAborts.removeFirst().producerId());
        }
        if (header.isControl()) {
            abortedProducers.remove(header.producerId());
        }
    }

    private void read() {
        Chunk chunk = reader.read(readOffset);
        startOffset = chunk.fetched().startOffset();
        decided = chunk.decided();
        batches.addAll(chunk.fetched().batches());
        abortedProducers.clear();
        laterAborts.clear();
        chunk.fetched().aborted().stream()
                .sorted(Comparator.comparingLong(Fetched.Aborted::firstOffset))
                .forEach(laterAborts::add);
    }
}
