package io.kq.broker.rpc.access;

import io.grpc.Context;
import io.grpc.Deadline;
import io.grpc.Grpc;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.kq.broker.login.Identity;
import io.kq.broker.request.RequestContext;
import io.kq.broker.request.RequestOrigin;
import io.kq.protocol.rpc.CallHeaders;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Reads a call's origin and deadline for the request layer. On the thread that starts the call. */
final class CallOrigins {

    private CallOrigins() {}

    /** The client port's guard has removed the forwarding headers by now. */
    static RequestOrigin of(ServerCall<?, ?> call, Metadata headers, Identity identity) {
        SocketAddress remote = call.getAttributes().get(Grpc.TRANSPORT_ATTR_REMOTE_ADDR);
        return new RequestOrigin(
                identity.caller(
                        address(call, headers),
                        text(headers.get(CallHeaders.CLIENT_ID)),
                        text(headers.get(CallHeaders.REQUEST_ID)),
                        text(headers.get(CallHeaders.TRACE_PARENT))),
                RequestOrigin.Protocol.GRPC,
                "",
                call.getMethodDescriptor().getFullMethodName(),
                remote == null ? "unknown" : remote,
                headers.containsKey(CallHeaders.FORWARDED),
                text(headers.get(CallHeaders.TRACE_STATE)));
    }

    /** The console calls from within the process, and passes its client's address in a header. */
    static String address(ServerCall<?, ?> call, Metadata headers) {
        if (call.getAttributes().get(Grpc.TRANSPORT_ATTR_REMOTE_ADDR)
                        instanceof InetSocketAddress inet
                && inet.getAddress() != null) {
            return inet.getAddress().getHostAddress();
        }
        String before = headers.get(CallHeaders.FORWARDED_FOR);
        return before == null ? "unknown" : before;
    }

    static RequestContext withDeadline(RequestContext context) {
        Deadline deadline = Context.current().getDeadline();
        return deadline == null
                ? context
                : context.withTimeout(
                        Duration.ofNanos(deadline.timeRemaining(TimeUnit.NANOSECONDS)));
    }

    private static String text(@Nullable String value) {
        return value == null ? "" : value;
    }
}
