package io.kq.schema;

import java.nio.ByteBuffer;

/** Confluent's framing of a key or value: a zero byte, a big-endian schema id, and the payload. */
public final class WireFormat {

    /** The bytes before the payload. */
    public static final int HEADER_BYTES = 5;

    /** The id of bytes that are not in this format. */
    public static final int NO_ID = -1;

    private WireFormat() {}

    /** The schema id of the {@code length} bytes at {@code start}, or {@link #NO_ID}. */
    public static int schemaId(ByteBuffer bytes, int start, int length) {
        return length < HEADER_BYTES || bytes.get(start) != 0
                ? NO_ID
                : Math.max(NO_ID, bytes.getInt(start + 1));
    }

    /** The schema id of a key or value, or {@link #NO_ID}. */
    public static int schemaId(byte[] framed) {
        return schemaId(ByteBuffer.wrap(framed), 0, framed.length);
    }

    /** A view of the payload of a key or value that has a schema id. */
    public static ByteBuffer payload(byte[] framed) {
        return ByteBuffer.wrap(framed).slice(HEADER_BYTES, framed.length - HEADER_BYTES);
    }

    /** The key or value for a payload. */
    public static byte[] frame(int schemaId, byte[] payload) {
        return ByteBuffer.allocate(HEADER_BYTES + payload.length)
                .put((byte) 0)
                .putInt(schemaId)
                .put(payload)
                .array();
    }
}
