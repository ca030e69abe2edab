package io.kq.protocol.rpc;

import io.grpc.Metadata;

/** Names of the gRPC metadata that kq's calls carry, in both directions. */
public final class CallHeaders {

    /** Who asks, as somebody they trust says it: {@code Bearer <JWT>}. */
    public static final Metadata.Key<String> AUTHORIZATION = ascii("authorization");

    /** Begins the value of {@link #AUTHORIZATION}, in any case (RFC 6750). */
    public static final String BEARER = "Bearer ";

    /** Begins an {@link #AUTHORIZATION} with a user name and password (RFC 7617). */
    public static final String BASIC = "Basic ";

    /** Begins an {@link #AUTHORIZATION} with a Kerberos token (RFC 4559). */
    public static final String NEGOTIATE = "Negotiate ";

    /** Who asks, for logs and quotas; chosen by the client. */
    public static final Metadata.Key<String> CLIENT_ID = ascii("kq-client-id");

    /** Names one call; echoed in the trailers and in the node's log lines. */
    public static final Metadata.Key<String> REQUEST_ID = ascii("kq-request-id");

    /** W3C Trace Context: which span of the caller's trace the call belongs to. */
    public static final Metadata.Key<String> TRACE_PARENT = ascii("traceparent");

    /** Goes with {@link #TRACE_PARENT}. */
    public static final Metadata.Key<String> TRACE_STATE = ascii("tracestate");

    /**
     * Set by a node that forwards a call, value = its node id: a forwarded call is not forwarded
     * again.
     */
    public static final Metadata.Key<String> FORWARDED = ascii("kq-forwarded");

    /** Of whoever passes on a call: the host that the client itself called from. */
    public static final Metadata.Key<String> FORWARDED_FOR = ascii("kq-forwarded-for");

    /** {@link #ROUTE_DIRECT}: answer NOT_LEADER instead of forwarding. */
    public static final Metadata.Key<String> ROUTE = ascii("kq-route");

    /** Value of {@link #ROUTE}. */
    public static final String ROUTE_DIRECT = "direct";

    /** Trailer: the name of the {@link io.kq.protocol.ErrorCode}. */
    public static final Metadata.Key<String> REASON = ascii("kq-reason");

    /** Trailer: {@code <leader id>@<host:port>}, where the leader is known. */
    public static final Metadata.Key<String> LEADER = ascii("kq-leader");

    /** Trailer: {@code true} if nothing happened, {@code false} if that is unknown. */
    public static final Metadata.Key<String> DEFINITE = ascii("kq-definite");

    private CallHeaders() {}

    private static Metadata.Key<String> ascii(String name) {
        return Metadata.Key.of(name, Metadata.ASCII_STRING_MARSHALLER);
    }
}
