package io.kq.schema.json;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import io.kq.schema.format.JsonTrees;
import io.kq.schema.format.Reasons;
import java.nio.ByteBuffer;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;

/** Compiles {@code type}, {@code enum} and {@code const}. */
final class ValueKeywords {

    private static final int QUOTED_LENGTH_MAX = 200;

    private ValueKeywords() {}

    static void addTo(List<Keyword> keywords, Definition schema) {
        JsonNode type = schema.node().path("type");
        if (type.isTextual() || type.isArray()) {
            keywords.add(type(type, schema.isAtLeast(Dialect.DRAFT_6)));
        }
        JsonNode listed = schema.node().path("enum");
        if (listed.isArray()) {
            keywords.add(oneOf(JsonTrees.ascii(listed), schema));
        }
        if (schema.node().has("const") && schema.isAtLeast(Dialect.DRAFT_6)) {
            keywords.add(oneOf("[" + JsonTrees.ascii(schema.node().get("const")) + "]", schema));
        }
    }

    /** {@code byValue}: whether 1.0 is an integer, which it is not in draft 4. */
    private static Keyword type(JsonNode declared, boolean byValue) {
        List<String> names =
                declared.isArray()
                        ? declared.valueStream().map(JsonNode::asText).toList()
                        : List.of(declared.textValue());
        Set<JsonType> types = EnumSet.allOf(JsonType.class);
        types.removeIf(type -> !names.contains(name(type)) && !names.contains("any"));
        boolean integers = names.contains("integer");
        return (run, value, evaluated) -> {
            JsonText text = run.text();
            JsonType found = text.type(value);
            if (types.contains(found)
                    || (integers && found == JsonType.NUMBER && isInteger(text, value, byValue))) {
                return null;
            }
            return Violation.of(() ->
                    "expected "
                            + (declared.isArray() ? declared : declared.textValue())
                            + ", found "
                            + name(found));
        };
    }

    private static boolean isInteger(JsonText text, int value, boolean byValue) {
        return text.isPlainInteger(value)
                || (byValue && text.number(value).stripTrailingZeros().scale() <= 0);
    }

    private static String name(JsonType type) {
        return type.name().toLowerCase(Locale.ROOT);
    }

    private static Keyword oneOf(String array, Definition schema) {
        schema.budget().allocate(2L * array.length());
        ByteBuffer bytes = ByteBuffer.wrap(array.getBytes(UTF_8));
        JsonValues values = new JsonValues(new JsonText(bytes, schema.budget()), 0);
        String quoted = Reasons.shorten(array, QUOTED_LENGTH_MAX);
        return (run, value, evaluated) ->
                values.contains(new JsonText(bytes, run.budget()), run.text(), value)
                        ? null
                        : Violation.of(() -> "expected one of " + quoted);
    }
}
