package io.kq.broker.rpc.server;

import com.google.protobuf.ByteString;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import io.kq.broker.rpc.MultiplexedMethod;
import io.kq.internal.v1.MultiplexRequest;
import io.kq.internal.v1.MultiplexResponse;
import io.kq.internal.v1.MultiplexServiceGrpc.MultiplexServiceImplBase;
import io.kq.internal.v1.MultiplexedMethods;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.rpc.RejectionCodec;
import io.kq.runtime.Clock;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Serves some unary methods of the node port over streams too. Their calls are counted by method,
 * but have no headers, pass no interceptors, and are not cancelled when the caller times out. Any
 * thread.
 */
final class MultiplexService extends MultiplexServiceImplBase implements AutoCloseable {

    private final List<MultiplexedMethod<?, ?>> methods;
    private final CallCounts counts;
    private final Clock clock;
    private final Set<Session> sessions = ConcurrentHashMap.newKeySet();
    private volatile boolean closed;

    MultiplexService(List<MultiplexedMethod<?, ?>> methods, CallCounts counts, Clock clock) {
        this.methods = List.copyOf(methods);
        this.counts = counts;
        this.clock = clock;
    }

    @Override
    public StreamObserver<MultiplexRequest> multiplex(StreamObserver<MultiplexResponse> responses) {
        Session session = new Session(responses);
        ((ServerCallStreamObserver<?>) responses).setOnCancelHandler(session::end);
        sessions.add(session);
        if (closed) {
            session.end();
        }
        MultiplexedMethods.Builder names = MultiplexedMethods.newBuilder();
        methods.forEach(method -> names.addFullNames(method.descriptor().getFullMethodName()));
        session.send(MultiplexResponse.newBuilder().setMethods(names).build());
        return session;
    }

    /** Ends the streams, for which a stopping server would wait. */
    @Override
    public void close() {
        closed = true;
        sessions.forEach(Session::end);
    }

    private final class Session implements StreamObserver<MultiplexRequest> {

        /** Guarded by this. */
        private final StreamObserver<MultiplexResponse> responses;

        Session(StreamObserver<MultiplexResponse> responses) {
            this.responses = responses;
        }

        @Override
        public void onNext(MultiplexRequest request) {
            MultiplexResponse.Builder response =
                    MultiplexResponse.newBuilder().setCallId(request.getCallId());
            if (request.getMethod() < 0 || request.getMethod() >= methods.size()) {
                RejectedException unknown =
                        new RejectedException(
                                ErrorCode.INVALID_ARGUMENT,
                                "the stream has no method " + request.getMethod());
                send(response.setError(RejectionCodec.toProto(unknown)).build());
                return;
            }
            serve(methods.get(request.getMethod()), request.getMessage(), response);
        }

        private void serve(
                MultiplexedMethod<?, ?> method,
                ByteString request,
                MultiplexResponse.Builder response) {
            MethodCounts calls = counts.of(method.descriptor());
            long startNanos = clock.nanoTime();
            calls.begin();
            var _ =
                    method.call(request)
                            .whenComplete((message, failure) -> {
                                if (failure == null) {
                                    response.setMessage(message);
                                } else {
                                    response.setError(
                                            RejectionCodec.toProto(
                                                    CallGuard.rejection(
                                                            failure,
                                                            method.descriptor()
                                                                    .getFullMethodName())));
                                }
                                calls.end(
                                        clock.nanoTime() - startNanos,
                                        response.hasError()
                                                ? response.getError().getReason()
                                                : null);
                                send(response.build());
                            });
        }

        synchronized void send(MultiplexResponse response) {
            if (sessions.contains(this)) {
                responses.onNext(response);
            }
        }

        synchronized void end() {
            if (sessions.remove(this)) {
                responses.onCompleted();
            }
        }

        @Override
        public void onError(Throwable cancellation) {
            end();
        }

        @Override
        public void onCompleted() {
            end();
        }
    }
}
