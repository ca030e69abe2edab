package io.kq.log.compaction;

import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.record.BatchBytes;
import io.kq.protocol.record.RecordReader;
import io.kq.protocol.record.UnpackBudget;
import io.kq.protocol.record.UnpackBudget.Unpacked;
import io.kq.runtime.heap.MemoryPlan;
import java.nio.ByteBuffer;
import java.util.function.Function;

/**
 * Looks at the records of batches as clients packed them: a few KiB may be 64 MiB of them. All who
 * look at once have a quarter of the process's memory. Any thread; never waits.
 */
public final class BatchLook {

    private static final UnpackBudget BUDGET =
            UnpackBudget.forMemory(MemoryPlan.PROCESS.heapBytes(), RecordChoice.PLAIN_BYTES_MAX);

    private BatchLook() {}

    /**
     * What {@code look} makes of the records; it must not keep them.
     *
     * @param batch exactly one; its position stays
     * @throws RejectedException CORRUPT_BATCH; OVERLOADED: others look into large ones
     */
    public static <T> T into(ByteBuffer batch, Function<RecordReader, T> look) {
        return applied(BUDGET.next(batch.duplicate()), look);
    }

    private static <T> T applied(Unpacked unpacked, Function<RecordReader, T> look) {
        try (unpacked) {
            return look.apply(unpacked.reader());
        }
    }

    /**
     * The same on a thread that serves others meanwhile: what takes long is refused where there was
     * much of it.
     *
     * @param limiter of the node
     * @param nowMillis wall clock
     */
    public static <T> T inPassing(
            ByteBuffer batch,
            DecompressionLimiter limiter,
            long nowMillis,
            Function<RecordReader, T> look) {
        RecordReader small = null;
        try {
            small = RecordReader.open(batch, DecompressionLimiter.FREE_BYTES);
        } catch (RejectedException larger) {
            limiter.require(nowMillis);
        }
        return small == null ? large(batch, limiter, nowMillis, look) : look.apply(small);
    }

    private static <T> T large(
            ByteBuffer batch,
            DecompressionLimiter limiter,
            long nowMillis,
            Function<RecordReader, T> look) {
        Unpacked unpacked;
        try {
            unpacked = BUDGET.nextToRead(batch.duplicate());
        } catch (RejectedException refusal) {
            if (refusal.code() != ErrorCode.OVERLOADED) {
                limiter.took(
                        RecordChoice.PLAIN_BYTES_MAX, nowMillis); // as much was looked at in vain
            }
            throw refusal;
        }
        limiter.took(unpacked.reader().heldBytes(), nowMillis);
        return applied(unpacked, look);
    }

    /**
     * What {@code use} makes of the batch's decompressed records, which it may rewrite.
     *
     * @throws RejectedException CORRUPT_BATCH; OVERLOADED: the memory is in use
     */
    public static <T> T withRecords(BatchBytes batch, Function<ByteBuffer, T> use) {
        return BUDGET.withRecords(batch, use);
    }

    /**
     * The same, with half the memory unless {@code use} {@code copies} records of more than 8 MiB.
     */
    public static <T> T withRecords(BatchBytes batch, boolean copies, Function<ByteBuffer, T> use) {
        return copies ? withRecords(batch, use) : BUDGET.withRecordsToRead(batch, use);
    }

    /** The same on an event loop: also OVERLOADED if the node's limit is exceeded. */
    public static <T> T paced(
            BatchBytes batch,
            boolean copies,
            DecompressionLimiter limiter,
            long nowMillis,
            Function<ByteBuffer, T> use) {
        limiter.require(nowMillis);
        try {
            return withRecords(
                    batch,
                    copies,
                    records -> {
                        limiter.took(records.remaining(), nowMillis);
                        return use.apply(records);
                    });
        } catch (RejectedException rejection) {
            if (rejection.code() == ErrorCode.CORRUPT_BATCH) {
                // How much was decompressed in vain is not known.
                limiter.took(RecordChoice.PLAIN_BYTES_MAX, nowMillis);
            }
            throw rejection;
        }
    }
}
