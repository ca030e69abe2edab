package io.kq.protocol.record;

import static org.assertj.core.api.Assertions.assertThat;

import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.runtime.RandomSource;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class RecordFieldsTest {

    private static byte @Nullable [] randomField(RandomSource random) {
        byte[] field = new byte[random.nextInt(200)];
        Arrays.fill(field, (byte) random.nextInt(256));
        return random.nextInt(4) == 0 ? null : field;
    }

    private static ByteBuffer randomBatch(RandomSource random) {
        RecordBatchBuilder builder = new RecordBatchBuilder(0);
        for (int i = random.nextInt(5); i >= 0; i--) {
            builder.append(
                    random.nextInt(1 << 20),
                    randomField(random),
                    randomField(random),
                    List.of(new BatchRecord.Header("h", randomField(random))));
        }
        return builder.build(CompressionCodec.NONE);
    }

    /** Each key and value, as found in a batch that is cut into random parts. */
    private static List<Optional<ByteBuffer>> fields(ByteBuffer batch, RandomSource random) {
        List<ByteBuffer> parts = new ArrayList<>();
        for (int at = 0; at < batch.remaining(); at += parts.get(parts.size() - 1).remaining()) {
            parts.add(batch.slice(at, Math.min(batch.remaining() - at, 1 + random.nextInt(150))));
        }
        RecordFields records = RecordFields.of(BatchBytes.of(parts.toArray(ByteBuffer[]::new)));
        List<Optional<ByteBuffer>> found = new ArrayList<>();
        while (records.nextRecord()) {
            for (int field = 0; field < 2; field++) {
                found.add(
                        records.nextField() == RecordFields.NULL
                                ? Optional.empty()
                                : Optional.of(records.readRest()));
            }
        }
        return found;
    }

    private static List<Optional<ByteBuffer>> fieldsByReader(ByteBuffer batch) {
        return RecordReader.readAll(batch, batch.remaining()).stream()
                .flatMap(record ->
                        Stream.of(
                                Optional.ofNullable(record.key()),
                                Optional.ofNullable(record.value())))
                .map(field -> field.map(ByteBuffer::wrap))
                .toList();
    }

    @Test
    void findsWhatTheReaderFindsWhereverTheBatchIsCut() {
        for (int seed = 0; seed < 500; seed++) {
            RandomSource random = RandomSource.seeded(seed);
            ByteBuffer batch = randomBatch(random);
            assertThat(fields(batch, random)).as("seed %d", seed).isEqualTo(fieldsByReader(batch));
        }
    }

    @Test
    void readsAnIntAfterDeltasOfAnyLengthWhereverTheBatchIsCut() {
        byte[] value = {1, 2, 3, (byte) 0xf4, 5};
        RecordBatchBuilder builder = new RecordBatchBuilder(0);
        for (int bits = 0; bits < Long.SIZE - 2; bits += 4) {
            builder.append(1L << bits, null, value);
        }
        ByteBuffer batch = builder.build(CompressionCodec.NONE);
        for (int cut = 0; cut <= batch.remaining(); cut++) {
            RecordFields records =
                    RecordFields.of(
                            BatchBytes.of(
                                    batch.slice(0, cut),
                                    batch.slice(cut, batch.remaining() - cut)));
            while (records.nextRecord()) {
                assertThat(records.nextField()).isEqualTo(RecordFields.NULL);
                assertThat(records.nextField()).isEqualTo(value.length);
                assertThat(records.readInt()).as("cut at %d", cut).isEqualTo(0x010203f4);
                assertThat(records.readRest()).isEqualTo(ByteBuffer.wrap(value, 4, 1));
            }
            assertThat(records.index()).isEqualTo(16);
        }
    }

    @Test
    void aDamagedBatchIsRejectedOrReadAsAConsumerReadsIt() {
        int rejected = 0;
        for (int seed = 0; seed < 3_000; seed++) {
            RandomSource random = RandomSource.seeded(seed);
            ByteBuffer batch = randomBatch(random);
            batch.put(
                    RecordBatchHeader.SIZE_BYTES
                            + random.nextInt(
                                    Math.min(12, batch.remaining() - RecordBatchHeader.SIZE_BYTES)),
                    (byte) random.nextInt(256));
            RecordBatchBuilder.writeCrc(batch);
            try {
                assertThat(fields(batch, random))
                        .as("seed %d", seed)
                        .isEqualTo(fieldsByReader(batch));
            } catch (RejectedException rejection) {
                assertThat(rejection.code()).isEqualTo(ErrorCode.CORRUPT_BATCH);
                rejected++;
            }
        }
        assertThat(rejected).isPositive();
    }
}
