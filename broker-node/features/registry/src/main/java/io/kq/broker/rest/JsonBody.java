package io.kq.broker.rest;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParseException;
import com.google.gson.JsonParser;
import com.google.gson.JsonPrimitive;
import com.google.gson.Strictness;
import com.google.gson.stream.JsonReader;
import com.google.gson.stream.JsonToken;
import com.google.gson.stream.JsonWriter;
import io.kq.protocol.schema.RegistryError;
import io.kq.protocol.schema.SchemaLimits;
import io.kq.runtime.text.Encoding;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.StringReader;
import java.io.StringWriter;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * The members of a request body that an endpoint uses. The body is read as a stream, so the memory
 * that it takes depends on its length and not on its structure. Pure.
 *
 * @param members with an empty placeholder for an array or object where none is expected
 * @param objects the JSON text of the members that the registry stores without reading them
 */
record JsonBody(JsonObject members, Map<String, String> objects) {

    /** A string is gathered in a growing buffer, at two bytes a character, and then copied. */
    static final int HEAP_BYTES_PER_BYTE = 8;

    static final String REFERENCES = "references";
    static final String METADATA = "metadata";
    static final String RULE_SET = "ruleSet";

    private static final Set<String> OF_REFERENCE = Set.of("name", "subject", "version");

    /** Reads one JSON object, and skips the members that are not named. */
    static JsonBody read(byte[] content, Set<String> names) {
        Encoding encoding = Encoding.detect(content, content.length);
        int start = encoding.markBytes();
        try (JsonReader in =
                new JsonReader(
                        new InputStreamReader(
                                new ByteArrayInputStream(content, start, content.length - start),
                                encoding.charset().newDecoder()))) {
            in.setStrictness(Strictness.STRICT);
            if (content.length > 0 && in.peek() == JsonToken.BEGIN_OBJECT) {
                JsonBody body = readObject(in, names);
                if (in.peek() == JsonToken.END_DOCUMENT) {
                    return body;
                }
            } else if (content.length > 0) {
                in.skipValue();
            }
            throw new HttpError(422, "The request body must be a JSON object.");
        } catch (IOException | JsonParseException e) {
            throw new HttpError(400, "The request body is not valid JSON in UTF-8.");
        }
    }

    private static JsonBody readObject(JsonReader in, Set<String> names) throws IOException {
        JsonObject members = new JsonObject();
        Map<String, String> objects = new HashMap<>();
        in.beginObject();
        while (in.hasNext()) {
            String name = in.nextName();
            JsonToken value = in.peek();
            objects.remove(name);
            if (!names.contains(name)) {
                in.skipValue();
            } else if (name.equals(REFERENCES) && value == JsonToken.BEGIN_ARRAY) {
                members.add(name, references(in));
            } else if ((name.equals(METADATA) || name.equals(RULE_SET))
                    && value == JsonToken.BEGIN_OBJECT) {
                members.add(name, new JsonObject());
                objects.put(name, text(in, name));
            } else {
                members.add(name, primitive(in));
            }
        }
        in.endObject();
        return new JsonBody(members, objects);
    }

    private static JsonArray references(JsonReader in) throws IOException {
        JsonArray references = new JsonArray();
        in.beginArray();
        while (in.hasNext()) {
            if (references.size() == SchemaLimits.REFERENCES_MAX) {
                throw RegistryError.SCHEMA_TOO_LARGE.because(
                        "The schema has more references than the maximum of "
                                + SchemaLimits.REFERENCES_MAX
                                + ".");
            }
            references.add(
                    in.peek() == JsonToken.BEGIN_OBJECT
                            ? readObject(in, OF_REFERENCE).members()
                            : primitive(in));
        }
        in.endArray();
        return references;
    }

    private static JsonElement primitive(JsonReader in) throws IOException {
        JsonToken value = in.peek();
        if (value != JsonToken.BEGIN_ARRAY && value != JsonToken.BEGIN_OBJECT) {
            return JsonParser.parseReader(in);
        }
        in.skipValue();
        return value == JsonToken.BEGIN_ARRAY ? new JsonArray() : new JsonObject();
    }

    /** Copies an object token by token. */
    private static String text(JsonReader in, String name) throws IOException {
        StringWriter text = new StringWriter();
        JsonWriter out = new JsonWriter(text);
        int depth = 0;
        do {
            depth += copyToken(in, out);
            if (text.getBuffer().length() > SchemaLimits.LENGTH_MAX) {
                throw RegistryError.SCHEMA_TOO_LARGE.because(
                        "'"
                                + name
                                + "' is longer than the maximum of "
                                + SchemaLimits.LENGTH_MAX
                                + " characters for the whole schema.");
            }
        } while (depth > 0);
        return text.toString();
    }

    /** Returns the change of depth. */
    private static int copyToken(JsonReader in, JsonWriter out) throws IOException {
        JsonToken token = in.peek();
        switch (token) {
            case BEGIN_OBJECT -> {
                in.beginObject();
                out.beginObject();
            }
            case END_OBJECT -> {
                in.endObject();
                out.endObject();
            }
            case BEGIN_ARRAY -> {
                in.beginArray();
                out.beginArray();
            }
            case END_ARRAY -> {
                in.endArray();
                out.endArray();
            }
            case NAME -> out.name(in.nextName());
            case STRING -> out.value(in.nextString());
            case NUMBER -> out.jsonValue(in.nextString());
            case BOOLEAN -> out.value(in.nextBoolean());
            case NULL, END_DOCUMENT -> {
                in.nextNull();
                out.nullValue();
            }
        }
        return switch (token) {
            case BEGIN_OBJECT, BEGIN_ARRAY -> 1;
            case END_OBJECT, END_ARRAY -> -1;
            case NAME, STRING, NUMBER, BOOLEAN, NULL, END_DOCUMENT -> 0;
        };
    }

    /** Whether stored metadata has all these values among its {@code properties}. */
    static boolean hasProperties(String metadata, List<String> keys, List<String> values) {
        if (metadata.isEmpty()) {
            return false;
        }
        try (JsonReader in = new JsonReader(new StringReader(metadata))) {
            in.beginObject();
            while (in.hasNext()) {
                if (in.nextName().equals("properties") && in.peek() == JsonToken.BEGIN_OBJECT) {
                    JsonObject found = readObject(in, Set.copyOf(keys)).members();
                    return IntStream.range(0, keys.size())
                            .allMatch(i ->
                                    new JsonPrimitive(values.get(i))
                                            .equals(found.get(keys.get(i))));
                }
                in.skipValue();
            }
            return false;
        } catch (IOException e) {
            throw new IllegalStateException("stored metadata is a JSON object", e);
        }
    }
}
