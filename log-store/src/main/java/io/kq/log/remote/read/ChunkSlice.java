package io.kq.log.remote.read;

import io.kq.log.producer.AbortedTransaction;
import io.kq.log.slice.LogSlice;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;

/** Batches of a chunk. They are in memory and were checked when they were downloaded. */
final class ChunkSlice implements LogSlice {

    private final Chunk.Batches batches;
    private final ByteBuffer bytes;
    private final List<AbortedTransaction> aborted;
    private final Runnable release;
    private final AtomicBoolean closed = new AtomicBoolean();

    ChunkSlice(
            Chunk chunk,
            Chunk.Batches batches,
            List<AbortedTransaction> aborted,
            Runnable release) {
        this.batches = batches;
        this.bytes = chunk.bytes(batches.position(), batches.sizeBytes());
        this.aborted = aborted;
        this.release = release;
    }

    @Override
    public int sizeBytes() {
        return batches.sizeBytes();
    }

    @Override
    public long baseOffset() {
        return batches.baseOffset();
    }

    @Override
    public long nextOffset() {
        return batches.nextOffset();
    }

    @Override
    public boolean isHot() {
        return true;
    }

    @Override
    public void read(int position, ByteBuffer target) {
        if (position < 0 || target.remaining() > sizeBytes() - position) {
            throw new IllegalArgumentException(
                    target.remaining() + " bytes from " + position + " of " + sizeBytes());
        }
        target.put(bytes.slice(position, target.remaining()));
    }

    @Override
    public void verify() {}

    @Override
    public List<AbortedTransaction> abortedTransactions() {
        return aborted;
    }

    @Override
    public void close() {
        if (closed.compareAndSet(false, true)) {
            release.run();
        }
    }
}
