package io.kq.protocol.record;

import static org.assertj.core.api.Assertions.assertThat;

import io.kq.runtime.RandomSource;
import java.nio.ByteBuffer;
import org.apache.kafka.common.record.internal.ControlRecordType;
import org.apache.kafka.common.record.internal.EndTransactionMarker;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TransactionMarkerTest {
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aMarkerHasKafkasBytes(boolean commit) {
        TransactionMarker marker = new TransactionMarker(7, (short) 3, commit, 41);
        ControlRecordType type = commit ? ControlRecordType.COMMIT : ControlRecordType.ABORT;
        ByteBuffer kafka =
                MemoryRecords.withEndTransactionMarker(
                                0, 1000, -1, 7, (short) 3, new EndTransactionMarker(type, 41))
                        .buffer();

        assertThat(marker.toBatch(1000).toContiguous()).isEqualTo(kafka);
        assertThat(TransactionMarker.read(kafka)).hasValue(marker);
    }

    @Test
    void aRecordThatLooksLikeAMarkerIsNone() {
        RecordBatchBuilder builder = new RecordBatchBuilder(128);
        builder.append(1000, new byte[4], new byte[6]);
        ByteBuffer batch = builder.build(CompressionCodec.NONE, 7, (short) 0, 0);
        RecordBatchBuilder.markTransactional(batch);

        assertThat(TransactionMarker.read(batch)).isEmpty();
    }

    @Test
    void anyRecordBytesAreAMarkerOfTheHeadersProducerOrNone() {
        RandomSource random = RandomSource.seeded(1);
        for (int i = 0; i < 5000; i++) {
            ByteBuffer batch =
                    new TransactionMarker(7, (short) 3, true, 41).toBatch(1000).toContiguous();
            int recordBytes = batch.remaining() - RecordBatchHeader.SIZE_BYTES;
            batch.put(
                    RecordBatchHeader.SIZE_BYTES + random.nextInt(recordBytes),
                    (byte) random.nextInt(256));
            RecordBatchBuilder.writeCrc(batch);

            assertThat(TransactionMarker.read(batch).map(TransactionMarker::producerId).orElse(7L))
                    .isEqualTo(7);
            assertThat(batch.position()).isZero();
        }
    }
}
