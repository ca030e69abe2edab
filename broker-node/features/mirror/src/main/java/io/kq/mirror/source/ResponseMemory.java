package io.kq.mirror.source;

import io.kq.protocol.MessageLimits;
import io.kq.runtime.heap.RequestHeap;
import java.nio.ByteBuffer;
import org.apache.kafka.common.memory.MemoryPool;

/** Charges a connection's responses to the node's heap for requests, before they are read. */
final class ResponseMemory implements MemoryPool {

    /** The largest batch, and the headers of many partitions. */
    static final int RESPONSE_BYTES_MAX = MessageLimits.BATCH_BYTES_MAX + (4 << 20);

    private final RequestHeap heap = RequestHeap.PROCESS;
    private long heldBytes;
    private int refusedBytes;

    /**
     * Throws where a pool may return null: that closes the connection, and the caller learns why.
     */
    @Override
    public ByteBuffer tryAllocate(int sizeBytes) {
        if (sizeBytes > RESPONSE_BYTES_MAX || !heap.tryTake(sizeBytes, RequestHeap.Priority.LOW)) {
            refusedBytes = sizeBytes;
            throw new SourceException("No memory for a response of " + sizeBytes + " bytes.");
        }
        heldBytes += heap.counted(sizeBytes);
        return ByteBuffer.allocate(sizeBytes);
    }

    /** The previous response is no longer used. */
    void reset() {
        heap.adjust(-heldBytes);
        heldBytes = 0;
        refusedBytes = 0;
    }

    int refusedBytes() {
        return refusedBytes;
    }

    /**
     * Kafka's client does not release what it has parsed, so {@link #reset} releases everything.
     */
    @Override
    public void release(ByteBuffer buffer) {}

    @Override
    public long size() {
        return Long.MAX_VALUE;
    }

    @Override
    public long availableMemory() {
        return Long.MAX_VALUE;
    }

    @Override
    public boolean isOutOfMemory() {
        return false;
    }
}
