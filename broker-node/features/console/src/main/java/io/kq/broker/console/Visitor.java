package io.kq.broker.console;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.kq.broker.console.rpc.ApiAnswer;
import io.kq.broker.console.rpc.ApiCall;
import io.kq.broker.console.rpc.Asker;
import io.kq.broker.console.rpc.JsonApi;
import io.kq.broker.rpc.http.HttpCall;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;

/** One request and the way back to whoever sent it. One thread, blocking. */
record Visitor(HttpCall call) {

    private static final String JSON = "application/json; charset=utf-8";

    /** Answers that are nobody else's, and not tomorrow's. */
    private static final Map<String, String> NOT_KEPT = Map.of("Cache-Control", "no-store");

    /** All that a page may do is in its own files; nobody else may show it within a frame. */
    private static final Map<String, String> PROTECTION =
            Map.of(
                    "Content-Security-Policy",
                    "default-src 'self'; base-uri 'none'; form-action 'self'; frame-ancestors"
                            + " 'none'; object-src 'none'",
                    "Cross-Origin-Resource-Policy",
                    "same-origin",
                    "Referrer-Policy",
                    "no-referrer",
                    "X-Content-Type-Options",
                    "nosniff");

    /**
     * What is asked of the API.
     *
     * @throws RejectedException it cannot be read
     */
    ApiCall asked(Asker asker) {
        return ApiCall.of(call.method(), call.target(), asker, new String(call.body(), UTF_8));
    }

    boolean reads() {
        return call.method().equals("GET") || call.method().equals("HEAD");
    }

    void refuse(int status, ErrorCode code, String why) throws IOException {
        send(JsonApi.refused(status, new RejectedException(code, why)));
    }

    /** The same from a thread that must not wait. */
    void turnAway(int status, ErrorCode code, String why) {
        ApiAnswer refusal = JsonApi.refused(status, new RejectedException(code, why));
        call.answer(status, headers(JSON, NOT_KEPT), refusal.json().getBytes(UTF_8));
    }

    void send(ApiAnswer answer) throws IOException {
        send(answer.status(), JSON, NOT_KEPT, answer.json().getBytes(UTF_8));
    }

    void send(int status, String type, Map<String, String> more, byte[] body) throws IOException {
        call.deliver(status, headers(type, more), body);
    }

    /** Begins an answer that goes on. */
    void stream() {
        Map<String, String> headers = headers("text/event-stream; charset=utf-8", NOT_KEPT);
        // By default nginx holds the events back until its buffer is full.
        headers.put("X-Accel-Buffering", "no");
        call.stream(200, headers);
    }

    private static Map<String, String> headers(String type, Map<String, String> more) {
        Map<String, String> headers = new HashMap<>(PROTECTION);
        headers.putAll(more);
        headers.put("Content-Type", type);
        return headers;
    }
}
