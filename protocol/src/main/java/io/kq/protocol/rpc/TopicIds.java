package io.kq.protocol.rpc;

import com.google.protobuf.ByteString;
import java.nio.ByteBuffer;
import java.util.UUID;

/** Topic ids as the 16 bytes of the wire, big-endian. Any thread. */
public final class TopicIds {

    /** Length of an id. */
    public static final int SIZE_BYTES = 16;

    private TopicIds() {}

    public static ByteString toBytes(UUID id) {
        ByteBuffer bytes = ByteBuffer.allocate(SIZE_BYTES);
        bytes.putLong(id.getMostSignificantBits()).putLong(id.getLeastSignificantBits());
        return ByteString.copyFrom(bytes.flip());
    }

    /**
     * The id.
     *
     * @throws IllegalArgumentException if there are not 16 bytes
     */
    public static UUID fromBytes(ByteString bytes) {
        if (bytes.size() != SIZE_BYTES) {
            throw new IllegalArgumentException("a topic id must be 16 bytes, not " + bytes.size());
        }
        return new UUID(longAt(bytes, 0), longAt(bytes, Long.BYTES));
    }

    /** Without a buffer around it: a commit of an offset has one of these. */
    private static long longAt(ByteString bytes, int position) {
        long value = 0;
        for (int i = 0; i < Long.BYTES; i++) {
            value = (value << Byte.SIZE) | (bytes.byteAt(position + i) & 0xff);
        }
        return value;
    }
}
