package io.kq.log;

import static io.kq.log.Batches.NOW;
import static org.assertj.core.api.Assertions.assertThat;

import io.kq.protocol.record.BatchBytes;
import io.kq.protocol.record.CompressionCodec;
import io.kq.protocol.record.RecordBatchHeader;
import io.kq.protocol.record.RecordReader;
import java.io.ByteArrayOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.zip.CRC32C;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.internals.RecordHeader;
import org.apache.kafka.common.record.internal.DefaultRecord;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.Record;
import org.jspecify.annotations.Nullable;

/** Batches as all kinds of Kafka clients send them, and what Kafka's consumer reads in them. */
final class SentBatches {

    private SentBatches() {}

    /** One record, whose key and value are its text. */
    record Sent(int offsetDelta, long timestampMillis, String text) {}

    /** Records "r0", "r1", ... in sequence, with these timestamps. */
    static List<Sent> at(long... timestamps) {
        return IntStream.range(0, timestamps.length)
                .mapToObj(i -> new Sent(i, timestamps[i], "r" + i))
                .toList();
    }

    /** The records in Kafka's own encoding, relative to {@link Batches#NOW}. */
    static byte[] encode(List<Sent> records) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (DataOutputStream out = new DataOutputStream(bytes)) {
            for (Sent record : records) {
                byte[] text = record.text().getBytes(StandardCharsets.UTF_8);
                Header[] headers = {new RecordHeader("h", text), new RecordHeader("null", null)};
                DefaultRecord.writeTo(
                        out,
                        record.offsetDelta(),
                        record.timestampMillis() - NOW,
                        ByteBuffer.wrap(text),
                        ByteBuffer.wrap(text),
                        headers);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return bytes.toByteArray();
    }

    static BatchBytes of(CompressionCodec codec, List<Sent> records) {
        return of(codec, records, header -> {});
    }

    /** A batch whose base and max timestamp are {@link Batches#NOW}, unless {@code change} says. */
    static BatchBytes of(CompressionCodec codec, List<Sent> records, Consumer<ByteBuffer> change) {
        return of(codec, records.size(), codec.compress(ByteBuffer.wrap(encode(records))), change);
    }

    /** A batch with any bytes as its records, and a CRC that matches. It is in direct memory. */
    static BatchBytes of(
            CompressionCodec codec, int count, ByteBuffer stored, Consumer<ByteBuffer> change) {
        int size = RecordBatchHeader.SIZE_BYTES + stored.remaining();
        ByteBuffer batch = ByteBuffer.allocateDirect(size);
        int length = size - RecordBatchHeader.LENGTH_OVERHEAD_BYTES;
        new RecordBatchHeader(
                        0,
                        length,
                        -1,
                        (byte) 2,
                        0,
                        (short) codec.id(),
                        count - 1,
                        NOW,
                        NOW,
                        -1,
                        (short) -1,
                        -1,
                        count)
                .write(batch, 0);
        batch.put(RecordBatchHeader.SIZE_BYTES, stored, stored.position(), stored.remaining());
        change.accept(batch);
        CRC32C crc = new CRC32C();
        crc.update(batch.duplicate().position(RecordBatchHeader.ATTRIBUTES_POSITION));
        return BatchBytes.of(batch.putInt(RecordBatchHeader.CRC_POSITION, (int) crc.getValue()));
    }

    /** What Kafka reads in a batch with base offset 0. Fails unless kq reads the same. */
    static List<Sent> read(BatchBytes batch) {
        MemoryRecords kafka = MemoryRecords.readableRecords(batch.toContiguous());
        kafka.firstBatch().ensureValid();
        List<Sent> byKafka = new ArrayList<>();
        for (Record record : kafka.records()) {
            byKafka.add(new Sent((int) record.offset(), record.timestamp(), text(record.value())));
        }
        assertThat(RecordReader.readAll(batch.toContiguous(), 64 << 20))
                .map(record ->
                        new Sent(
                                (int) record.offset(),
                                record.timestampMillis(),
                                text(
                                        record.value() == null
                                                ? null
                                                : ByteBuffer.wrap(record.value()))))
                .isEqualTo(byKafka);
        return byKafka;
    }

    private static String text(@Nullable ByteBuffer value) {
        return value == null ? "null" : StandardCharsets.UTF_8.decode(value).toString();
    }
}
