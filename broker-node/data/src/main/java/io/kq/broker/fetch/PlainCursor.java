package io.kq.broker.fetch;

import io.kq.log.slice.LogSlice;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.memory.HeapBudget.Reservation;
import io.kq.protocol.record.BatchRecord;
import io.kq.protocol.record.RecordReader;
import io.kq.protocol.record.UnpackBudget;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Decodes whole batches into records for the plain format. It skips control batches and the records
 * before the requested offset.
 *
 * <p>A cursor holds the stored bytes and at most one decompressed batch, whose memory is reserved
 * in the {@link UnpackBudget}. It is not thread-safe, and its owner must close it.
 */
final class PlainCursor implements AutoCloseable {

    /** The limit on the decompressed size of one batch's records. */
    static final int BATCH_BYTES_MAX = 64 << 20;

    /** A cursor that holds more than this is not kept while its consumer is stalled. */
    private static final int LARGE_BYTES = 1 << 20;

    /** An upper bound on a record's wire size, apart from its key, value and headers. */
    private static final int RECORD_OVERHEAD_BYTES = 48;

    private static final int HEADER_OVERHEAD_BYTES = 16;

    /** The size limit of one gRPC response. Clients reject larger messages. */
    private static final int MESSAGE_BYTES_MAX = (4 << 20) - (64 << 10);

    private final UnpackBudget budget;
    private final ByteBuffer batches;
    private final long fromOffset;
    private final BooleanSupplier mayUnpackLarge;
    private @Nullable RecordReader reader;

    /** The reservation for the current decompressed batch. */
    private @Nullable Reservation memory;

    /** The next record to return, already decoded; null at the end. */
    private @Nullable BatchRecord pending;

    private long pendingBytes;

    private long nextOffset;

    /** The offset that follows the last batch that was opened. */
    private long batchEndOffset;

    private long takenBytes;

    /**
     * Creates a cursor that takes ownership of {@code batches}, a buffer of whole batches.
     *
     * @param mayUnpackLarge whether the calling thread may decompress a large batch. If not, the
     *     cursor ends before that batch.
     */
    PlainCursor(
            UnpackBudget budget,
            ByteBuffer batches,
            long fromOffset,
            BooleanSupplier mayUnpackLarge) {
        this.mayUnpackLarge = mayUnpackLarge;
        this.budget = budget;
        this.batches = batches;
        this.fromOffset = fromOffset;
        this.nextOffset = fromOffset;
        try {
            advance();
        } catch (RejectedException unreadable) {
            close();
            throw unreadable;
        }
    }

    /** Creates a cursor over a copy of the slice. The caller still closes the slice. */
    static PlainCursor unpack(
            UnpackBudget budget, LogSlice slice, long fromOffset, BooleanSupplier mayUnpackLarge) {
        ByteBuffer bytes = ByteBuffer.allocate(slice.sizeBytes());
        try {
            slice.read(0, bytes);
        } catch (IOException e) {
            throw new RejectedException(
                    ErrorCode.STORAGE_FAULT, "cannot read the log: " + e.getMessage());
        }
        return new PlainCursor(budget, bytes.flip(), fromOffset, mayUnpackLarge);
    }

    /**
     * Returns the next records, up to {@code bytesMax}, but at least one unless the cursor is at
     * its end.
     *
     * @throws RejectedException MESSAGE_TOO_LARGE if the next record does not fit into a message
     */
    List<BatchRecord> take(int bytesMax) {
        List<BatchRecord> taken = new ArrayList<>();
        takenBytes = 0;
        for (BatchRecord next = pending; next != null; next = pending) {
            long bytes = pendingBytes;
            if (!taken.isEmpty() && takenBytes + bytes > Math.min(bytesMax, MESSAGE_BYTES_MAX)) {
                return taken;
            }
            if (bytes > MESSAGE_BYTES_MAX) {
                throw new RejectedException(
                        ErrorCode.MESSAGE_TOO_LARGE,
                        "the record at offset "
                                + next.offset()
                                + " exceeds the maximum message size; fetch it in the packed"
                                + " format");
            }
            takenBytes += bytes;
            taken.add(next);
            nextOffset = next.offset() + 1;
            advance();
        }
        return taken;
    }

    /** An upper bound on the wire size of the records that the last {@link #take} returned. */
    long takenBytes() {
        return takenBytes;
    }

    /**
     * Decodes the next record into {@link #pending}. At the end, moves {@link #nextOffset} past the
     * last batch that was opened.
     */
    private void advance() {
        pending = null;
        while (pending == null) {
            if (reader != null && reader.advance()) {
                if (reader.offset() >= fromOffset && !reader.isControl()) {
                    read(reader);
                }
            } else if (!batches.hasRemaining() || !openNext()) {
                nextOffset = Math.max(nextOffset, batchEndOffset);
                return;
            }
        }
    }

    private boolean openNext() {
        // The previous batch's reservation is released here, so its buffer must be garbage before
        // the next batch is decompressed.
        reader = null;
        close();
        Optional<UnpackBudget.Unpacked> next =
                mayUnpackLarge.getAsBoolean()
                        ? Optional.of(budget.nextToRead(batches))
                        : UnpackBudget.nextIfSmall(batches);
        next.ifPresent(unpacked -> {
            reader = unpacked.reader();
            batchEndOffset = unpacked.reader().header().nextOffset();
            memory = unpacked.memory();
        });
        return next.isPresent();
    }

    /**
     * Decodes the current record. One that is too large to send is not copied, because the budget
     * covers no second copy.
     */
    private void read(RecordReader from) {
        long minBytes =
                Math.max(from.recordSizeBytes(), (long) HEADER_OVERHEAD_BYTES * from.headerCount());
        BatchRecord record =
                minBytes > MESSAGE_BYTES_MAX
                        ? new BatchRecord(
                                from.offset(), from.timestampMillis(), null, null, List.of())
                        : from.record();
        pending = record;
        pendingBytes = Math.max(minBytes, wireBytes(record));
    }

    /** Releases the cursor's memory reservation. Idempotent. */
    @Override
    public void close() {
        if (memory != null) {
            memory.close();
        }
    }

    /** Whether the cursor holds too much memory to be kept for a stalled consumer. */
    boolean isLarge() {
        return batches.capacity() + (reader == null ? 0 : reader.heldBytes()) > LARGE_BYTES;
    }

    boolean isAtEnd() {
        return pending == null;
    }

    /** Whether the cursor ended before a large batch that it was not allowed to decompress. */
    boolean endedEarly() {
        return isAtEnd() && batches.hasRemaining();
    }

    /** The consumer's position after the records that were taken. */
    long nextOffset() {
        return nextOffset;
    }

    private static long wireBytes(BatchRecord record) {
        long bytes =
                RECORD_OVERHEAD_BYTES + lengthOf(record.key()) + (long) lengthOf(record.value());
        List<BatchRecord.Header> headers = record.headers();
        for (int i = 0; i < headers.size(); i++) {
            BatchRecord.Header header = headers.get(i);
            bytes += HEADER_OVERHEAD_BYTES + 3L * header.key().length() + lengthOf(header.value());
        }
        return bytes;
    }

    private static int lengthOf(byte @Nullable [] bytes) {
        return bytes == null ? 0 : bytes.length;
    }
}
