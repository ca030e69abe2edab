package io.kq.broker.kafka;

import io.kq.kafka.shaded.common.protocol.ApiMessage;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * What a connection does for a completed request.
 *
 * @param body the response; empty if there is none
 * @param records all {@link SliceRecords} in the body. The connection owns them, and closes them
 *     once they are sent or dropped.
 * @param throttle how long the connection starts no further request (KIP-219)
 * @param disconnectReason if present, the connection closes after sending the body
 */
public record Reply(
        Optional<ApiMessage> body,
        List<SliceRecords> records,
        Duration throttle,
        Optional<String> disconnectReason) {

    public Reply {
        records = List.copyOf(records);
    }

    /** Sends a response. */
    public static Reply of(ApiMessage body) {
        return of(body, List.of());
    }

    /** Sends a response that contains {@code records}. */
    public static Reply of(ApiMessage body, List<SliceRecords> records) {
        return new Reply(Optional.of(body), records, Duration.ZERO, Optional.empty());
    }

    /** Sends nothing: a successful Produce with acks=0. */
    public static Reply none() {
        return new Reply(Optional.empty(), List.of(), Duration.ZERO, Optional.empty());
    }

    /**
     * Also mutes the connection for {@code delay}. The response is not delayed, and the handler
     * sets its {@code throttleTimeMs}.
     */
    public Reply throttled(Duration delay) {
        return new Reply(body, records, delay, disconnectReason);
    }

    /** Also closes the connection, after this and all earlier responses are sent. */
    public Reply thenDisconnect(String reason) {
        return new Reply(body, records, throttle, Optional.of(reason));
    }

    /** This reply as the result of a handler that has nothing to wait for. */
    public CompletionStage<Reply> now() {
        return CompletableFuture.completedFuture(this);
    }
}
