package io.kq.schema.json;

import com.fasterxml.jackson.databind.JsonNode;
import io.kq.schema.format.Reasons;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Finds a keyword that restricts values, but has a form that no validator can use. The meta-schemas
 * demand much more, which other registries do not enforce and many schemas in use violate.
 */
final class KeywordForms {

    private static final Set<String> TYPES =
            Set.of("null", "boolean", "integer", "number", "string", "array", "object");

    /** The keywords apply only if the schema allows one of the types. Empty: always. */
    private record Form(
            List<String> keywords, Set<String> types, String expected, Predicate<JsonNode> test) {}

    private static final Set<String> NUMBERS = Set.of("number", "integer");
    private static final Set<String> OBJECTS = Set.of("object");
    private static final Set<String> ARRAYS = Set.of("array");
    private static final Set<String> STRINGS = Set.of("string");

    private static final List<Form> FORMS =
            List.of(
                    new Form(
                            List.of("type"),
                            Set.of(),
                            "null, boolean, integer, number, string, array or object, or a list of"
                                    + " them",
                            value -> names(value).allMatch(name -> TYPES.contains(name.asText()))),
                    new Form(List.of("enum"), Set.of(), "an array", JsonNode::isArray),
                    new Form(
                            List.of("allOf", "anyOf", "oneOf"),
                            Set.of(),
                            "an array of schemas",
                            value -> value.isArray() && hasSchemas(value)),
                    new Form(List.of("not"), Set.of(), "a schema", KeywordForms::isSchema),
                    new Form(
                            List.of("minimum", "maximum", "multipleOf"),
                            NUMBERS,
                            "a number",
                            JsonNode::isNumber),
                    new Form(
                            List.of("minLength", "maxLength"),
                            STRINGS,
                            "a number",
                            JsonNode::isNumber),
                    new Form(List.of("pattern"), STRINGS, "a string", JsonNode::isTextual),
                    new Form(
                            List.of("minItems", "maxItems"),
                            ARRAYS,
                            "a number",
                            JsonNode::isNumber),
                    new Form(
                            List.of("items"),
                            ARRAYS,
                            "a schema, or an array of schemas",
                            value -> isSchema(value) || (value.isArray() && hasSchemas(value))),
                    new Form(
                            List.of("minProperties", "maxProperties"),
                            OBJECTS,
                            "a number",
                            JsonNode::isNumber),
                    new Form(
                            List.of("required"),
                            OBJECTS,
                            "an array of names",
                            value ->
                                    value.isArray()
                                            && value.valueStream().allMatch(JsonNode::isTextual)),
                    new Form(
                            List.of("properties", "patternProperties"),
                            OBJECTS,
                            "an object with a schema for each name",
                            value -> value.isObject() && hasSchemas(value)),
                    new Form(
                            List.of("additionalProperties"),
                            OBJECTS,
                            "a schema",
                            KeywordForms::isSchema));

    private KeywordForms() {}

    /**
     * The problem with one of the subschema's own keywords, and its place if that is in the root.
     */
    static Optional<String> problem(JsonNode schema, JsonNode root) {
        for (Map.Entry<String, JsonNode> member : schema.properties()) {
            for (Form form : FORMS) {
                if (form.keywords().contains(member.getKey())
                        && applies(form, schema.path("type"))
                        && !form.test().test(member.getValue())) {
                    return Optional.of(
                            "field '"
                                    + path(root, schema).orElse("")
                                    + member.getKey()
                                    + "': expected "
                                    + form.expected()
                                    + ", found "
                                    + Reasons.shorten(member.getValue().toString(), 200));
                }
            }
        }
        return Optional.empty();
    }

    /** The names that lead to the node, each followed by a dot. */
    @SuppressWarnings("ReferenceEquality") // an equal node elsewhere is another place
    private static Optional<String> path(JsonNode from, JsonNode node) {
        if (from == node) {
            return Optional.of("");
        }
        Stream<Map.Entry<String, JsonNode>> children =
                from.isArray()
                        ? IntStream.range(0, from.size())
                                .mapToObj(i -> Map.entry("" + i, from.get(i)))
                        : from.propertyStream();
        return children.flatMap(child ->
                        path(child.getValue(), node)
                                .map(rest -> child.getKey() + "." + rest)
                                .stream())
                .findFirst();
    }

    private static boolean applies(Form form, JsonNode type) {
        return form.types().isEmpty()
                || type.isMissingNode()
                || names(type).anyMatch(name -> form.types().contains(name.asText()));
    }

    private static Stream<JsonNode> names(JsonNode type) {
        return type.isArray() ? type.valueStream() : Stream.of(type);
    }

    private static boolean hasSchemas(JsonNode container) {
        return container.valueStream().allMatch(KeywordForms::isSchema);
    }

    private static boolean isSchema(JsonNode value) {
        return value.isObject() || value.isBoolean();
    }
}
