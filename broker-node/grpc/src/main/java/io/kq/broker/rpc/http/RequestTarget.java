package io.kq.broker.rpc.http;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.netty.handler.codec.http.QueryStringDecoder;
import java.util.Arrays;
import java.util.List;
import java.util.Map;

/**
 * The decoded path and query of a request.
 *
 * @param path the parts between the slashes, including empty ones
 * @param query the values of each parameter, in order
 */
public record RequestTarget(List<String> path, Map<String, List<String>> query) {

    /**
     * Decodes a target. A semicolon separates nothing, and in the path a plus is no space.
     *
     * @throws IllegalArgumentException it is not percent-encoded correctly
     */
    public static RequestTarget parse(String target) {
        // No parameter is dropped: the length of the request line limits their number.
        QueryStringDecoder decoder =
                new QueryStringDecoder(target, UTF_8, true, Integer.MAX_VALUE, true);
        return new RequestTarget(
                Arrays.stream(decoder.rawPath().split("/", -1))
                        .map(part -> new QueryStringDecoder(part).path())
                        .toList(),
                decoder.parameters());
    }
}
