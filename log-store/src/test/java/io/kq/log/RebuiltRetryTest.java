package io.kq.log;

import static io.kq.log.Batches.NOW;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kq.log.PartitionLog.AppendOutcome;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.record.BatchBytes;
import io.kq.protocol.record.CompressionCodec;
import io.kq.protocol.record.RecordBatchBuilder;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class RebuiltRetryTest {

    @TempDir Path directory;

    @ParameterizedTest
    @EnumSource(names = {"NONE", "GZIP"})
    void onlyKeysAndValuesDecideWhetherABatchIsARetry(CompressionCodec codec) {
        try (TestStore test = new TestStore(directory)) {
            PartitionLog log = test.open();
            log.append(Batches.of("before"), 0, NOW);
            log.append(batch(CompressionCodec.NONE, 7, "b"), 0, NOW);
            log.append(Batches.of("after"), 0, NOW);

            assertIsRetry(log, codec);
        }
        try (TestStore restarted = new TestStore(directory)) {
            assertIsRetry(restarted.open(), codec);
        }
    }

    private static void assertIsRetry(PartitionLog log, CompressionCodec codec) {
        assertThat(log.append(batch(codec, 0, "b"), 0, NOW))
                .isEqualTo(new AppendOutcome(1, 3, true));
        assertThatThrownBy(() -> log.append(batch(codec, 7, "c"), 0, NOW))
                .isInstanceOfSatisfying(
                        RejectedException.class,
                        e -> assertThat(e.code()).isEqualTo(ErrorCode.OUT_OF_ORDER_SEQUENCE));
        assertThat(Batches.values(log, 0)).containsExactly("before", "a", "b", "after");
    }

    private static BatchBytes batch(CompressionCodec codec, long gapMillis, String second) {
        RecordBatchBuilder builder = Batches.builder(NOW, "a");
        builder.append(NOW + gapMillis, null, second.getBytes(UTF_8));
        return BatchBytes.of(builder.build(codec, 5, (short) 0, 0));
    }
}
