package io.kq.log;

import static io.kq.log.Batches.NOW;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.record.BatchBytes;
import io.kq.protocol.record.CompressionCodec;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Batches for compacted topics that are small when sent and large when looked into. */
class LargeBatchesTest {

    private static final LogConfig COMPACTED =
            new LogConfig(
                    100_000,
                    Duration.ofDays(7),
                    100_000,
                    LogConfig.Flush.OS,
                    LogConfig.TimestampType.CREATE_TIME,
                    true);

    @TempDir Path directory;

    private static void append(PartitionLog log) {
        String value = "v".repeat(2 << 20);
        log.append(
                BatchBytes.of(KeyedBatches.builder(NOW, "k=" + value).build(CompressionCodec.GZIP)),
                0,
                NOW);
    }

    @Test
    void decompressionLimitIsPerNode() {
        try (TestStore busy = new TestStore(directory.resolve("busy"));
                TestStore idle = new TestStore(directory.resolve("idle"))) {
            PartitionLog log = busy.open(COMPACTED);
            append(log);
            assertThatThrownBy(() -> append(log))
                    .isInstanceOfSatisfying(
                            RejectedException.class,
                            refusal -> assertThat(refusal.code()).isEqualTo(ErrorCode.OVERLOADED));

            append(idle.open(COMPACTED));
            assertThat(idle.open(COMPACTED).logEndOffset()).isEqualTo(1);
        }
    }
}
