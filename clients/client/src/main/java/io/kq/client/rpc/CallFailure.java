package io.kq.client.rpc;

import io.grpc.Metadata;
import io.grpc.Status;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.rpc.CallHeaders;
import io.kq.protocol.rpc.RejectionCodec;
import io.netty.channel.ConnectTimeoutException;
import java.net.ConnectException;
import java.net.NoRouteToHostException;
import java.net.UnknownHostException;
import java.security.cert.CertPathBuilderException;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;

/**
 * Why a call failed: a node refused it, or no node was reached.
 *
 * @param answered whether a node made this answer; else {@code rejection} is UNREACHABLE with the
 *     reason in a few words, or DEADLINE_EXCEEDED
 */
public record CallFailure(RejectedException rejection, boolean answered) {

    static final String REFUSED = "connection refused";
    static final String CONNECT_TIMEOUT = "connection timed out";
    static final String NO_ROUTE = "no route to host";
    static final String UNKNOWN_HOST = "unknown host";
    static final String NO_GRPC = "does not speak gRPC";
    static final String NOT_KQ = "answers gRPC, but not as a client port of kq";
    static final String SILENT = "accepts the connection but does not answer";
    static final String CLOSED = "closes the connection at once";
    static final String TOO_MANY = "has too many connections";
    static final String NO_CONNECTION = "no connection in time";
    static final String PROXY_FAILED = "a proxy answered with HTTP status ";
    static final String LOST = "connection lost";
    static final String TLS_ONLY = "speaks TLS only";
    static final String NO_TLS = "does not speak TLS";
    static final String NOT_TRUSTED = "presents an untrusted TLS certificate";
    static final String ANOTHER_HOST = "presents a TLS certificate for another host";
    static final String TLS_FAILED = "fails the TLS handshake";

    /** In gRPC's description of a response that is not gRPC. */
    private static final Pattern GATEWAY_STATUS = Pattern.compile("HTTP status code (50[234])");

    /** Reasons with which no request has reached anyone. */
    private static final Set<String> NEVER_SENT =
            Set.of(
                    REFUSED,
                    CONNECT_TIMEOUT,
                    NO_ROUTE,
                    UNKNOWN_HOST,
                    NOT_KQ,
                    SILENT,
                    CLOSED,
                    NO_TLS,
                    NOT_TRUSTED,
                    ANOTHER_HOST,
                    TLS_FAILED,
                    NO_CONNECTION);

    /** The connection was accepted, and then nothing was heard. */
    static CallFailure silent() {
        return unreached(SILENT);
    }

    /**
     * What a call's end means.
     *
     * @param connected whether there ever was a connection that both ends had agreed on
     */
    static CallFailure of(Status status, @Nullable Metadata trailers, boolean connected) {
        if (trailers != null && trailers.containsKey(CallHeaders.REASON)) {
            return new CallFailure(RejectionCodec.fromStatus(status, trailers), true);
        }
        if (status.getCode() == Status.Code.UNAUTHENTICATED
                && status.getCause() instanceof RejectedException noTicket) {
            // The client had no Kerberos ticket for the call. The connection is not at fault.
            return new CallFailure(noTicket, true);
        }
        if (isNoGrpc(status)) {
            // A proxy may have forwarded the request, whatever it answers (RFC 9110, 15.6).
            return unreached(whyNoGrpc(status), !connected);
        }
        String description = String.valueOf(status.getDescription());
        if (description.contains("too many connections")) {
            // A node says so in a GOAWAY frame before it reads any request; a proxy's text may be
            // the same.
            return unreached(TOO_MANY, !connected || description.contains("GOAWAY"));
        }
        if (RejectionCodec.isBrokenConnection(status)) {
            return unreached(LOST);
        }
        return switch (status.getCode()) {
            case UNIMPLEMENTED -> unreached(NOT_KQ);
            case UNAVAILABLE, CANCELLED, UNKNOWN -> unreached(reasonOf(status, connected));
            case DEADLINE_EXCEEDED ->
                    connected
                            ? new CallFailure(RejectionCodec.fromStatus(status, trailers), false)
                            : unreached(NO_CONNECTION);
            default -> new CallFailure(RejectionCodec.fromStatus(status, trailers), true);
        };
    }

    private static CallFailure unreached(String reason) {
        return unreached(reason, NEVER_SENT.contains(reason));
    }

    private static CallFailure unreached(String reason, boolean definite) {
        return new CallFailure(
                new RejectedException(ErrorCode.UNREACHABLE, reason, definite, Map.of()), false);
    }

    private static String whyNoGrpc(Status status) {
        if (isTlsAlert(status)) {
            return TLS_ONLY;
        }
        Matcher gateway = GATEWAY_STATUS.matcher(String.valueOf(status.getDescription()));
        return gateway.find() ? PROXY_FAILED + gateway.group(1) : NO_GRPC;
    }

    private static String reasonOf(Status status, boolean connected) {
        for (Throwable cause = status.getCause(); cause != null; cause = cause.getCause()) {
            String text = String.valueOf(cause.getMessage()).toLowerCase(Locale.ROOT);
            if (cause instanceof SSLException) {
                return connected ? LOST : tlsProblem(cause, text);
            }
            if (cause instanceof ConnectException) {
                return cause instanceof ConnectTimeoutException ? CONNECT_TIMEOUT : REFUSED;
            }
            // An established connection can lose its route too, after the request was sent.
            if (!connected && cause instanceof NoRouteToHostException) {
                return NO_ROUTE;
            }
            if (cause instanceof UnknownHostException || isUnresolved(cause)) {
                return UNKNOWN_HOST;
            }
        }
        if (!connected
                && String.valueOf(status.getDescription()).startsWith("Unable to resolve host")) {
            return UNKNOWN_HOST;
        }
        return connected ? LOST : CLOSED;
    }

    private static String tlsProblem(Throwable failure, String text) {
        if (text.contains("not an ssl/tls record")) {
            return NO_TLS;
        }
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            String reason = String.valueOf(cause.getMessage());
            if (reason.startsWith("No subject alternative")
                    || reason.startsWith("No name matching")
                    || reason.startsWith("Illegal given domain name")) {
                return ANOTHER_HOST;
            }
            if (cause instanceof CertPathBuilderException) {
                return NOT_TRUSTED;
            }
        }
        return TLS_FAILED;
    }

    /** By its name: its package is for those who open files and sockets. */
    private static boolean isUnresolved(Throwable cause) {
        return cause.getClass().getSimpleName().equals("UnresolvedAddressException");
    }

    /** Netty shows the first bytes in hexadecimal; an alert begins with 21 (RFC 8446, 5.1). */
    private static boolean isTlsAlert(Status status) {
        for (Throwable cause = status.getCause(); cause != null; cause = cause.getCause()) {
            if (String.valueOf(cause.getMessage()).contains("first 5 bytes: 1503")) {
                return true;
            }
        }
        return false;
    }

    /** Another protocol, or HTTP/2 without gRPC. */
    private static boolean isNoGrpc(Status status) {
        String description = String.valueOf(status.getDescription());
        if (description.contains("HTTP status code") || description.contains("content-type")) {
            return true;
        }
        for (Throwable cause = status.getCause(); cause != null; cause = cause.getCause()) {
            if (String.valueOf(cause.getMessage()).contains("frame was not SETTINGS")) {
                return true;
            }
        }
        return false;
    }
}
