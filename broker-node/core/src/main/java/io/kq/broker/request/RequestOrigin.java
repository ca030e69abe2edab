package io.kq.broker.request;

import io.kq.broker.access.Caller;

/**
 * Where a request came from.
 *
 * @param listener the listener that accepted a Kafka connection; empty for other requests
 * @param method as the audit log names it: {@code kq.v1.LogService/Produce}, {@code kafka/Produce}
 * @param connection equal for requests on the same connection
 * @param forwarded whether another node forwarded the request, which must then not be forwarded
 *     again
 * @param traceState the W3C trace state that goes with the caller's trace parent; may be empty
 */
public record RequestOrigin(
        Caller caller,
        Protocol protocol,
        String listener,
        String method,
        Object connection,
        boolean forwarded,
        String traceState) {

    /** What carried the request. */
    public enum Protocol {
        GRPC,
        KAFKA,
        /** The schema registry's REST API. */
        HTTP,
        /** The node itself made the request. */
        INTERNAL
    }
}
