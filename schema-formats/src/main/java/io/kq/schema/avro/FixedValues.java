package io.kq.schema.avro;

import com.fasterxml.jackson.databind.JsonNode;
import io.kq.schema.format.PayloadProblem;
import java.math.BigDecimal;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.List;
import java.util.StringJoiner;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.avro.Schema;

/** The logical types {@code uuid} and {@code duration}. */
final class FixedValues {

    private static final int UUID_BYTES = 16;
    private static final int DURATION_BYTES = 12;
    private static final long UNSIGNED_MAX = 0xffff_ffffL;

    private static final Pattern UUID_TEXT =
            Pattern.compile("\\p{XDigit}{8}(-\\p{XDigit}{4}){3}-\\p{XDigit}{12}");
    private static final Pattern ISO_DURATION =
            Pattern.compile(
                    "P(?!$)(?:#Y)?(?:#M)?(?:#W)?(?:#D)?(?:T(?!$)(?:#H)?(?:#M)?(?:@S)?)?"
                            .replace("#", "(\\d{1,10})")
                            .replace("@", "(\\d{1,10}(?:\\.\\d{1,3})?)"));
    private static final List<String> DURATION_PARTS = List.of("months", "days", "milliseconds");

    private FixedValues() {}

    /** On a string, or on 16 bytes. */
    static boolean isUuid(Schema schema) {
        return "uuid".equals(schema.getProp("logicalType"))
                && (schema.getType() == Schema.Type.STRING || hasSize(schema, UUID_BYTES));
    }

    static boolean isDuration(Schema schema) {
        return hasSize(schema, DURATION_BYTES) && "duration".equals(schema.getProp("logicalType"));
    }

    private static boolean hasSize(Schema schema, int bytes) {
        return schema.getType() == Schema.Type.FIXED && schema.getFixedSize() == bytes;
    }

    static byte[] uuid(JsonNode value) {
        if (!value.isTextual() || !UUID_TEXT.matcher(value.textValue()).matches()) {
            throw PayloadProblem.expected("a UUID of 8-4-4-4-12 hexadecimal digits", value);
        }
        UUID uuid = UUID.fromString(value.textValue());
        return ByteBuffer.allocate(UUID_BYTES)
                .putLong(uuid.getMostSignificantBits())
                .putLong(uuid.getLeastSignificantBits())
                .array();
    }

    static String uuidJson(ByteBuffer bytes) {
        ByteBuffer in = bytes.duplicate().order(ByteOrder.BIG_ENDIAN);
        return "\"" + new UUID(in.getLong(), in.getLong()) + "\"";
    }

    /** From ISO 8601, or from an object with some of the three parts. */
    static byte[] duration(JsonNode value) {
        ByteBuffer bytes = ByteBuffer.allocate(DURATION_BYTES).order(ByteOrder.LITTLE_ENDIAN);
        for (long part : value.isObject() ? partsOfObject(value) : partsOfText(value)) {
            if (part < 0 || part > UNSIGNED_MAX) {
                throw new PayloadProblem(
                        "each part of a duration must be from 0 to "
                                + UNSIGNED_MAX
                                + ", not "
                                + part);
            }
            bytes.putInt((int) part);
        }
        return bytes.array();
    }

    private static List<Long> partsOfObject(JsonNode value) {
        value.forEachEntry((name, part) -> {
            if (!DURATION_PARTS.contains(name)) {
                throw new PayloadProblem("not one of " + DURATION_PARTS).within(name);
            }
            if (!part.canConvertToExactIntegral() || !part.canConvertToLong()) {
                throw PayloadProblem.expected("a whole number", part).within(name);
            }
        });
        return DURATION_PARTS.stream().map(name -> value.path(name).longValue()).toList();
    }

    private static List<Long> partsOfText(JsonNode value) {
        Matcher parts = ISO_DURATION.matcher(value.isTextual() ? value.textValue() : "");
        if (!parts.matches()) {
            throw PayloadProblem.expected(
                    "a duration such as \"P1M2DT3.5S\", or an object with " + DURATION_PARTS,
                    value);
        }
        return List.of(
                times(parts, 1, 12) + times(parts, 2, 1),
                times(parts, 3, 7) + times(parts, 4, 1),
                times(parts, 5, 3_600_000) + times(parts, 6, 60_000) + times(parts, 7, 1_000));
    }

    private static long times(Matcher parts, int group, long factor) {
        return parts.group(group) == null
                ? 0
                : new BigDecimal(parts.group(group))
                        .multiply(BigDecimal.valueOf(factor))
                        .longValueExact();
    }

    static String durationJson(ByteBuffer bytes) {
        ByteBuffer in = bytes.duplicate().order(ByteOrder.LITTLE_ENDIAN);
        StringJoiner json = new StringJoiner(",", "{", "}");
        for (String part : DURATION_PARTS) {
            json.add("\"" + part + "\":" + Integer.toUnsignedString(in.getInt()));
        }
        return json.toString();
    }
}
