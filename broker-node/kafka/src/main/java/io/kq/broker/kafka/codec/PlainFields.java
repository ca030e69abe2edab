package io.kq.broker.kafka.codec;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.netty.buffer.ByteBuf;

/** Strings and arrays as they are written in the versions without tagged fields. */
final class PlainFields {

    private PlainFields() {}

    static String string(BoundedReadable input) {
        return input.readString(input.readShort());
    }

    static int arrayLength(BoundedReadable input) {
        int length = input.readInt();
        if (length < 0 || length > input.remaining()) {
            throw new IllegalArgumentException("an array declares " + length + " elements");
        }
        return length;
    }

    static void writeString(String value, ByteBuf output) {
        byte[] bytes = value.getBytes(UTF_8);
        if (bytes.length > Short.MAX_VALUE) {
            throw new IllegalArgumentException("a string has " + bytes.length + " bytes");
        }
        output.writeShort(bytes.length).writeBytes(bytes);
    }
}
