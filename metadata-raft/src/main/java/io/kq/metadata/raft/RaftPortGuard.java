package io.kq.metadata.raft;

import io.kq.protocol.rpc.tls.PeerCertificate;
import java.util.EnumSet;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import javax.net.ssl.SSLSession;
import org.apache.ratis.grpc.server.GrpcServices;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.RaftProtos.ReadIndexRequestProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.proto.RaftProtos.StartLeaderElectionRequestProto;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.thirdparty.io.grpc.ForwardingServerCallListener.SimpleForwardingServerCallListener;
import org.apache.ratis.thirdparty.io.grpc.Grpc;
import org.apache.ratis.thirdparty.io.grpc.Metadata;
import org.apache.ratis.thirdparty.io.grpc.ServerCall;
import org.apache.ratis.thirdparty.io.grpc.ServerCallHandler;
import org.apache.ratis.thirdparty.io.grpc.ServerInterceptor;
import org.apache.ratis.thirdparty.io.grpc.Status;
import org.apache.ratis.thirdparty.io.grpc.netty.NettyServerBuilder;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Restricts the Raft port to the protocol between voters. Ratis would also serve its client and
 * admin APIs there to anybody, who could then write entries and change voters or groups.
 *
 * <p>It also checks the addressee of each request, which Ratis does not. A voter that replaces
 * another listens on the same address, and must not vote or acknowledge entries in its
 * predecessor's name.
 */
final class RaftPortGuard implements GrpcServices.Customizer, ServerInterceptor {

    private static final Logger LOG = LoggerFactory.getLogger(RaftPortGuard.class);

    private static final String VOTERS_SERVICE = "ratis.grpc.RaftServerProtocolService";
    private static final String APPEND_METHOD = "appendEntries";

    private final RaftPeerId self;
    private final Optional<RaftPortTls> tls;
    private final FollowerAppends appends;
    private final Consumer<RaftRpcRequestProto> onVoteRequest;

    /**
     * Creates the guard of one server.
     *
     * @param self this voter's peer id
     * @param tls authenticates the other voters; empty for a plaintext port
     */
    RaftPortGuard(
            RaftPeerId self,
            Optional<RaftPortTls> tls,
            FollowerAppends appends,
            Consumer<RaftRpcRequestProto> onVoteRequest) {
        this.self = self;
        this.tls = tls;
        this.appends = appends;
        this.onVoteRequest = onVoteRequest;
    }

    @Override
    public NettyServerBuilder customize(
            NettyServerBuilder builder, EnumSet<GrpcServices.Type> types) {
        tls.ifPresent(port -> port.secure(builder));
        return builder.intercept(this);
    }

    @Override
    public <Q, R> ServerCall.Listener<Q> interceptCall(
            ServerCall<Q, R> call, Metadata headers, ServerCallHandler<Q, R> next) {
        SSLSession session = call.getAttributes().get(Grpc.TRANSPORT_ATTR_SSL_SESSION);
        if (VOTERS_SERVICE.equals(call.getMethodDescriptor().getServiceName()) && isNode(session)) {
            boolean isAppend = APPEND_METHOD.equals(call.getMethodDescriptor().getBareMethodName());
            ServerCall<Q, R> handled = isAppend ? new AppendCredit<>(call) : call;
            return new IdentityCheck<>(next.startCall(handled, headers), call, session);
        }
        call.close(
                Status.PERMISSION_DENIED.withDescription("only voters may use this port"),
                new Metadata());
        return new ServerCall.Listener<>() {};
    }

    /** Forwards requests that are for this voter and, with TLS, from the certificate's node. */
    private final class IdentityCheck<Q> extends SimpleForwardingServerCallListener<Q> {

        private final ServerCall<Q, ?> call;

        /** The nodes that the caller's certificate names; empty without TLS. */
        private final Optional<Set<Integer>> senders;

        private boolean rejected;

