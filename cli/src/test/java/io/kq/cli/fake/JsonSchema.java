package io.kq.cli.fake;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * What a command promises to print with {@code -o json}: a file of {@code schema}. Knows the words
 * that those files use and refuses others, so that no promise is left unchecked.
 */
public final class JsonSchema {

    private final JsonObject root;

    private JsonSchema(JsonObject root) {
        this.root = root;
    }

    /** The schema in {@code schema/NAME.json}. */
    public static JsonSchema named(String name) {
        try (InputStream file = JsonSchema.class.getResourceAsStream("/schema/" + name + ".json")) {
            if (file == null) {
                throw new IllegalArgumentException("no schema " + name);
            }
            String text = new String(file.readAllBytes(), UTF_8);
            return new JsonSchema(JsonParser.parseString(text).getAsJsonObject());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** What is wrong with a document; empty if nothing is. */
    public List<String> violations(String document) {
        List<String> found = new ArrayList<>();
        check(root, JsonParser.parseString(document), "$", found);
        return found;
    }

    private void check(JsonObject schema, JsonElement value, String path, List<String> found) {
        for (Map.Entry<String, JsonElement> rule : schema.entrySet()) {
            JsonElement wanted = rule.getValue();
            boolean holds =
                    switch (rule.getKey()) {
                        case "$schema", "$defs", "title", "description", "format" -> true;
                        case "additionalProperties" ->
                                value.getAsJsonObject().keySet().stream()
                                        .allMatch(schema.getAsJsonObject("properties")::has);
                        case "enum" -> wanted.getAsJsonArray().contains(value);
                        case "required" ->
                                wanted.getAsJsonArray().asList().stream()
                                        .allMatch(
                                                n -> value.getAsJsonObject().has(n.getAsString()));
                        case "type" -> isOneOf(wanted, value);
                        case "properties" -> {
                            checkEach(wanted.getAsJsonObject(), value, path, found);
                            yield true;
                        }
                        case "items" -> {
                            for (JsonElement item : value.getAsJsonArray()) {
                                check(wanted.getAsJsonObject(), item, path + "[]", found);
                            }
                            yield true;
                        }
                        case "$ref" -> {
                            check(definition(wanted.getAsString()), value, path, found);
                            yield true;
                        }
                        default -> throw new IllegalStateException("unknown: " + rule.getKey());
                    };
            if (!holds) {
                found.add(path + ": " + value + " is against " + rule);
            }
        }
    }

    private void checkEach(JsonObject rules, JsonElement value, String path, List<String> found) {
        value.getAsJsonObject()
                .entrySet()
                .forEach(member -> {
                    JsonObject rule = rules.getAsJsonObject(member.getKey());
                    if (rule != null) {
                        String name = path + "." + member.getKey();
                        check(rule, member.getValue(), name, found);
                    }
                });
    }

    private JsonObject definition(String reference) {
        String name = reference.substring("#/$defs/".length());
        return root.getAsJsonObject("$defs").getAsJsonObject(name);
    }

    private static boolean isOneOf(JsonElement types, JsonElement value) {
        JsonArray all = new JsonArray();
        if (types.isJsonArray()) {
            all.addAll(types.getAsJsonArray());
        } else {
            all.add(types);
        }
        return all.asList().stream().anyMatch(type -> is(type.getAsString(), value));
    }

    private static boolean is(String type, JsonElement value) {
        return switch (type) {
            case "null" -> value.isJsonNull();
            case "object" -> value.isJsonObject();
            case "array" -> value.isJsonArray();
            case "boolean" -> value.isJsonPrimitive() && value.getAsJsonPrimitive().isBoolean();
            case "string" -> value.isJsonPrimitive() && value.getAsJsonPrimitive().isString();
            case "number" -> value.isJsonPrimitive() && value.getAsJsonPrimitive().isNumber();
            case "integer" -> is("number", value) && !value.getAsString().contains(".");
            default -> throw new IllegalStateException("unknown type: " + type);
        };
    }
}
