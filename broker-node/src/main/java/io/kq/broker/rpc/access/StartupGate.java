package io.kq.broker.rpc.access;

import io.grpc.ForwardingServerCallListener.SimpleForwardingServerCallListener;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.v1.ClusterServiceGrpc;
import io.kq.v1.GetMetadataRequest;
import java.util.Set;
import java.util.function.BooleanSupplier;

/**
 * Rejects clients with NOT_READY until a starting node has caught up with the metadata. Before that
 * it has only its last snapshot, or nothing: it would report topics as missing, reject valid
 * passwords, and apply old ACLs. Any thread.
 *
 * @param access authenticates and authorizes the calls that pass
 */
record StartupGate(BooleanSupplier caughtUp, ServerInterceptor access)
        implements ServerInterceptor {

    /** An operator needs these to find out why a node does not catch up. */
    private static final Set<String> DIAGNOSTICS =
            Set.of(
                    ClusterServiceGrpc.getGetHealthMethod().getFullMethodName(),
                    ClusterServiceGrpc.getDescribeQuorumMethod().getFullMethodName(),
                    ClusterServiceGrpc.getListBrokersMethod().getFullMethodName(),
                    ClusterServiceGrpc.getGetMetadataMethod().getFullMethodName());

    @Override
    public <Q, A> ServerCall.Listener<Q> interceptCall(
            ServerCall<Q, A> call, Metadata headers, ServerCallHandler<Q, A> next) {
        if (caughtUp.getAsBoolean()) {
            return access.interceptCall(call, headers, next);
        }
        if (!DIAGNOSTICS.contains(call.getMethodDescriptor().getFullMethodName())) {
            throw notReady();
        }
        try {
            return new DiagnosticCall<>(access.interceptCall(call, headers, next));
        } catch (RejectedException rejection) {
            throw provisional(rejection);
        }
    }

    /** The current metadata may admit a caller whom the old one rejects. */
    private static RejectedException provisional(RejectedException rejection) {
        return switch (rejection.code()) {
            case UNAUTHENTICATED, PERMISSION_DENIED -> notReady();
            default -> rejection;
        };
    }

    private static RejectedException notReady() {
        return new RejectedException(
                ErrorCode.NOT_READY,
                "The node is starting, and waits for the metadata from an active controller.");
    }

    private static final class DiagnosticCall<Q> extends SimpleForwardingServerCallListener<Q> {

        DiagnosticCall(ServerCall.Listener<Q> service) {
            super(service);
        }

        @Override
        public void onMessage(Q request) {
            if (request instanceof GetMetadataRequest metadata
                    && (metadata.getTopicsCount() > 0 || !metadata.getExcludeTopics())) {
                throw notReady();
            }
            try {
                super.onMessage(request);
            } catch (RejectedException rejection) {
                throw provisional(rejection);
            }
        }
    }
}