        /** The header of the last append on this call; null if there was none. */
        private @Nullable RaftRpcRequestProto appendHeader;

        private long appendTerm;

        IdentityCheck(
                ServerCall.Listener<Q> listener,
                ServerCall<Q, ?> call,
                @Nullable SSLSession session) {
            super(listener);
            this.call = call;
            this.senders = PeerCertificate.of(session).map(PeerCertificate::nodeIds);
        }

        @Override
        public void onMessage(Q message) {
            if (rejected) {
                return;
            }
            Status verdict = header(message).map(this::check).orElse(Status.UNIMPLEMENTED);
            if (verdict.isOk()
                    && message instanceof InstallSnapshotRequestProto snapshot
                    && !appends.hasStarted(snapshot.getServerRequest())) {
                verdict = Status.UNAVAILABLE.withDescription("the Raft group has not started yet");
            }
            if (!verdict.isOk()) {
                rejected = true;
                call.close(verdict, new Metadata());
                onEnded();
            } else if (message instanceof AppendEntriesRequestProto append) {
                appendHeader = append.getServerRequest();
                appendTerm = append.getLeaderTerm();
                appends.append(append, this::forward);
            } else {
                if (message instanceof RequestVoteRequestProto vote) {
                    onVoteRequest.accept(vote.getServerRequest());
                }
                super.onMessage(message);
            }
        }

        /**
         * Passes an append to Ratis. The cast is safe because this call has just received an
         * append.
         */
        @SuppressWarnings("unchecked")
        private void forward(AppendEntriesRequestProto append) {
            super.onMessage((Q) append);
        }

        @Override
        public void onHalfClose() {
            // Ratis would respond on the closed call.
            if (!rejected) {
                super.onHalfClose();
            }
            onEnded();
        }

        @Override
        public void onCancel() {
            onEnded();
            super.onCancel();
        }

        private void onEnded() {
            RaftRpcRequestProto header = appendHeader;
            appendHeader = null;
            if (header != null) {
                appends.onStreamEnded(header, appendTerm);
            }
        }

        private Status check(RaftRpcRequestProto request) {
            if (senders.isPresent()
                    && !senders.get()
                            .contains(
                                    RaftNames.nodeId(
                                            RaftPeerId.valueOf(request.getRequestorId())))) {
                LOG.warn(
                        "Rejected a Raft request sent in another node's name certificate={}",
                        senders.get());
                return Status.PERMISSION_DENIED.withDescription(
                        "the certificate belongs to another node");
            }
            if (!request.getReplyId().equals(self.toByteString())) {
                return Status.NOT_FOUND.withDescription(
                        "this is voter " + self + ", not " + request.getReplyId().toStringUtf8());
            }
            return appends.isFromStalledVoter(request)
                    ? Status.UNAVAILABLE.withDescription("the sender has reported a stalled disk")
                    : Status.OK;
        }
    }

    private static Optional<RaftRpcRequestProto> header(Object message) {
        if (message instanceof AppendEntriesRequestProto append) {
            return Optional.of(append.getServerRequest());
        }
        if (message instanceof RequestVoteRequestProto vote) {
            return Optional.of(vote.getServerRequest());
        }
        if (message instanceof InstallSnapshotRequestProto snapshot) {
            return Optional.of(snapshot.getServerRequest());
        }
        if (message instanceof StartLeaderElectionRequestProto transfer) {
            return Optional.of(transfer.getServerRequest());
        }
        return message instanceof ReadIndexRequestProto read
                ? Optional.of(read.getServerRequest())
                : Optional.empty();
    }

    /**
     * Whether the caller has a valid node certificate, or the port is plaintext. This is checked
     * for each call, because a certificate can expire while its connection is open.
     */
    private boolean isNode(@Nullable SSLSession session) {
        if (tls.isEmpty()
                || tls.get().isNode(Objects.requireNonNull(session, "TLS has a session"))) {
            return true;
        }
        tls.get().closeUntrusted();
        return false;
    }
}
