package io.kq.broker.offsets;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.util.Objects.requireNonNull;

import io.kq.protocol.MessageLimits;
import io.kq.protocol.record.RecordReader;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.Stream;
import java.util.zip.CRC32;
import java.util.zip.CRC32C;

/**
 * The live keys of one partition, each with a checksum of its latest value. It takes less heap than
 * the offsets do in their shard, and lasts until it has been compared with them.
 */
final class PublishedRecords {

    /** A key's bytes are the characters of the string. */
    private final Map<String, Long> checksums = new HashMap<>();

    /** Adds the next batches of the log. */
    void add(ByteBuffer batches) {
        while (batches.hasRemaining()) {
            RecordReader reader = RecordReader.openNext(batches, MessageLimits.MESSAGE_BYTES_MAX);
            while (reader.advance()) {
                String key = new String(requireNonNull(reader.key()), ISO_8859_1);
                byte[] value = reader.value();
                if (value == null) {
                    checksums.remove(key);
                } else {
                    checksums.put(key, checksum(value));
                }
            }
        }
    }

    /** Keeps the record's key from being deleted, and tells whether the log has its value. */
    boolean keep(OffsetsRecord record) {
        Long published = checksums.remove(new String(record.key(), ISO_8859_1));
        return published != null && record.value() != null && published == checksum(record.value());
    }

    /** The tombstones of the keys that were not {@linkplain #keep kept}. */
    Stream<OffsetsRecord> tombstones() {
        return checksums.keySet().stream()
                .map(key -> new OffsetsRecord(key.getBytes(ISO_8859_1), null));
    }

    private static long checksum(byte[] value) {
        CRC32 high = new CRC32();
        CRC32C low = new CRC32C();
        high.update(value);
        low.update(value);
        return high.getValue() << Integer.SIZE | low.getValue();
    }
}
