package io.kq.protocol.record;

import io.kq.protocol.ErrorCode;
import io.kq.protocol.MessageLimits;
import io.kq.protocol.RejectedException;
import io.kq.protocol.memory.HeapBudget;
import io.kq.protocol.memory.HeapBudget.Reservation;
import io.kq.runtime.heap.HeapLimit;
import io.kq.runtime.heap.RequestHeap;
import io.kq.runtime.heap.RequestHeap.Priority;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.function.Function;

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

    private static final HeapBudget REQUESTS = HeapBudget.within(RequestHeap.PROCESS);

    /** The limit of a batch's records. */
    private final int largestMib;

    private final HeapBudget budget;

    /** For stored batches above the usual message size, each of which may be copied twice. */
    private final Semaphore largeCopies;

    private UnpackBudget(long heapBytes, int batchBytesMax, int copies) {
        this.largestMib = batchBytesMax / MIB;
        int mebibytes =
                Math.max(
                        copies * largestMib,
                        (int) (HeapLimit.DECOMPRESSION_BYTES.of(heapBytes) / MIB));
        this.budget = HeapBudget.forRequests((long) mebibytes * MIB);
        this.largeCopies = new Semaphore(Math.max(1, mebibytes / (GROWTH * largestMib)));
    }

    /**
     * For a heap of this size, and at least one batch.
     *
     * @param batchBytesMax of a batch's records, unpacked; whole mebibytes
     */
    public static UnpackBudget forMemory(long bytes, int batchBytesMax) {
        return new UnpackBudget(bytes, batchBytesMax, GROWTH);
    }

    /** The same for callers of {@link #nextToRead} only, to whom one batch costs half as much. */
    public static UnpackBudget forReading(long bytes, int batchBytesMax) {
        return new UnpackBudget(bytes, batchBytesMax, 1);
    }

    /** An unpacked batch, which holds its memory until it is closed. */
    public record Unpacked(RecordReader reader, Reservation memory) implements AutoCloseable {
        @Override
        public void close() {
            memory.close();
        }
    }

    /**
     * Unpacks the next batch and moves {@code batches} on. The reservation covers one more copy of
     * the records.
     *
     * @throws RejectedException CORRUPT_BATCH; OVERLOADED: too many large ones are unpacked
     */
    public Unpacked next(ByteBuffer batches) {
        return next(batches, GROWTH);
    }

    /** The same for a caller that copies no more than a message at a time. */
    public Unpacked nextToRead(ByteBuffer batches) {
        Unpacked unpacked = next(batches, 1);
        // The room to grow is not needed while the caller reads, which may take long.
        unpacked.memory().shrinkTo(unpacked.reader().heldBytes());
        return unpacked;
    }

    /** The next batch if it needs no reservation. Otherwise {@code batches} does not move. */
    public static Optional<Unpacked> nextIfSmall(ByteBuffer batches) {
        try {
            RecordReader reader = RecordReader.openNext(batches, FREE_BYTES);
            return Optional.of(new Unpacked(reader, REQUESTS.open("The batch")));
        } catch (RejectedException rejection) {
            if (!BatchViolation.DECOMPRESSED_SIZE.caused(rejection)) {
                throw rejection;
            }
            return Optional.empty();
        }
    }

    private Unpacked next(ByteBuffer batches, int copies) {
        return nextIfSmall(batches).orElseGet(() -> nextLarge(batches, copies));
    }

    private Unpacked nextLarge(ByteBuffer batches, int copies) {
        for (int sizeMib = USUAL_MIB; ; sizeMib = doubled(sizeMib)) {
            // After the first attempt more than half of the size is needed, so nothing has to grow.
            boolean grows = sizeMib == USUAL_MIB;
            int storedMib = batches.hasArray() ? 0 : batches.remaining() / MIB;
            Reservation reserved = acquire(neededMib(sizeMib, grows ? GROWTH : copies, storedMib));
            try {
                int bytes = sizeMib * MIB;
                return new Unpacked(
                        RecordReader.openNext(batches, grows ? 0 : bytes, bytes), reserved);
            } catch (RejectedException rejection) {
                reserved.close();
                requireLargerSize(sizeMib, rejection);
            }
        }
    }

    /** Stored bytes that are not on the heap are copied there, and take the room of one copy. */
    private static int neededMib(int sizeMib, int copies, int storedMib) {
        return Math.max(copies * sizeMib, sizeMib + Math.min(sizeMib, storedMib));
    }

    /**
     * Applies {@code use} to a batch's decompressed records. The memory stays reserved until it
     * returns, and covers one more copy of the records.
     *
     * @throws RejectedException CORRUPT_BATCH; OVERLOADED: too many large batches are in use
     */
    public <T> T withRecords(BatchBytes batch, Function<ByteBuffer, T> use) {
        return withRecords(batch, GROWTH, use);
    }

    /** The same for a caller that copies the records only if they have at most 8 MiB. */
    public <T> T withRecordsToRead(BatchBytes batch, Function<ByteBuffer, T> use) {
        return withRecords(batch, 1, use);
    }

    private <T> T withRecords(BatchBytes batch, int copies, Function<ByteBuffer, T> use) {
        CompressionCodec codec = BatchCheck.codec(batch.header());
        int sizeMib = USUAL_MIB;
        while (sizeMib < largestMib && batch.sizeBytes() > sizeMib * MIB) {
            sizeMib = doubled(sizeMib);
        }
        for (; ; sizeMib = doubled(sizeMib)) {
            boolean grows = sizeMib == USUAL_MIB || copies == GROWTH;
            Reservation reserved =
                    acquire(neededMib(sizeMib, grows ? GROWTH : 1, batch.sizeBytes() / MIB));
            try {
                int bytes = sizeMib * MIB;
                return use.apply(codec.decompress(batch.records(), grows ? 0 : bytes, bytes));
            } catch (RejectedException rejection) {
                requireLargerSize(sizeMib, rejection);
            } finally {
                reserved.close();
            }
        }
    }

    /** A batch does not say how large its records are, so sizes are tried one after the other. */
    private int doubled(int sizeMib) {
        return Math.min(2 * sizeMib, largestMib);
    }

    /** Throws {@code rejection} unless another attempt can succeed. */
    private void requireLargerSize(int sizeMib, RejectedException rejection) {
        if (sizeMib >= largestMib || !BatchViolation.DECOMPRESSED_SIZE.caused(rejection)) {
            throw rejection;
        }
    }

    private Reservation acquire(int neededMib) {
        Reservation memory = budget.open("The batch");
        if (!memory.tryAdd((long) neededMib * MIB, Priority.NORMAL)) {
            throw new RejectedException(
                    ErrorCode.OVERLOADED,
                    "The node has no memory to decompress a batch, which needs "
                            + neededMib
                            + " MiB. Stores and connections leave all requests "
                            + RequestHeap.PROCESS.limitBytes() / MIB
                            + " MiB. Try again; if that stays too little, send smaller batches or"
                            + " give the node more heap (KQ_HEAP_OPTS).");
        }
        return memory;
    }

    /**
     * Asks before stored batches of this size are copied to the heap.
     *
     * @throws RejectedException OVERLOADED: too many large ones are on the heap
     */
    public Copy reserveCopy(int storedBytes) {
        Reservation memory = REQUESTS.open("The copy");
        if (storedBytes > MessageLimits.MESSAGE_BYTES_MAX
                && !(memory.tryAdd(storedBytes, Priority.NORMAL) && largeCopies.tryAcquire())) {
            memory.close();
            throw new RejectedException(
                    ErrorCode.OVERLOADED, "too many large batches are being read concurrently");
        }
        return () -> {
            if (memory.bytes() > 0) {
                memory.close();
                largeCopies.release();
            }
        };
    }

    /** The room for one copy. One thread at a time. */
    public interface Copy {
        /** Idempotent. */
        void release();
    }
}
