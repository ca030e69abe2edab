package io.kq.mirror.source;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kq.protocol.ErrorCode;
import io.kq.protocol.MessageLimits;
import io.kq.protocol.RejectedException;
import io.kq.protocol.record.BatchRecord;
import io.kq.protocol.record.RecordReader;
import io.kq.runtime.RandomSource;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.record.TimestampType;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.junit.jupiter.api.Test;

class SourceBatchesTest {

    private static ByteBuffer records(int magic, Compression compression) {
        return MemoryRecords.withRecords(
                        (byte) magic,
                        40,
                        compression,
                        TimestampType.CREATE_TIME,
                        new SimpleRecord(5, new byte[] {1}, new byte[] {2}),
                        new SimpleRecord(6, null, new byte[] {3}))
                .buffer();
    }

    private static List<BatchRecord> read(ByteBuffer records) {
        return SourceBatches.split(records).stream()
                .flatMap(batch -> RecordReader.readAll(batch.toContiguous(), 1 << 20).stream())
                .toList();
    }

    @Test
    void oldFormatsKeepTheirOffsetsAndTimestamps() {
        for (int magic = 0; magic <= 2; magic++) {
            for (Compression compression : List.of(Compression.NONE, Compression.gzip().build())) {
                assertThat(read(records(magic, compression)))
                        .extracting(one -> one.offset() + "@" + one.timestampMillis())
                        .isEqualTo(
                                magic == 0 ? List.of("40@-1", "41@-1") : List.of("40@5", "41@6"));
            }
        }
    }

    @Test
    void damagedBytesAreRejectedOrYieldOnlyOriginalValues() {
        RandomSource random = RandomSource.seeded(1);
        for (int i = 0; i < 3_000; i++) {
            ByteBuffer bytes =
                    records(i % 3, i % 2 == 0 ? Compression.NONE : Compression.gzip().build());
            bytes.put(random.nextInt(bytes.limit()), (byte) random.nextInt(256));
            bytes.limit(bytes.limit() - random.nextInt(2) * random.nextInt(bytes.limit()));
            try {
                assertThat(read(bytes))
                        .extracting(one -> Arrays.toString(one.value()))
                        .isSubsetOf("[2]", "[3]");
            } catch (RejectedException e) {
                assertThat(e.code()).isEqualTo(ErrorCode.CORRUPT_BATCH);
            }
        }
    }

    @Test
    void anOversizedBatchIsRejectedAfterThoseBeforeIt() {
        ByteBuffer first = records(2, Compression.NONE);
        int position = first.remaining();
        ByteBuffer bytes =
                ByteBuffer.allocate(position + MessageLimits.BATCH_BYTES_MAX + 12)
                        .put(first)
                        .putLong(42)
                        .putInt(MessageLimits.BATCH_BYTES_MAX)
                        .clear();
        assertThat(SourceBatches.split(bytes)).hasSize(1);
        assertThatThrownBy(() -> SourceBatches.split(bytes.position(position)))
                .hasMessageContaining("the limit is");
    }
}
