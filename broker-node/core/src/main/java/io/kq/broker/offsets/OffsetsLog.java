package io.kq.broker.offsets;

import java.nio.ByteBuffer;
import java.util.concurrent.CompletableFuture;

/**
 * The partitions of the offsets topic, as the coordinator of each one's shard uses them. Any
 * thread; never blocks. Futures fail with a {@link io.kq.protocol.RejectedException}.
 */
public interface OffsetsLog {

    /**
     * Committed batches.
     *
     * @param batches the caller's; records before the requested offset can be among them
     * @param last whether nothing follows them
     */
    record Page(ByteBuffer batches, long nextOffset, boolean last) {}

    /** Reads from {@code offset}, or from the log start offset if that is greater. */
    CompletableFuture<Page> read(int partition, long offset);

    /**
     * Appends a batch if the log ends at {@code endOffset}, and else fails with
     * FAILED_PRECONDITION.
     *
     * @param coordinatorId the writer, which must coordinate the partition's shard
     * @param batch not modified; empty to only compare the end offset
     * @return the end offset after the batch, once it is committed
     */
    CompletableFuture<Long> append(int partition, int coordinatorId, long endOffset, byte[] batch);
}
