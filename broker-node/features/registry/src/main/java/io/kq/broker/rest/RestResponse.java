package io.kq.broker.rest;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.gson.JsonObject;
import io.kq.broker.rpc.http.ErrorFormat;
import io.kq.broker.rpc.http.HttpCall;
import io.kq.schema.format.Reasons;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executor;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Writes the registry's responses. No thread waits for a client to read. */
public final class RestResponse {

    private static final Logger LOG = LoggerFactory.getLogger(RestResponse.class);

    /** A longer response is chunked, and one piece of it is in memory at a time. */
    private static final int PIECE_LENGTH = 8 << 10;

    private RestResponse() {}

    /** Answers 503, on which the registry's clients try their next URL. Never blocks. */
    public static void unavailable(HttpCall call, String message) {
        Map<String, String> headers = headers(MediaTypes.DEFAULT);
        headers.put("Retry-After", "1");
        error(call, 503, headers, message);
    }

    /** Answers with an {@code error_code}, which is the status or starts with it. Never blocks. */
    static void error(HttpCall call, int code, Map<String, String> headers, String message) {
        call.answer(code > 999 ? code / 100 : code, headers, json(code, message).getBytes(UTF_8));
    }

    /** The {@link ErrorFormat} of the registry's own port. */
    public static ErrorFormat.Content portError(int status, String message) {
        return new ErrorFormat.Content(headers(MediaTypes.DEFAULT), json(status, message));
    }

    private static String json(int code, String message) {
        JsonObject json = new JsonObject();
        json.addProperty("error_code", code);
        json.addProperty("message", Reasons.shorten(message, PIECE_LENGTH));
        return json.toString();
    }

    /**
     * Answers 200. If this throws, nothing has been sent.
     *
     * @param threads compute the pieces after the first
     */
    static void send(HttpCall call, String type, ResponseText text, Executor threads) {
        String first = piece(text);
        if (first.length() < PIECE_LENGTH) {
            call.answer(200, headers(type), first.getBytes(UTF_8));
        } else {
            call.stream(200, headers(type));
            write(call, first, text, threads);
        }
    }

    private static void write(HttpCall call, String piece, ResponseText rest, Executor threads) {
        if (piece.isEmpty()) {
            call.close();
            return;
        }
        var _ =
                call.writeAsync(piece.getBytes(UTF_8))
                        .thenAcceptAsync(
                                written -> {
                                    if (written) {
                                        write(call, piece(rest), rest, threads);
                                    } else {
                                        call.abort();
                                    }
                                },
                                threads)
                        .whenComplete((done, failure) -> {
                            if (failure != null) {
                                LOG.warn(
                                        "Failed to complete a schema registry response"
                                                + " path={}: {}",
                                        call.path(),
                                        failure.toString());
                                call.abort();
                            }
                        });
    }

    private static String piece(ResponseText text) {
        StringBuilder piece = new StringBuilder();
        while (piece.length() < PIECE_LENGTH) {
            Optional<String> fragment = text.next();
            if (fragment.isEmpty()) {
                break;
            }
            piece.append(fragment.get());
        }
        return piece.toString();
    }

    /** The headers of every response, in a new map. */
    static Map<String, String> headers(String type) {
        return new HashMap<>(
                Map.of(
                        "Content-Type",
                        type,
                        "Cache-Control",
                        "no-store",
                        "X-Content-Type-Options",
                        "nosniff"));
    }
}
