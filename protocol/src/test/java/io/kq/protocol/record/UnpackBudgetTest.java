package io.kq.protocol.record;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.runtime.heap.RequestHeap;
import java.nio.ByteBuffer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class UnpackBudgetTest {

    private static final int MIB = 1 << 20;

    private final UnpackBudget budget = UnpackBudget.forMemory(0, 16 * MIB);

    private static ByteBuffer zeros(int bytes) {
        RecordBatchBuilder builder = new RecordBatchBuilder(64);
        builder.append(1, null, new byte[bytes]);
        return builder.build(CompressionCodec.ZSTD);
    }

    @Test
    void largeBatchesTakeTurnsAndSmallOnesDoNotWait() {
        UnpackBudget.Unpacked large = budget.next(zeros(10 * MIB));
        assertThat(large.reader().advance()).isTrue();
        assertThatThrownBy(() -> budget.next(zeros(10 * MIB)))
                .isInstanceOfSatisfying(
                        RejectedException.class,
                        refusal -> assertThat(refusal.code()).isEqualTo(ErrorCode.OVERLOADED));
        assertThat(budget.next(zeros(1_000)).memory().bytes()).isZero();
        large.close();
        assertThat(budget.next(zeros(10 * MIB)).reader().advance()).isTrue();
    }

    @Test
    void whatIsTooLargeIsRefusedAndCostsNothingLater() {
        for (int i = 0; i < 3; i++) {
            assertThatThrownBy(() -> budget.next(zeros(17 * MIB)))
                    .isInstanceOfSatisfying(
                            RejectedException.class,
                            refusal ->
                                    assertThat(refusal.code()).isEqualTo(ErrorCode.CORRUPT_BATCH));
        }
    }

    @Test
    @Tag("heavy")
    void readersOfASmallHeapHoldAQuarterOfIt() {
        UnpackBudget small = UnpackBudget.forReading(256 * MIB, 64 * MIB);
        ByteBuffer large = zeros(30 * MIB);
        UnpackBudget.Unpacked first = small.nextToRead(large.duplicate());
        UnpackBudget.Unpacked second = small.nextToRead(large.duplicate());
        try (first;
                second) {
            assertThatThrownBy(() -> small.nextToRead(large.duplicate()))
                    .hasMessageContaining("no memory to decompress");
        }
        small.nextToRead(zeros(63 * MIB)).close();
    }

    @Test
    void aReaderKeepsOnlyWhatItsBatchTakes() {
        try (UnpackBudget.Unpacked read = budget.nextToRead(zeros(3 * MIB))) {
            assertThat(read.memory().bytes()).isBetween((long) read.reader().heldBytes(), 7L * MIB);
        }
    }

    /** Requests always have 40 MiB of the default heap. */
    @Test
    void aBatchReservesInProportionToItsSize() {
        UnpackBudget usual = UnpackBudget.forMemory(512 * MIB, 64 * MIB);
        RequestHeap heap = RequestHeap.PROCESS;
        long others = heap.limitBytes() - heap.heapBytes() / 64 - heap.usedBytes() - 40 * MIB;
        heap.adjust(others);
        try {
            BatchBytes batch = BatchBytes.of(zeros(9 * MIB));
            assertThat(usual.withRecords(batch, ByteBuffer::remaining)).isGreaterThan(9 * MIB);
            usual.next(zeros(9 * MIB)).close();
            try (UnpackBudget.Unpacked read = usual.nextToRead(zeros(31 * MIB))) {
                assertThat(read.memory().bytes()).isEqualTo(read.reader().heldBytes());
            }
        } finally {
            heap.adjust(-others);
        }
    }

    @Test
    void theLargestBatchIsReadWithoutRoomForACopy() {
        RequestHeap heap = RequestHeap.PROCESS;
        long before = heap.usedBytes();
        BatchBytes batch = BatchBytes.of(zeros(15 * MIB));

        assertThat(budget.<Long>withRecords(batch, records -> heap.usedBytes() - before))
                .isEqualTo(32L * MIB);
        assertThat(budget.<Long>withRecordsToRead(batch, records -> heap.usedBytes() - before))
                .isEqualTo(16L * MIB);
        assertThat(budget.withRecordsToRead(batch, ByteBuffer::remaining)).isGreaterThan(15 * MIB);
        assertThat(heap.usedBytes()).isEqualTo(before);
    }
}
