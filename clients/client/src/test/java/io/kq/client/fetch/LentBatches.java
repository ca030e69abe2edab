package io.kq.client.fetch;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.ByteBuffer;
import java.util.concurrent.atomic.AtomicInteger;

/** Batches in memory of a transport's, which wants it back once. */
final class LentBatches implements FetchedBatches {

    static final String NO_MEMORY = "by the simulation";

    private final ByteBuffer bytes;
    private final AtomicInteger lentCount;
    private final boolean tooLarge;
    private boolean over;

    /**
     * @param lentCount how many there are that were not given back
     * @param tooLarge whoever takes them has no memory for them
     */
    LentBatches(ByteBuffer bytes, AtomicInteger lentCount, boolean tooLarge) {
        this.bytes = bytes;
        this.tooLarge = tooLarge;
        this.lentCount = lentCount;
        lentCount.incrementAndGet();
    }

    @Override
    public int sizeBytes() {
        return bytes.remaining();
    }

    @Override
    public int getInt(int position) {
        assertThat(over).isFalse();
        return bytes.getInt(position);
    }

    @Override
    public ByteBuffer take(FetchMemory memory) {
        drop();
        if (tooLarge) {
            throw new OutOfMemoryError(NO_MEMORY);
        }
        return memory.room(bytes.remaining()).put(bytes).flip();
    }

    @Override
    public void drop() {
        assertThat(over).as("given back twice").isFalse();
        over = true;
        lentCount.decrementAndGet();
    }
}
