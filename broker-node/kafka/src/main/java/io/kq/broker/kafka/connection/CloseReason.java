package io.kq.broker.kafka.connection;

/** Why the node closes a Kafka connection. The names are the reasons in logs and metrics. */
enum CloseReason {
    IDLE(false),
    NODE_STOPPING(false),
    /** The socket or TLS failed, which includes a reset by the client. */
    CONNECTION_LOST(false),
    REQUEST_TOO_LARGE(true),
    MALFORMED_REQUEST(true),
    UNSUPPORTED_REQUEST(true),
    UNAUTHENTICATED(true),
    /** The client stopped sending within a frame. */
    REQUEST_STALLED(true),
    /** The client stopped reading a response. */
    RESPONSE_STALLED(true),
    OVERLOADED(true),
    /** A handler has no other way to report an error. */
    REQUEST_FAILED(true),
    INTERNAL(true);

    private final boolean failure;

    CloseReason(boolean failure) {
        this.failure = failure;
    }

    boolean isFailure() {
        return failure;
    }
}
