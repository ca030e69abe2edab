package io.kq.broker.rpc.group;

import io.grpc.Context;
import io.grpc.Contexts;
import io.grpc.Grpc;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.protobuf.ProtoUtils;
import io.kq.broker.rpc.CallTrace;
import io.kq.internal.v1.AclClientRecord;
import io.kq.protocol.acl.AclClient;
import io.kq.protocol.rpc.AclClientCodec;
import io.kq.protocol.rpc.CallHeaders;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Who called.
 *
 * @param connection equal for calls of the same connection
 * @param host for people, as Kafka writes it: {@code /10.0.0.7}
 * @param patternClient whose ACLs limit what the pattern of its member matches; empty: none do
 */
record GroupCaller(
        Object connection, String host, CallTrace trace, Optional<AclClient> patternClient) {

    /** Believed only beside {@link CallHeaders#FORWARDED}, which the client port removes. */
    private static final Metadata.Key<AclClientRecord> PATTERN_CLIENT =
            Metadata.Key.of(
                    "kq-pattern-client-bin",
                    ProtoUtils.metadataMarshaller(AclClientRecord.getDefaultInstance()));

    private static final Context.Key<GroupCaller> CURRENT = Context.key("kq-group-caller");

    /** The caller of the call that is begun on this thread. */
    static GroupCaller current() {
        return CURRENT.get();
    }

    /** Makes {@link #current} known. */
    static ServerInterceptor interceptor() {
        return new ServerInterceptor() {
            @Override
            public <Q, A> ServerCall.Listener<Q> interceptCall(
                    ServerCall<Q, A> call, Metadata headers, ServerCallHandler<Q, A> next) {
                Context context = Context.current().withValue(CURRENT, of(call, headers));
                return Contexts.interceptCall(context, call, headers, next);
            }
        };
    }

    private static GroupCaller of(ServerCall<?, ?> call, Metadata headers) {
        String said = headers.get(CallHeaders.FORWARDED_FOR);
        boolean forwarded = headers.containsKey(CallHeaders.FORWARDED);
        SocketAddress address = call.getAttributes().get(Grpc.TRANSPORT_ATTR_REMOTE_ADDR);
        return new GroupCaller(
                address == null ? "unknown" : address,
                forwarded && said != null ? said : host(address),
                CallTrace.of(headers),
                Optional.ofNullable(forwarded ? headers.get(PATTERN_CLIENT) : null)
                        .map(AclClientCodec::fromProto));
    }

    /** The same caller with that pattern client, unless a forwarding node has named one. */
    GroupCaller orWith(Optional<AclClient> client) {
        return new GroupCaller(connection, host, trace, patternClient.or(() -> client));
    }

    private static String host(@Nullable SocketAddress address) {
        return address instanceof InetSocketAddress inet && inet.getAddress() != null
                ? "/" + inet.getAddress().getHostAddress()
                : "/unknown";
    }

    /** What a call on its behalf by {@code nodeId} carries. */
    Metadata forwardedBy(int nodeId) {
        Metadata headers = new Metadata();
        headers.put(CallHeaders.FORWARDED, Integer.toString(nodeId));
        headers.put(CallHeaders.FORWARDED_FOR, host);
        patternClient.ifPresent(
                client -> headers.put(PATTERN_CLIENT, AclClientCodec.toProto(client)));
        trace.addTo(headers);
        return headers;
    }
}
