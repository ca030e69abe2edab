package io.kq.broker.fetch;

import static org.assertj.core.api.Assertions.assertThat;

import io.kq.protocol.record.CompressionCodec;
import io.kq.protocol.record.RecordBatchBuilder;
import io.kq.protocol.record.UnpackBudget;
import java.nio.ByteBuffer;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;

class PlainCursorTest {

    private static final int MIB = 1 << 20;

    @Test
    void dropsDecompressedBatchWhenItsReservationIsReleased() {
        RecordBatchBuilder builder = new RecordBatchBuilder(64);
        builder.append(1, null, new byte[2 * MIB]);
        ByteBuffer batch = builder.build(CompressionCodec.ZSTD);
        ByteBuffer two = ByteBuffer.allocate(2 * batch.remaining());
        two.put(batch.duplicate()).put(batch).flip();
        UnpackBudget budget = UnpackBudget.forReading(0, PlainCursor.BATCH_BYTES_MAX);
        AtomicBoolean first = new AtomicBoolean(true);

        try (PlainCursor cursor = new PlainCursor(budget, two, 0, () -> first.getAndSet(false))) {
            assertThat(cursor.isLarge()).isTrue();
            assertThat(cursor.take(MIB)).hasSize(1);

            assertThat(cursor.endedEarly()).isTrue();
            assertThat(cursor.nextOffset()).isEqualTo(1);
            assertThat(cursor.isLarge()).isFalse();
        }
    }
}
