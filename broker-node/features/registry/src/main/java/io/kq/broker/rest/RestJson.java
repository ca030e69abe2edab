package io.kq.broker.rest;

import static io.kq.broker.rest.ResponseText.array;
import static io.kq.broker.rest.ResponseText.concat;
import static io.kq.broker.rest.ResponseText.quoted;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;
import io.kq.protocol.KnownValues;
import io.kq.protocol.schema.NewSchema;
import io.kq.protocol.schema.RegistryError;
import io.kq.protocol.schema.SchemaDefinition;
import io.kq.protocol.schema.SchemaReference;
import io.kq.protocol.schema.SchemaType;
import io.kq.protocol.schema.SchemaVersion;
import io.kq.protocol.schema.SubjectVersion;
import io.kq.schema.format.Reasons;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** The JSON of schemas in requests and responses. Pure. */
final class RestJson {

    private static final Set<String> OF_SCHEMA =
            Set.of(
                    "schema",
                    "schemaType",
                    "id",
                    "version",
                    JsonBody.REFERENCES,
                    JsonBody.METADATA,
                    JsonBody.RULE_SET);

    private RestJson() {}

    /** The schema in a request's body. Unknown members are ignored, as newer clients send some. */
    static NewSchema newSchema(RestRequest request, String subject) {
        JsonBody whole = request.body(OF_SCHEMA);
        JsonObject body = whole.members();
        String type = text(body, "schemaType").orElse("");
        List<SchemaReference> references = new ArrayList<>();
        for (JsonElement element :
                member(body, JsonBody.REFERENCES, JsonElement::isJsonArray, "an array")
                        .map(JsonElement::getAsJsonArray)
                        .orElseGet(JsonArray::new)) {
            if (!(element instanceof JsonObject reference)) {
                throw invalid(JsonBody.REFERENCES, "an array of objects");
            }
            references.add(
                    new SchemaReference(
                            text(reference, "name").orElse(""),
                            text(reference, "subject").orElse(""),
                            number(reference, "version").orElse(SubjectVersion.LATEST)));
        }
        SchemaDefinition definition =
                new SchemaDefinition(
                        type.isEmpty()
                                ? SchemaType.AVRO
                                : constant(SchemaType.class, type, RegistryError.INVALID_SCHEMA),
                        text(body, "schema").orElse(""),
                        references,
                        object(whole, JsonBody.METADATA),
                        object(whole, JsonBody.RULE_SET));
        // Confluent's clients send -1 for an id or a version that they do not state.
        return new NewSchema(
                subject,
                definition,
                request.flag("normalize"),
                Math.max(0, number(body, "id").orElse(0)),
                Math.max(0, number(body, "version").orElse(0)));
    }

    static <E extends Enum<E>> E constant(Class<E> type, String name, RegistryError error) {
        List<E> all = KnownValues.of(type);
        return all.stream()
                .filter(one -> one.name().equalsIgnoreCase(name))
                .findFirst()
                .orElseThrow(() ->
                        error.because(
                                "Invalid value '"
                                        + Reasons.shorten(name, 100)
                                        + "'. Valid values are "
                                        + all
                                        + "."));
    }

    static Optional<String> text(JsonObject object, String name) {
        return member(
                        object,
                        name,
                        value -> value instanceof JsonPrimitive primitive && primitive.isString(),
                        "a string")
                .map(JsonElement::getAsString);
    }

    static Optional<Boolean> flag(JsonObject object, String name) {
        return member(
                        object,
                        name,
                        value -> value instanceof JsonPrimitive primitive && primitive.isBoolean(),
                        "true or false")
                .map(JsonElement::getAsBoolean);
    }

    private static Optional<Integer> number(JsonObject object, String name) {
        return member(
                        object,
                        name,
                        value ->
                                value.isJsonPrimitive()
                                        && value.getAsString().matches("-?\\d{1,10}")
                                        && value.getAsLong() == (int) value.getAsLong(),
                        "a 32-bit integer")
                .map(JsonElement::getAsInt);
    }

    private static String object(JsonBody body, String name) {
        return member(body.members(), name, JsonElement::isJsonObject, "an object")
                .map(present -> body.objects().get(name))
                .orElse("");
    }

    private static Optional<JsonElement> member(
            JsonObject object, String name, Predicate<JsonElement> valid, String expected) {
        Optional<JsonElement> value =
                Optional.ofNullable(object.get(name)).filter(found -> !found.isJsonNull());
        if (value.isPresent() && !valid.test(value.get())) {
            throw invalid(name, expected);
        }
        return value;
    }

    private static HttpError invalid(String name, String expected) {
        return new HttpError(422, "'" + name + "' must be " + expected + ".");
    }

    static ResponseText of(SchemaVersion version, String text) {
        return concat(
                List.of(
                        start(new SubjectVersion(version.subject(), version.version())),
                        ResponseText.of(",\"id\":" + version.id() + ","),
                        members(version.definition(), text),
                        ResponseText.of(version.deleted() ? ",\"deleted\":true}" : "}")));
    }

    static ResponseText of(SchemaDefinition definition, String text) {
        return concat(
                List.of(ResponseText.of("{"), members(definition, text), ResponseText.of("}")));
    }

    static ResponseText of(SchemaDefinition definition, String text, int maxId) {
        return concat(
                List.of(
                        ResponseText.of("{\"maxId\":" + maxId + ","),
                        members(definition, text),
                        ResponseText.of("}")));
    }

    static ResponseText of(SubjectVersion name) {
        return concat(List.of(start(name), ResponseText.of("}")));
    }

    private static ResponseText of(SchemaReference reference) {
        return concat(
                List.of(
                        start(reference.target()),
                        ResponseText.of(",\"name\":"),
                        quoted(reference.name()),
                        ResponseText.of("}")));
    }

    private static ResponseText start(SubjectVersion name) {
        return concat(
                List.of(
                        ResponseText.of("{\"subject\":"),
                        quoted(name.subject()),
                        ResponseText.of(",\"version\":" + name.version())));
    }

    /** As in Confluent's API, Avro's type is left out. */
    private static ResponseText members(SchemaDefinition definition, String text) {
        Map<String, ResponseText> optional = new LinkedHashMap<>();
        if (definition.type() != SchemaType.AVRO) {
            optional.put("schemaType", quoted(definition.type().name()));
        }
        if (!definition.references().isEmpty()) {
            optional.put(
                    JsonBody.REFERENCES, array(definition.references().stream().map(RestJson::of)));
        }
        if (!definition.metadata().isEmpty()) {
            optional.put(JsonBody.METADATA, ResponseText.of(definition.metadata()));
        }
        if (!definition.ruleSet().isEmpty()) {
            optional.put(JsonBody.RULE_SET, ResponseText.of(definition.ruleSet()));
        }
        List<ResponseText> parts = new ArrayList<>();
        optional.forEach((name, value) ->
                parts.addAll(
                        List.of(
                                ResponseText.of("\"" + name + "\":"),
                                value,
                                ResponseText.of(","))));
        parts.addAll(List.of(ResponseText.of("\"schema\":"), quoted(text)));
        return concat(parts);
    }

    static ResponseText strings(Stream<String> values) {
        return array(values.map(ResponseText::quoted));
    }

    static ResponseText numbers(Stream<Integer> values) {
        return array(values.map(number -> ResponseText.of(number.toString())));
    }
}
