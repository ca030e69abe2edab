package io.kq.broker.rpc.forward;

import static java.util.concurrent.CompletableFuture.failedFuture;

import io.grpc.MethodDescriptor;
import io.kq.broker.request.admin.ControllerRequest;
import io.kq.broker.request.admin.RemoteController;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Forwards to the active controller over its node port. Any thread; never blocks. */
public final class GrpcRemoteController implements RemoteController {

    private final Forwarder forwarder;

    public GrpcRemoteController(Forwarder forwarder) {
        this.forwarder = forwarder;
    }

    /** A class of its own, so that a node loads these messages only when it first forwards one. */
    static final class Codecs {
        static final Map<Class<?>, OperationCodec<?, ?>> BY_KIND =
                Stream.of(
                                TopicOperations.ALL,
                                ConfigCodec.OPERATIONS,
                                ClusterOperations.ALL,
                                AccessOperations.ALL,
                                ScramOperations.ALL)
                        .flatMap(List::stream)
                        .collect(
                                Collectors.toUnmodifiableMap(OperationCodec::kind, codec -> codec));
    }

    @Override
    @SuppressWarnings("unchecked") // the codec's factory has checked the type of the result
    public <R> CompletableFuture<R> send(Attempt attempt, ControllerRequest<R> request) {
        OperationCodec<?, ?> codec = Codecs.BY_KIND.get(request.kind());
        if (codec == null) {
            throw new IllegalStateException("no codec forwards " + request.kind());
        }
        return (CompletableFuture<R>) exchange(attempt, codec, request);
    }

    private <Q, A> CompletableFuture<?> exchange(
            Attempt attempt, OperationCodec<Q, A> codec, ControllerRequest<?> request) {
        return forward(attempt, codec.method(), codec.encode().apply(request))
                .thenApply(response -> codec.decode().apply(request, response));
    }

    private <Q, A> CompletableFuture<A> forward(
            Attempt attempt, MethodDescriptor<Q, A> method, Q request) {
        int controllerId = attempt.controllerId();
        return forwarder
                .send(controllerId, method, request, attempt.timeout(), attempt.origin())
                .orElseGet(() ->
                        failedFuture(
                                new RejectedException(
                                                ErrorCode.NOT_CONTROLLER,
                                                "the address of the active controller is"
                                                        + " not known yet")
                                        .with("leader_id", Integer.toString(controllerId))));
    }
}
