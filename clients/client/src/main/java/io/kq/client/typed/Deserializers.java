package io.kq.client.typed;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.util.UUID;
import java.util.regex.Pattern;

/** The counterparts of {@link Serializers}. They reject other bytes with INVALID_RECORD. */
public final class Deserializers {

    /** {@link UUID#fromString} also accepts shorter and longer groups, and drops digits of them. */
    private static final Pattern UUID_TEXT =
            Pattern.compile("\\p{XDigit}{8}(-\\p{XDigit}{4}){3}-\\p{XDigit}{12}");

    private Deserializers() {}

    /** The array itself. */
    public static Deserializer<byte[]> bytes() {
        return bytes -> bytes;
    }

    /** UTF-8. Malformed bytes are rejected, where Kafka would replace them. */
    public static Deserializer<String> string() {
        return Deserializers::text;
    }

    /** Four bytes, big-endian. */
    public static Deserializer<Integer> int32() {
        return bytes -> exactly(Integer.BYTES, "an int32", bytes).getInt();
    }

    /** Eight bytes, big-endian. */
    public static Deserializer<Long> int64() {
        return bytes -> exactly(Long.BYTES, "an int64", bytes).getLong();
    }

    /** IEEE 754, eight bytes, big-endian. */
    public static Deserializer<Double> float64() {
        return bytes -> exactly(Double.BYTES, "a float64", bytes).getDouble();
    }

    /** The text form, 36 characters. */
    public static Deserializer<UUID> uuid() {
        return bytes -> {
            String text = new String(bytes, UTF_8);
            if (!UUID_TEXT.matcher(text).matches()) {
                throw invalid("it is not a UUID in its text form of 36 characters");
            }
            return UUID.fromString(text);
        };
    }

    private static String text(byte[] bytes) {
        ByteBuffer input = ByteBuffer.wrap(bytes);
        try {
            return UTF_8.newDecoder().decode(input).toString();
        } catch (CharacterCodingException e) {
            throw invalid("it is not UTF-8 at byte " + input.position());
        }
    }

    private static ByteBuffer exactly(int size, String type, byte[] bytes) {
        if (bytes.length != size) {
            throw invalid("it has " + bytes.length + " bytes, but " + type + " has " + size);
        }
        return ByteBuffer.wrap(bytes);
    }

    private static RejectedException invalid(String message) {
        return new RejectedException(ErrorCode.INVALID_RECORD, message);
    }
}
