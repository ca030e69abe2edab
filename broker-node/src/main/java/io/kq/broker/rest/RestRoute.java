package io.kq.broker.rest;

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
        String method, String pattern, Function<RestRequest, CompletableFuture<String>> handler) {

    static final String REGISTER = "/subjects/{subject}/versions";

    /** Whether it changes the registry. Lookups and compatibility checks are POSTs that do not. */
    boolean changes() {
        return method.equals("POST") ? pattern.equals(REGISTER) : !method.equals("GET");
    }

    boolean matches(List<String> path) {
        List<String> parts = RestRequest.split(pattern);
        return parts.size() == path.size()
                && IntStream.range(0, parts.size())
                        .allMatch(
                                i ->
                                        parts.get(i).startsWith("{")
                                                || parts.get(i).equals(path.get(i)));
    }
}
