package io.kq.broker.share;

import io.kq.broker.fetch.BatchScan;
import io.kq.log.slice.LogSlice;
import io.kq.protocol.RejectedException;
import io.kq.protocol.memory.HeapBudget;
import io.kq.runtime.heap.RequestHeap;
import java.io.IOException;
import java.nio.ByteBuffer;

/** A heap copy of the batches of a log scan. Its memory stays reserved until it is closed. */
record BatchCopy(ByteBuffer bytes, HeapBudget.Reservation memory) implements AutoCloseable {
    private static final HeapBudget BUDGET = HeapBudget.within(RequestHeap.PROCESS);

    /**
     * Copies the scan's batches. Blocks on the disk.
     *
     * @throws RejectedException OVERLOADED
     */
    static BatchCopy of(BatchScan scan) throws IOException {
        HeapBudget.Reservation memory =
                BUDGET.reserve("Reading a queue's records", scan.sizeBytes());
        try (LogSlice slice = scan.take(0, Long.MAX_VALUE)) {
            ByteBuffer bytes = ByteBuffer.allocate(slice.sizeBytes());
            slice.read(0, bytes);
            return new BatchCopy(bytes.clear(), memory);
        } catch (IOException | RuntimeException e) {
            memory.close();
            throw e;
        }
    }

    @Override
    public void close() {
        memory.close();
    }
}
