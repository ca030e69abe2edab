package io.kq.broker.rest;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.gson.JsonObject;
import com.google.gson.JsonParseException;
import com.google.gson.JsonParser;
import com.google.gson.Strictness;
import com.google.gson.stream.JsonReader;
import com.google.gson.stream.JsonToken;
import io.kq.broker.request.RequestContext;
import io.kq.broker.schema.core.Snapshot;
import io.kq.protocol.schema.SubjectConfig;
import io.kq.protocol.schema.SubjectVersion;
import io.kq.runtime.text.TextFile;
import java.io.IOException;
import java.io.StringReader;
import java.net.URLDecoder;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.stream.Stream;

/** An authenticated request, with its path and query decoded. */
final class RestRequest {

    /** Clients may qualify a subject with the name of the default context. */
    private static final String DEFAULT_CONTEXT = ":.:";

    /** As a prefix: the subjects of all contexts. */
    private static final String ANY_CONTEXT = ":*:";

    private final RequestContext context;
    private final List<String> path;
    private final Map<String, List<String>> query = new HashMap<>();
    private final byte[] body;

    RestRequest(RequestContext context, List<String> path, String rawQuery, byte[] body) {
        this.context = context;
        this.path = path;
        this.body = body;
        for (String pair : rawQuery.split("&", -1)) {
            String[] parts = pair.split("=", 2);
            query.computeIfAbsent(decode(parts[0]), first -> new ArrayList<>())
                    .add(parts.length == 2 ? decode(parts[1]) : "");
        }
    }

    /** The decoded parts of a path. Empty parts are dropped. */
    static List<String> split(String rawPath) {
        return Arrays.stream(rawPath.split("/", -1))
                .filter(part -> !part.isEmpty())
                .map(part -> decode(part.replace("+", "%2B")))
                .toList();
    }

    private static String decode(String text) {
        try {
            return URLDecoder.decode(text, UTF_8);
        } catch (IllegalArgumentException e) {
            throw new HttpError(400, "The URL is not percent-encoded correctly.");
        }
    }

    RequestContext context() {
        return context;
    }

    /** The subject at a position of the path; the global settings if the path ends before it. */
    String subject(int position) {
        return position < path.size()
                ? withoutPrefix(path.get(position), DEFAULT_CONTEXT)
                : SubjectConfig.GLOBAL;
    }

    String subjectPrefix() {
        return withoutPrefix(withoutPrefix(text("subjectPrefix"), ANY_CONTEXT), DEFAULT_CONTEXT);
    }

    private static String withoutPrefix(String text, String prefix) {
        return text.startsWith(prefix) ? text.substring(prefix.length()) : text;
    }

    /** The version in {@code SUBJECT/versions/VERSION}, which starts at a position of the path. */
    SubjectVersion version(int position) {
        String text = path.get(position + 2);
        int number =
                text.equalsIgnoreCase("latest") ? SubjectVersion.LATEST : number(text).orElse(0);
        if (number < 1 && number != SubjectVersion.LATEST) {
            throw Snapshot.invalidVersion(text);
        }
        return new SubjectVersion(subject(position), number);
    }

    /** The id in {@code /schemas/ids/ID}. */
    int id() {
        return number(path.get(2)).orElseThrow(HttpError::notFound);
    }

    List<String> all(String name) {
        return query.getOrDefault(name, List.of());
    }

    String text(String name) {
        return all(name).isEmpty() ? "" : all(name).get(0);
    }

    boolean flag(String name) {
        return Boolean.parseBoolean(text(name));
    }

    /**
     * The part that {@code offset} and {@code limit} select. A negative limit means the maximum.
     */
    <T> Stream<T> page(Stream<T> all, long limitMax) {
        int limit = parameter("limit", -1);
        return all.skip(Math.max(0, parameter("offset", 0)))
                .limit(limit < 0 ? limitMax : Math.min(limit, limitMax));
    }

    private int parameter(String name, int otherwise) {
        return text(name).isEmpty()
                ? otherwise
                : number(text(name))
                        .orElseThrow(
                                () ->
                                        new HttpError(
                                                400,
                                                "The parameter "
                                                        + name
                                                        + " must be a whole number."));
    }

    private static OptionalInt number(String text) {
        try {
            return OptionalInt.of(Integer.parseInt(text));
        } catch (NumberFormatException e) {
            return OptionalInt.empty();
        }
    }

    /** The body, which must be one JSON object. */
    JsonObject body() {
        try (JsonReader reader =
                new JsonReader(new StringReader(TextFile.of("the body", body).text()))) {
            reader.setStrictness(Strictness.STRICT);
            if (JsonParser.parseReader(reader) instanceof JsonObject object
                    && reader.peek() == JsonToken.END_DOCUMENT) {
                return object;
            }
            throw new HttpError(422, "The request body must be a JSON object.");
        } catch (IOException | JsonParseException e) {
            throw new HttpError(400, "The request body is not valid JSON in UTF-8.");
        }
    }
}
