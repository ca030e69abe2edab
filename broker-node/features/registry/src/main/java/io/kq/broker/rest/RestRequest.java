package io.kq.broker.rest;

import io.kq.broker.request.RequestContext;
import io.kq.broker.rpc.http.HttpCall;
import io.kq.broker.rpc.http.RequestTarget;
import io.kq.broker.schema.core.Snapshot;
import io.kq.protocol.memory.HeapBudget;
import io.kq.protocol.memory.HeapBudget.Reservation;
import io.kq.protocol.schema.SubjectConfig;
import io.kq.protocol.schema.SubjectVersion;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Set;
import java.util.stream.Stream;

/** An authenticated request, with its path and query decoded. */
final class RestRequest {

    /** Clients may qualify a subject with the name of the default context. */
    private static final String DEFAULT_CONTEXT = ":.:";

    /** As a prefix: the subjects of all contexts. */
    private static final String ANY_CONTEXT = ":*:";

    /** How long a body waits for memory that other requests use. */
    private static final Duration MEMORY_TIMEOUT = Duration.ofSeconds(5);

    private final RequestContext context;
    private final HttpCall call;
    private final List<String> path;
    private final Map<String, List<String>> query;
    private final HeapBudget parsing;

    RestRequest(RequestContext context, HttpCall call, RequestTarget target, HeapBudget parsing) {
        this.context = context;
        this.call = call;
        this.path = target.path();
        this.query = target.query();
        this.parsing = parsing;
    }

    /** The call's target. Empty parts of the path are dropped. */
    static RequestTarget target(HttpCall call) {
        try {
            RequestTarget target = RequestTarget.parse(call.target());
            return new RequestTarget(
                    target.path().stream().filter(part -> !part.isEmpty()).toList(),
                    target.query());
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
                        .orElseThrow(() ->
                                new HttpError(
                                        400, "The parameter " + name + " must be a whole number."));
    }

    private static OptionalInt number(String text) {
        try {
            return OptionalInt.of(Integer.parseInt(text));
        } catch (NumberFormatException e) {
            return OptionalInt.empty();
        }
    }

    /** These members of the body, which must be one JSON object. Authorize the caller first. */
    JsonBody body(Set<String> names) {
        try (Reservation memory = parsing.open("Parsing the request body", MEMORY_TIMEOUT)) {
            memory.add((long) JsonBody.HEAP_BYTES_PER_BYTE * call.body().length);
            return JsonBody.read(call.body(), names);
        }
    }

    /** Charges text that was computed for this response, until the client has read it. */
    String retain(String text) {
        call.reserve((long) Character.BYTES * text.length());
        return text;
    }
}
