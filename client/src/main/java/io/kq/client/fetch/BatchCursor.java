package io.kq.client.fetch;

import io.kq.protocol.record.RecordBatchHeader;
import io.kq.protocol.record.RecordReader;
import java.nio.ByteBuffer;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.FutureTask;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Opens the batches of a message one after the other. While one is opened and read, a helper
 * decompresses the next. What it has not begun, or fails at, is done by the caller in its turn:
 * what is given or thrown never depends on the helper. One thread at a time.
 */
final class BatchCursor {
    /** Bound of one batch when decompressed: many times what a broker takes. */
    private static final int PLAIN_BYTES_MAX = 64 << 20;

    private final Executor helpers;
    private final Supplier<@Nullable ByteBuffer> upcoming;
    private ByteBuffer bytes = ByteBuffer.allocate(0);
    private @Nullable Ahead ahead;

    /** The opening of the next batch, which is in this message. */
    private record Ahead(ByteBuffer message, FutureTask<RecordReader> task) {}

    /**
     * @param upcoming the message that is likely to follow, if it is in memory of its own
     */
    BatchCursor(Executor helpers, Supplier<@Nullable ByteBuffer> upcoming) {
        this.helpers = helpers;
        this.upcoming = upcoming;
    }

    /** Stands before the first batch of a message, and forgets what was left of the last one. */
    @SuppressWarnings("ReferenceEquality")
    void reset(ByteBuffer message) {
        // The same buffer as before is memory that is used again, for another message.
        if (ahead != null && (message != ahead.message() || message == bytes)) {
            dropAhead();
        }
        bytes = message;
    }

    /** Frees what was opened ahead. */
    void dropAhead() {
        if (ahead != null) {
            ahead.task().cancel(false);
            ahead = null;
        }
    }

    boolean hasNext() {
        return bytes.hasRemaining();
    }

    /** As {@link RecordReader#openNext}. */
    RecordReader next() {
        Ahead begun = ahead;
        ahead = null; // also if this one fails: the position stays then
        int end = bytes.position() + sizeAt(bytes, bytes.position());
        Ahead following = end < bytes.limit() ? begin(bytes, end) : beginUpcoming();
        RecordReader open = begun == null ? null : result(begun.task());
        if (open == null) {
            open = RecordReader.openNext(bytes, PLAIN_BYTES_MAX);
        }
        bytes.position(end);
        ahead = following;
        return open;
    }

    /** Of the batch that begins there; 0 if no whole one does. */
    private static int sizeAt(ByteBuffer message, int position) {
        int left = message.limit() - position;
        if (left < RecordBatchHeader.SIZE_BYTES) {
            return 0;
        }
        int size =
                RecordBatchHeader.LENGTH_OVERHEAD_BYTES
                        + message.getInt(position + RecordBatchHeader.LENGTH_POSITION);
        return size < 0 || size > left ? 0 : size;
    }

    private @Nullable Ahead beginUpcoming() {
        ByteBuffer message = upcoming.get();
        return message == null ? null : begin(message, message.position());
    }

    private @Nullable Ahead begin(ByteBuffer message, int position) {
        int size = sizeAt(message, position);
        if (size == 0
                || !FetchedBatches.isOpenedAhead(
                        size, message.getShort(position + RecordBatchHeader.ATTRIBUTES_POSITION))) {
            return null;
        }
        try {
            // A copy: after a seek this memory is overwritten while a helper may still be at work.
            ByteBuffer own = ByteBuffer.allocate(size).put(0, message, position, size);
            FutureTask<RecordReader> task =
                    new FutureTask<>(() -> RecordReader.open(own, PLAIN_BYTES_MAX));
            helpers.execute(task);
            return new Ahead(message, task);
        } catch (RejectedExecutionException | OutOfMemoryError noThreadOrNoRoom) {
            return null;
        }
    }

    private static @Nullable RecordReader result(FutureTask<RecordReader> task) {
        task.run(); // unless a helper has begun
        try {
            return task.get();
        } catch (ExecutionException thrownAgainByTheCaller) {
            return null;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return null;
        }
    }
}
