package io.kq.client.typed;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import java.nio.ByteBuffer;
import java.util.UUID;

/** Serializers that write the same bytes as Kafka's for the same type. */
public final class Serializers {

    private Serializers() {}

    /** The array itself, which must not change until the send has completed. */
    public static Serializer<byte[]> bytes() {
        return (topic, value) -> value;
    }

    /** UTF-8. A string with an unpaired surrogate is rejected, where Kafka would write "?". */
    public static Serializer<String> string() {
        return (topic, value) -> {
            requirePairedSurrogates(value);
            return value.getBytes(UTF_8);
        };
    }

    /** Four bytes, big-endian. */
    public static Serializer<Integer> int32() {
        return (topic, value) -> ByteBuffer.allocate(Integer.BYTES).putInt(value).array();
    }

    /** Eight bytes, big-endian. */
    public static Serializer<Long> int64() {
        return (topic, value) -> ByteBuffer.allocate(Long.BYTES).putLong(value).array();
    }

    /** IEEE 754, eight bytes, big-endian. */
    public static Serializer<Double> float64() {
        return (topic, value) ->
                ByteBuffer.allocate(Double.BYTES).putLong(Double.doubleToLongBits(value)).array();
    }

    /** The text form, 36 characters. */
    public static Serializer<UUID> uuid() {
        return (topic, value) -> value.toString().getBytes(UTF_8);
    }

    private static void requirePairedSurrogates(String text) {
        int index = 0;
        while (index < text.length()) {
            int codePoint = text.codePointAt(index);
            if (codePoint >= Character.MIN_SURROGATE && codePoint <= Character.MAX_SURROGATE) {
                throw new RejectedException(
                        ErrorCode.INVALID_RECORD,
                        "the string has an unpaired surrogate at index " + index);
            }
            index += Character.charCount(codePoint);
        }
    }
}
