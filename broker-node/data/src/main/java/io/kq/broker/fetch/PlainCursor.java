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
 * Unpacks whole batches record by record, leaving out control batches and what lies before the
 * offset that was asked for. Holds the stored bytes and one decompressed batch. One owner, who
 * closes it.
 */
final class PlainCursor implements AutoCloseable {

    /** Bound of one batch's records when decompressed. */
    static final int BATCH_BYTES_MAX = 64 << 20;

    /** From this on an unpacked batch is not kept while its reader does not read. */
    private static final int LARGE_BYTES = 1 << 20;

    /** What a record's fields cost on the wire beside key, value and headers, at most. */
    private static final int RECORD_OVERHEAD_BYTES = 48;

    private static final int HEADER_OVERHEAD_BYTES = 16;

    /** Larger messages are refused by clients. */
    private static final int MESSAGE_BYTES_MAX = (4 << 20) - (64 << 10);

    private final UnpackBudget budget;
    private final ByteBuffer batches;
    private final long fromOffset;
    private final BooleanSupplier mayUnpackLarge;
    private @Nullable RecordReader reader;

    /** Of the budget. */
    private @Nullable Reservation memory;

    /** Read but not taken. */
    private @Nullable BatchRecord pending;

    private long pendingBytes;

    private long nextOffset;

    /** The next offset after the last batch that was opened. */
    private long batchEndOffset;

    private long takenBytes;

    /**
     * Takes whole batches over.
     *
     * @param mayUnpackLarge asked before a batch that decompresses to a large size; if not, the
     *     cursor ends before that batch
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

    /** Reads the slice, which stays the caller's. */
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
     * The next records, at most {@code bytesMax}, at least one unless at the end.
     *
     * @throws RejectedException MESSAGE_TOO_LARGE: the next record is larger than a message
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

    /** An upper bound of what the last {@link #take} gave, as plain records on the wire. */
    long takenBytes() {
        return takenBytes;
    }

    /** Moves {@link #pending} on; at the end, {@link #nextOffset} is that of the last batch. */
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
        // Its memory goes back to the budget, so it must be collectable while the next one grows.
        reader = null;
        close();
        Optional<UnpackBudget.Unpacked> next =
                mayUnpackLarge.getAsBoolean()
                        ? Optional.of(budget.nextToRead(batches))
                        : UnpackBudget.nextIfSmall(batches);
        next.ifPresent(
                unpacked -> {
                    reader = unpacked.reader();
                    batchEndOffset = unpacked.reader().header().nextOffset();
                    memory = unpacked.memory();
                });
        return next.isPresent();
    }

    /** Copies nothing of a record that is too large to send: the budget covers no second copy. */
    private void read(RecordReader from) {
        long leastBytes =
                Math.max(from.recordSizeBytes(), (long) HEADER_OVERHEAD_BYTES * from.headerCount());
        BatchRecord record =
                leastBytes > MESSAGE_BYTES_MAX
                        ? new BatchRecord(
                                from.offset(), from.timestampMillis(), null, null, List.of())
                        : from.record();
        pending = record;
        pendingBytes = Math.max(leastBytes, wireBytes(record));
    }

    /** Gives up its part of the budget. Idempotent. */
    @Override
    public void close() {
        if (memory != null) {
            memory.close();
        }
    }

    /** Whether it holds so much that it must not be kept for a reader that does not read. */
    boolean isLarge() {
        return batches.capacity() + (reader == null ? 0 : reader.heldBytes()) > LARGE_BYTES;
    }

    boolean isAtEnd() {
        return pending == null;
    }

    /** Whether it is at its end because it may not unpack the next batch. */
    boolean endedEarly() {
        return isAtEnd() && batches.hasRemaining();
    }

    /** Where the reader goes on after what was taken. */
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
