package io.kq.broker.rest;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import com.google.gson.JsonPrimitive;
import io.kq.protocol.schema.NewSchema;
import io.kq.protocol.schema.RegistryError;
import io.kq.protocol.schema.SchemaDefinition;
import io.kq.protocol.schema.SchemaReference;
import io.kq.protocol.schema.SchemaType;
import io.kq.protocol.schema.SchemaVersion;
import io.kq.protocol.schema.SubjectVersion;
import io.kq.schema.format.Reasons;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** The JSON of schemas in requests and responses. Pure. */
final class RestJson {

    private RestJson() {}

    /** The schema in a request's body. Unknown members are ignored, as newer clients send some. */
    static NewSchema newSchema(RestRequest request, String subject) {
        JsonObject body = request.body();
        String type = text(body, "schemaType").orElse("");
        List<SchemaReference> references = new ArrayList<>();
        for (JsonElement element :
                member(body, "references", JsonElement::isJsonArray, "an array")
                        .map(JsonElement::getAsJsonArray)
                        .orElseGet(JsonArray::new)) {
            if (!(element instanceof JsonObject reference)) {
                throw invalid("references", "an array of objects");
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
                        object(body, "metadata"),
                        object(body, "ruleSet"));
        // Confluent's clients send -1 for an id or a version that they do not state.
        return new NewSchema(
                subject,
                definition,
                request.flag("normalize"),
                Math.max(0, number(body, "id").orElse(0)),
                Math.max(0, number(body, "version").orElse(0)));
    }

    static <E extends Enum<E>> E constant(Class<E> type, String name, RegistryError error) {
        E[] all = type.getEnumConstants();
        return Arrays.stream(all)
                .filter(one -> one.name().equalsIgnoreCase(name))
                .findFirst()
                .orElseThrow(
                        () ->
                                error.because(
                                        "Invalid value '"
                                                + Reasons.shorten(name, 100)
                                                + "'. Valid values are "
                                                + Arrays.toString(all)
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

    private static String object(JsonObject object, String name) {
        return member(object, name, JsonElement::isJsonObject, "an object")
                .map(JsonElement::toString)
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

    static JsonObject of(SchemaVersion version, String text) {
        JsonObject json = new JsonObject();
        json.addProperty("subject", version.subject());
        json.addProperty("version", version.version());
        json.addProperty("id", version.id());
        of(version.definition(), text).asMap().forEach(json::add);
        if (version.deleted()) {
            json.addProperty("deleted", true);
        }
        return json;
    }

    /** As in Confluent's API, Avro's type is left out. */
    static JsonObject of(SchemaDefinition definition, String text) {
        JsonObject json = new JsonObject();
        if (definition.type() != SchemaType.AVRO) {
            json.addProperty("schemaType", definition.type().name());
        }
        if (!definition.references().isEmpty()) {
            json.add(
                    "references",
                    array(
                            definition.references().stream()
                                    .map(
                                            reference -> {
                                                JsonObject one = of(reference.target());
                                                one.addProperty("name", reference.name());
                                                return one;
                                            })));
        }
        if (!definition.metadata().isEmpty()) {
            json.add("metadata", JsonParser.parseString(definition.metadata()));
        }
        if (!definition.ruleSet().isEmpty()) {
            json.add("ruleSet", JsonParser.parseString(definition.ruleSet()));
        }
        json.addProperty("schema", text);
        return json;
    }

    static JsonObject of(SubjectVersion name) {
        JsonObject json = new JsonObject();
        json.addProperty("subject", name.subject());
        json.addProperty("version", name.version());
        return json;
    }

    static JsonArray array(Stream<? extends JsonElement> elements) {
        JsonArray array = new JsonArray();
        elements.forEach(array::add);
        return array;
    }

    static String strings(Stream<String> values) {
        return array(values.map(JsonPrimitive::new)).toString();
    }

    static String numbers(Stream<Integer> values) {
        return array(values.map(JsonPrimitive::new)).toString();
    }
}
