package io.kq.client.batch.memory;

import io.kq.protocol.record.DirectBuilders;
import io.kq.protocol.record.RecordBatchBuilder;
import io.kq.protocol.record.RecordBatchHeader;
import java.util.concurrent.ArrayBlockingQueue;
import org.jspecify.annotations.Nullable;

/** Finds memory for a batch, and keeps that of full batches for the next ones. Any thread. */
public final class BuilderPool {

    private static final int KEPT_MAX = 16;
    private static final int SMALL_BYTES = 512;

    /** A record that makes a batch full may go a little over the bound. */
    private static final int SLACK_BYTES = 4096;

    private final int fullBytes;
    private final ArrayBlockingQueue<RecordBatchBuilder> kept = new ArrayBlockingQueue<>(KEPT_MAX);

    /** Null: all batches are on the heap. */
    private final @Nullable DirectBuilders direct;

    /**
     * Has no memory yet.
     *
     * @param fullBytes of a full batch
     * @param direct memory outside the heap; null if batches must not lie there
     */
    public BuilderPool(int fullBytes, @Nullable DirectBuilders direct) {
        this.fullBytes = fullBytes;
        this.direct = direct != null && fullBytes <= direct.batchBytesMax() ? direct : null;
    }

    /**
     * A builder for a batch that is expected to have so many bytes.
     *
     * @param firstRecordBytesMax which alone may be more than a full batch
     */
    public RecordBatchBuilder take(int expectedBytes, long firstRecordBytesMax) {
        if (expectedBytes < fullBytes / 2) {
            return new RecordBatchBuilder(Math.max(SMALL_BYTES, expectedBytes));
        }
        RecordBatchBuilder builder = null;
        if (direct != null
                && expectedBytes >= direct.batchBytesMax() / 2
                && RecordBatchHeader.SIZE_BYTES + firstRecordBytesMax <= direct.batchBytesMax()) {
            builder = direct.take();
        }
        if (builder == null) {
            builder = kept.poll();
        }
        return builder == null ? new RecordBatchBuilder(fullBytes + SLACK_BYTES) : builder;
    }

    /** Gives a builder back whose bytes nobody reads any more. */
    public void give(RecordBatchBuilder builder) {
        int size = builder.sizeBytes();
        if (direct != null && builder.isDirect()) {
            direct.give(builder);
        } else if (size >= fullBytes / 2 && size <= fullBytes + SLACK_BYTES) {
            builder.clear();
            boolean unused = kept.offer(builder);
        }
    }
}
