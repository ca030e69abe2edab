package io.kq.broker.console.rpc;

import io.kq.broker.rpc.http.RequestTarget;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;

/**
 * What is asked of the API.
 *
 * @param method GET or POST
 * @param path behind {@code /api/v1/}, in decoded parts
 * @param query decoded, the last one of each name
 * @param body JSON; empty with GET
 */
public record ApiCall(
        String method, List<String> path, Map<String, String> query, Asker asker, String body) {

    public static final String PREFIX = "/api/v1/";

    /** What one page of a list has at most. */
    static final int PAGE_SIZE_MAX = 1000;

    private static final int PAGE_SIZE = 200;

    private static final int WATCHED_MAX = 12;

    public ApiCall {
        path = List.copyOf(path);
        query = Map.copyOf(query);
    }

    /**
     * Reads a request's target.
     *
     * @param rawTarget begins with {@link #PREFIX}
     * @throws RejectedException INVALID_ARGUMENT
     */
    public static ApiCall of(String method, String rawTarget, Asker asker, String body) {
        RequestTarget target = decoded(rawTarget.substring(PREFIX.length()));
        Map<String, String> query = new HashMap<>();
        target.query().forEach((name, values) -> query.put(name, values.get(values.size() - 1)));
        List<String> path = new ArrayList<>(target.path());
        // Browsers remove "." and ".." from a path even when encoded, but both are valid group ids.
        if (path.size() > 1 && path.get(1).equals("-")) {
            path.set(1, query.getOrDefault("name", "-"));
        }
        return new ApiCall(method, path, query, asker, body);
    }

    /**
     * Reads what is to be watched: each parameter {@code call} is a path behind {@link #PREFIX}
     * with its own query.
     *
     * @throws RejectedException INVALID_ARGUMENT; there are too many, or none
     */
    public static List<ApiCall> watched(String rawTarget, Asker asker) {
        List<ApiCall> calls =
                decoded(rawTarget).query().getOrDefault("call", List.of()).stream()
                        .map(target -> of("GET", PREFIX + target, asker, ""))
                        .toList();
        if (calls.isEmpty() || calls.size() > WATCHED_MAX) {
            throw invalid(
                    "specify what to watch, such as call=health, up to " + WATCHED_MAX + " times");
        }
        return calls;
    }

    private static RequestTarget decoded(String text) {
        try {
            return RequestTarget.parse(text);
        } catch (IllegalArgumentException e) {
            throw invalid("'" + text + "' is not percent-encoded text");
        }
    }

    static RejectedException invalid(String message) {
        return new RejectedException(ErrorCode.INVALID_ARGUMENT, message);
    }

    /** The same, asked on from where an answer ended. */
    public ApiCall with(Map<String, String> more) {
        Map<String, String> changed = new HashMap<>(query);
        changed.putAll(more);
        return new ApiCall(method, path, changed, asker, body);
    }

    /** The same about what its path has behind the first so many parts. */
    ApiCall from(int part) {
        return new ApiCall(method, path.subList(part, path.size()), query, asker, body);
    }

    String parameter(String name, String otherwise) {
        return query.getOrDefault(name, otherwise);
    }

    /**
     * A whole number that is not negative.
     *
     * @throws RejectedException INVALID_ARGUMENT
     */
    OptionalLong number(String name) {
        String text = query.get(name);
        if (text == null || text.isEmpty()) {
            return OptionalLong.empty();
        }
        return OptionalLong.of(number(name, text));
    }

    int pageSize() {
        return (int) Math.min(PAGE_SIZE_MAX, number("pageSize").orElse(PAGE_SIZE));
    }

    static long number(String name, String text) {
        try {
            long number = Long.parseLong(text);
            if (number >= 0) {
                return number;
            }
        } catch (NumberFormatException e) {
            // Refused below.
        }
        throw invalid(name + "='" + text + "' is not a non-negative integer");
    }
}
