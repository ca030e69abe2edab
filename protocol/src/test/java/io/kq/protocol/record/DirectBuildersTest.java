package io.kq.protocol.record;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kq.protocol.RejectedException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class DirectBuildersTest {

    private static final int BATCH_BYTES = 64 * 1024;
    private static final int COLLECTIONS_MAX = 100;

    private final DirectBuilders builders = new DirectBuilders(BATCH_BYTES, BATCH_BYTES);

    @Test
    void aBatchHasTheSameBytesAsOnTheHeapAlsoInMemoryThatWasUsedBefore() {
        for (long seed = 1; seed <= 300; seed++) {
            Random random = new Random(seed);
            RecordBatchBuilder direct = requireNonNull(builders.take());
            RecordBatchBuilder heap = new RecordBatchBuilder(0);
            int bytesMax = 1 << (1 + random.nextInt(12));
            for (long time = 0; ; time += random.nextInt(1000)) {
                byte[] key = bytes(random, bytesMax);
                byte[] value = bytes(random, bytesMax);
                List<BatchRecord.Header> headers = headers(random, Math.min(bytesMax, 512));
                if (heap.sizeBytes() + RecordBatchBuilder.sizeBytesMax(key, value, headers)
                        > BATCH_BYTES) {
                    break;
                }
                direct.append(time, key, value, headers);
                heap.append(time, key, value, headers);
            }

            assertThat(direct.sizeBytes()).as("seed " + seed).isEqualTo(heap.sizeBytes());
            ByteBuffer batch = direct.build(CompressionCodec.NONE, 7, (short) 1, 42);
            assertThat(batch.isDirect()).isTrue();
            assertThat(batch)
                    .as("seed " + seed)
                    .isEqualTo(heap.build(CompressionCodec.NONE, 7, (short) 1, 42));
            builders.give(direct);
        }
    }

    private static byte @Nullable [] bytes(Random random, int bytesMax) {
        byte[] bytes = new byte[random.nextInt(bytesMax)];
        random.nextBytes(bytes);
        return random.nextInt(5) == 0 ? null : bytes;
    }

    private static List<BatchRecord.Header> headers(Random random, int bytesMax) {
        List<BatchRecord.Header> headers = new ArrayList<>();
        for (int left = random.nextInt(8) == 0 ? random.nextInt(20) : 0; left > 0; left--) {
            String key = "k".repeat(random.nextInt(bytesMax));
            headers.add(new BatchRecord.Header(key, bytes(random, bytesMax)));
        }
        return headers;
    }

    @Test
    void aBatchIsNotCompressed() {
        RecordBatchBuilder builder = requireNonNull(builders.take());
        builder.append(1, null, new byte[1000]);

        assertThatThrownBy(() -> builder.build(CompressionCodec.ZSTD))
                .isInstanceOf(IllegalStateException.class);
    }

    @Test
    void aRecordThatDoesNotFitLeavesTheBatchAsItWas() {
        RecordBatchBuilder builder = requireNonNull(builders.take());
        builder.append(1, null, new byte[1000]);

        assertThatThrownBy(() -> builder.append(2, new byte[300], new byte[BATCH_BYTES - 1300]))
                .isInstanceOf(RejectedException.class);

        assertThat(RecordReader.readAll(builder.build(CompressionCodec.NONE), BATCH_BYTES))
                .hasSize(1);
    }

    @Test
    void aJvmWithoutMemoryOutsideTheHeapIsAskedOnce() {
        int[] asked = {0};
        DirectBuilders starved =
                new DirectBuilders(
                        BATCH_BYTES,
                        10 * BATCH_BYTES,
                        bytes -> {
                            asked[0]++;
                            throw new OutOfMemoryError("Cannot reserve " + bytes + " bytes");
                        });

        assertThat(starved.take()).isNull();
        assertThat(starved.take()).isNull();

        assertThat(asked[0]).isOne();
    }

    @Test
    void aBuilderThatIsNotGivenBackCountsAsLongAsSomebodyHasItsBatch() {
        ByteBuffer batch = batchOfALostBuilder();

        System.gc();

        assertThat(builders.take()).isNull();
        assertThat(RecordReader.readAll(batch, BATCH_BYTES)).hasSize(1);
    }

    @Test
    void aBuilderThatIsNotGivenBackIsReplacedOnceItIsCollected() {
        batchOfALostBuilder();

        RecordBatchBuilder another = null;
        for (int i = 0; i < COLLECTIONS_MAX && another == null; i++) {
            System.gc();
            another = builders.take();
        }

        assertThat(another).isNotNull();
    }

    private ByteBuffer batchOfALostBuilder() {
        RecordBatchBuilder builder = requireNonNull(builders.take());
        builder.append(1, null, new byte[1000]);
        return builder.build(CompressionCodec.NONE);
    }
}
