package io.kq.cli.migration;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.kq.protocol.record.CompressionCodec;
import io.kq.protocol.record.RecordBatchBuilder;
import io.kq.protocol.record.RecordBatchHeader;
import io.kq.protocol.scram.ScramCredential;
import io.kq.protocol.scram.ScramMechanism;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.UUID;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/** Writes a metadata log as Kafka does. {@code KafkaSecurityScenario} reads real ones. */
record KafkaLog(Path directory) {

    static final byte DENY = 2;
    static final byte ALLOW = 3;

    private static final long TIMESTAMP_MILLIS = 1_800_000_000_000L;
    private static final byte NO_TAGS = 0;
    private static final byte CONTROL = 0x20;

    Path segment(long baseOffset, byte[]... records) throws IOException {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        for (int i = 0; i < records.length; i++) {
            out.writeBytes(batch(baseOffset + i, null, records[i]));
        }
        return Files.write(directory.resolve("%020d.log".formatted(baseOffset)), out.toByteArray());
    }

    Path snapshot(long endOffset, boolean withFooter, byte[]... records) throws IOException {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        out.writeBytes(batch(0, new byte[] {0, 0, 0, 3}, new byte[3]));
        for (int i = 0; i < records.length; i++) {
            out.writeBytes(batch(1 + i, null, records[i]));
        }
        if (withFooter) {
            out.writeBytes(batch(1 + records.length, new byte[] {0, 0, 0, 4}, new byte[3]));
        }
        String name = "%020d-0000000001.checkpoint".formatted(endOffset);
        return Files.write(directory.resolve(name), out.toByteArray());
    }

    /** A batch with a key is a control batch. */
    private static byte[] batch(long offset, byte @Nullable [] key, byte[] value) {
        RecordBatchBuilder builder = new RecordBatchBuilder(1024);
        builder.append(TIMESTAMP_MILLIS, key, value);
        ByteBuffer built = builder.build(CompressionCodec.NONE);
        byte[] bytes = new byte[built.remaining()];
        built.get(bytes);
        int attributes = RecordBatchHeader.ATTRIBUTES_POSITION;
        bytes[attributes + 1] = key == null ? 0 : CONTROL;
        CRC32C crc = new CRC32C();
        crc.update(bytes, attributes, bytes.length - attributes);
        ByteBuffer.wrap(bytes)
                .putLong(0, offset)
                .putInt(RecordBatchHeader.CRC_POSITION, (int) crc.getValue());
        return bytes;
    }

    /** Version 0 of a record. Strings and byte arrays must be shorter than 127 bytes. */
    static byte[] record(int type, Object... fields) {
        ByteBuffer out = ByteBuffer.allocate(512).put(new byte[] {1, (byte) type, 0});
        for (Object field : fields) {
            switch (field) {
                case Byte number -> out.put(number);
                case Integer number -> out.putInt(number);
                case Double number -> out.putDouble(number);
                case UUID id ->
                        out.putLong(id.getMostSignificantBits())
                                .putLong(id.getLeastSignificantBits());
                default -> {
                    byte[] bytes =
                            field instanceof String text ? text.getBytes(UTF_8) : (byte[]) field;
                    out.put((byte) (bytes.length + 1)).put(bytes);
                }
            }
        }
        byte[] record = new byte[out.put(NO_TAGS).flip().remaining()];
        out.get(record);
        return record;
    }

    /** Write on a literal topic. */
    static byte[] acl(int id, byte permission, String user, String topic) {
        UUID uuid = new UUID(0, id);
        return record(
                18, uuid, (byte) 2, topic, (byte) 3, "User:" + user, "*", (byte) 4, permission);
    }

    static byte[] removeAcl(int id) {
        return record(19, new UUID(0, id));
    }

    static byte[] user(String name, String password) {
        ScramCredential its =
                ScramCredential.ofPassword(ScramMechanism.SCRAM_SHA_512, password, 4096);
        return record(11, name, (byte) 2, its.salt(), its.storedKey(), its.serverKey(), 4096);
    }

    static byte[] removeUser(String name) {
        return record(22, name, (byte) 2);
    }

    /** A negative value removes the quota. */
    static byte[] quota(String type, @Nullable String name, String key, double value) {
        Object named = name == null ? (Object) (byte) 0 : name;
        return record(14, (byte) 2, type, named, NO_TAGS, key, value, (byte) (value < 0 ? 1 : 0));
    }
}
