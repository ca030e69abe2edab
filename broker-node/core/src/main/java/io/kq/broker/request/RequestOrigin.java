package io.kq.broker.request;

import io.kq.broker.access.Caller;
import io.kq.broker.clients.ClientActivity;
import io.kq.broker.clients.ClientKey;

/**
 * Where a request came from.
 *
 * @param listener the listener that accepted a Kafka connection; empty for other requests
 * @param method as the audit log names it: {@code kq.v1.LogService/Produce}, {@code kafka/Produce}
 * @param connection equal for requests on the same connection
 * @param forwarded whether another node forwarded the request, which must then not be forwarded
 *     again
 * @param traceState the W3C trace state that goes with the caller's trace parent; may be empty
 * @param activity records the request for the list of clients
 */
public record RequestOrigin(
        Caller caller,
        Protocol protocol,
        String listener,
        String method,
        Object connection,
        boolean forwarded,
        String traceState,
        ClientActivity activity) {

    /** The origin of a request that the list of clients leaves out. */
    public RequestOrigin(
            Caller caller,
            Protocol protocol,
            String listener,
            String method,
            Object connection,
            boolean forwarded,
            String traceState) {
        this(
                caller,
                protocol,
                listener,
                method,
                connection,
                forwarded,
                traceState,
                ClientActivity.NONE);
    }

    public RequestOrigin with(ClientActivity tracked) {
        return new RequestOrigin(
                caller, protocol, listener, method, connection, forwarded, traceState, tracked);
    }

    /** How the list of clients identifies the caller, whose library is {@code software}. */
    public ClientKey clientKey(String software) {
        return new ClientKey(
                caller.principal().name(),
                caller.address(),
                caller.clientId(),
                protocol == Protocol.KAFKA ? "kafka" : "grpc",
                software);
    }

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
