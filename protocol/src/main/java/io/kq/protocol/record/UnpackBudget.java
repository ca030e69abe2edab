package io.kq.protocol.record;

import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import java.nio.ByteBuffer;
import java.util.concurrent.Semaphore;

/**
 * Memory for batches that are large once they are unpacked: a few KiB on the wire may be many MiB
 * then, for each of those who want to look inside. Any thread; never waits.
 */
public final class UnpackBudget {

    private static final int MIB = 1 << 20;

    /** Nobody asks for what is no larger. */
    private static final int FREE_BYTES = MIB;

    /** What most batches are content with. */
    private static final int USUAL_MIB = 8;

    /** While a batch is unpacked its memory grows by doubling. */
    private static final int GROWTH = 2;

    /** A batch's records as they may be, tried one after the other. */
    private final int[] sizesMib;

    private final Semaphore mebibytes;

    private UnpackBudget(int mebibytes, int largestMib) {
        this.sizesMib = new int[] {USUAL_MIB, largestMib};
        this.mebibytes = new Semaphore(mebibytes);
    }

    /**
     * A quarter of the memory, at least one batch.
     *
     * @param batchBytesMax of a batch's records, unpacked; whole mebibytes
     */
    public static UnpackBudget forMemory(long bytes, int batchBytesMax) {
        int largest = batchBytesMax / MIB;
        return new UnpackBudget((int) Math.max((long) GROWTH * largest, bytes / 4 / MIB), largest);
    }

    /**
     * An unpacked batch.
     *
     * @param mebibytes to be given back when it is not needed any more
     */
    public record Unpacked(RecordReader reader, int mebibytes) {}

    /**
     * Unpacks the next batch and moves {@code batches} on.
     *
     * @throws RejectedException CORRUPT_BATCH; OVERLOADED: too many large ones are unpacked
     */
    public Unpacked next(ByteBuffer batches) {
        try {
            return new Unpacked(RecordReader.openNext(batches, FREE_BYTES), 0);
        } catch (RejectedException larger) {
            return large(batches, 0);
        }
    }

    /** What is damaged and not large is refused with the last size. */
    private Unpacked large(ByteBuffer batches, int size) {
        int needed = GROWTH * sizesMib[size];
        if (!mebibytes.tryAcquire(needed)) {
            throw new RejectedException(
                    ErrorCode.OVERLOADED,
                    "too many large batches are being decompressed concurrently");
        }
        try {
            return new Unpacked(RecordReader.openNext(batches, sizesMib[size] * MIB), needed);
        } catch (RejectedException larger) {
            mebibytes.release(needed);
            if (size + 1 == sizesMib.length) {
                throw larger;
            }
        }
        return large(batches, size + 1);
    }

    public void give(int unneeded) {
        mebibytes.release(unneeded);
    }
}
