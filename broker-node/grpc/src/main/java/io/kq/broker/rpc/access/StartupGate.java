package io.kq.broker.rpc.access;

import io.grpc.ForwardingServerCallListener.SimpleForwardingServerCallListener;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.runtime.Clock;
import io.kq.v1.ClusterServiceGrpc;
import io.kq.v1.GetMetadataRequest;
import java.time.Duration;
import java.util.Set;
import java.util.function.BooleanSupplier;

/**
 * Rejects direct and forwarded calls with NOT_READY until a starting node has caught up with the
 * metadata. Before that it has only its last snapshot, or nothing: it would report topics as
 * missing, reject valid passwords, and apply old ACLs. Any thread.
 */
public final class StartupGate implements ServerInterceptor {

    /** An operator needs these to find out why a node does not catch up. */
    private static final Set<String> DIAGNOSTICS =
            Set.of(
                    ClusterServiceGrpc.getGetHealthMethod().getFullMethodName(),
                    ClusterServiceGrpc.getDescribeQuorumMethod().getFullMethodName(),
                    ClusterServiceGrpc.getListBrokersMethod().getFullMethodName(),
                    ClusterServiceGrpc.getGetMetadataMethod().getFullMethodName());

    /** A usual start has caught up by then, so the caller gets a better answer if it retries. */
    private static final Duration DIAGNOSTICS_DELAY = Duration.ofSeconds(5);

    private final BooleanSupplier caughtUp;
    private final Clock clock;
    private final long startNanos;

    public StartupGate(BooleanSupplier caughtUp, Clock clock) {
        this.caughtUp = caughtUp;
        this.clock = clock;
        startNanos = clock.nanoTime();
    }

    @Override
    public <Q, A> ServerCall.Listener<Q> interceptCall(
            ServerCall<Q, A> call, Metadata headers, ServerCallHandler<Q, A> next) {
        if (caughtUp.getAsBoolean()) {
            return next.startCall(call, headers);
        }
        if (clock.nanoTime() - startNanos < DIAGNOSTICS_DELAY.toNanos()
                || !DIAGNOSTICS.contains(call.getMethodDescriptor().getFullMethodName())) {
            throw notReady();
        }
        try {
            return new DiagnosticCall<>(next.startCall(call, headers));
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
