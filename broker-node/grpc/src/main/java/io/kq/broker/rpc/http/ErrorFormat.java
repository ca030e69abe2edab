package io.kq.broker.rpc.http;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.Map;

/** Formats the errors that a port sends itself, for requests that never reach its site. */
@FunctionalInterface
public interface ErrorFormat {

    /** One line of text. */
    ErrorFormat PLAIN =
            (status, message) ->
                    new Content(
                            Map.of("Content-Type", "text/plain; charset=utf-8"), message + "\n");

    /** The headers and the body of a response. */
    record Content(Map<String, String> headers, String body) {

        byte[] bytes() {
            return body.getBytes(UTF_8);
        }
    }

    /** Called on the port's thread, so it must not block. */
    Content format(int status, String message);
}
