package io.kq.broker.rest;

import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.stream.IntStream;

/**
 * One endpoint.
 *
 * @param pattern such as {@code /subjects/{subject}/versions}; it also names the endpoint in the
 *     audit log
 * @param handler completes with the body of a 200 response
 */
record RestRoute(
        String method,
        String pattern,
        Function<RestRequest, CompletableFuture<ResponseText>> handler) {

    static final String REGISTER = "/subjects/{subject}/versions";

    /** Whether it changes the registry. Lookups and compatibility checks are POSTs that do not. */
    boolean changes() {
        return method.equals("POST") ? pattern.equals(REGISTER) : !method.equals("GET");
    }

    /** Whether a second attempt does no harm if the first one took effect. */
    boolean isRepeatable() {
        return !method.equals("DELETE");
    }

    boolean matches(List<String> path) {
        List<String> parts =
                Arrays.stream(pattern.split("/", -1)).filter(part -> !part.isEmpty()).toList();
        return parts.size() == path.size()
                && IntStream.range(0, parts.size())
                        .allMatch(i ->
                                parts.get(i).startsWith("{") || parts.get(i).equals(path.get(i)));
    }
}
