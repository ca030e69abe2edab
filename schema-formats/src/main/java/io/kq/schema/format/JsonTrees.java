package io.kq.schema.format;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonLocation;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.core.StreamReadFeature;
import com.fasterxml.jackson.core.exc.StreamConstraintsException;
import com.fasterxml.jackson.core.io.JsonStringEncoder;
import com.fasterxml.jackson.core.json.JsonReadFeature;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.ObjectReader;
import com.fasterxml.jackson.databind.cfg.JsonNodeFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.ValueNode;
import io.kq.protocol.schema.SchemaLimits;
import java.math.BigDecimal;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.util.Comparator;
import java.util.Map;
import java.util.function.Function;

/** Reads JSON strictly and within limits, and keeps numbers exact. Any thread. */
public final class JsonTrees {

    /** Arithmetic on a number such as 1e999999999 would not finish. */
    private static final int EXPONENT_MAX = 1_000;

    private static final ObjectMapper MAPPER =
            JsonMapper.builder(
                            JsonFactory.builder()
                                    .streamReadConstraints(
                                            StreamReadConstraints.builder()
                                                    .maxNestingDepth(SchemaLimits.DEPTH_MAX)
                                                    .build())
                                    .disable(JsonFactory.Feature.INTERN_FIELD_NAMES)
                                    .build())
                    .enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
                    .enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
                    .enable(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS)
                    .disable(JsonNodeFeature.STRIP_TRAILING_BIGDECIMAL_ZEROES)
                    .nodeFactory(new BoundedNumbers())
                    .build();

    private static final ObjectReader STRICT = MAPPER.reader();

    private JsonTrees() {}

    /**
     * Parses one JSON value.
     *
     * @param failure creates the exception for a description of the problem
     */
    public static JsonNode read(String text, Function<String, RuntimeException> failure) {
        return read(STRICT, text, failure);
    }

    /** The same for a text that may have Java's comments, as Avro's parser allows. */
    public static JsonNode readCommented(String text, Function<String, RuntimeException> failure) {
        return read(STRICT.with(JsonReadFeature.ALLOW_JAVA_COMMENTS), text, failure);
    }

    private static JsonNode read(
            ObjectReader reader, String text, Function<String, RuntimeException> failure) {
        try {
            JsonNode tree = reader.readTree(text);
            if (tree.isMissingNode()) {
                throw failure.apply("not JSON: it is empty");
            }
            return tree;
        } catch (StreamConstraintsException e) {
            throw failure.apply(
                    e.getOriginalMessage().contains("nesting depth")
                            ? "nested more than " + SchemaLimits.DEPTH_MAX + " levels deep"
                            : "a name, string or number is too long");
        } catch (JsonProcessingException e) {
            JsonLocation at = e.getLocation();
            String where =
                    at == null ? "" : " at line " + at.getLineNr() + ", column " + at.getColumnNr();
            throw failure.apply(
                    "not JSON"
                            + where
                            + ": "
                            + e.getOriginalMessage().replaceAll(" \\(start marker at .*", ""));
        } catch (NumberFormatException e) {
            throw failure.apply("a number has an exponent beyond " + EXPONENT_MAX);
        }
    }

    /** A copy in which the members of each object are in the given order. */
    public static JsonNode sorted(JsonNode node, Comparator<String> order) {
        if (node.isArray()) {
            ArrayNode array = MAPPER.createArrayNode();
            node.forEach(element -> array.add(sorted(element, order)));
            return array;
        }
        if (!node.isObject()) {
            return node;
        }
        ObjectNode object = MAPPER.createObjectNode();
        node.properties().stream()
                .sorted(Map.Entry.comparingByKey(order))
                .forEach(member -> object.set(member.getKey(), sorted(member.getValue(), order)));
        return object;
    }

    /** The text as a JSON string. */
    public static String quote(String text) {
        StringBuilder quoted = new StringBuilder("\"");
        JsonStringEncoder.getInstance().quoteAsString(text, quoted);
        return quoted.append('"').toString();
    }

    /** Decodes the remaining bytes, or throws a {@link PayloadProblem}. */
    public static String utf8(ByteBuffer bytes) {
        try {
            return UTF_8.newDecoder().decode(bytes.duplicate()).toString();
        } catch (CharacterCodingException e) {
            throw new PayloadProblem("not valid UTF-8");
        }
    }

    private static final class BoundedNumbers extends JsonNodeFactory {
        private static final long serialVersionUID = 1L;

        @Override
        public ValueNode numberNode(BigDecimal value) {
            if (Math.abs((long) value.scale()) > EXPONENT_MAX) {
                throw new NumberFormatException();
            }
            return super.numberNode(value);
        }
    }
}
