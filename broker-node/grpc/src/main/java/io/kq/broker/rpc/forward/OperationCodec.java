package io.kq.broker.rpc.forward;

import io.grpc.MethodDescriptor;
import io.kq.broker.request.admin.Applied;
import io.kq.broker.request.admin.ControllerRequest;
import io.kq.broker.request.admin.ControllerRequest.Submit;
import io.kq.metadata.decision.MetadataOperation;
import java.util.function.BiFunction;
import java.util.function.Function;

/**
 * How one kind of {@link ControllerRequest} is forwarded. The factories check that the result has
 * the type which the request declares.
 *
 * @param <Q> the gRPC request
 * @param <A> the gRPC response
 */
record OperationCodec<Q, A>(
        Class<?> kind,
        MethodDescriptor<Q, A> method,
        Function<ControllerRequest<?>, Q> encode,
        BiFunction<ControllerRequest<?>, A, ?> decode) {

    /**
     * For a metadata operation in a {@link Submit}.
     *
     * @param encode the gRPC request, from the request id and the operation
     * @param decode the controller's reply, from the operation and the response
     */
    static <O extends MetadataOperation<R>, R, Q, A> OperationCodec<Q, A> ofChange(
            Class<O> type,
            MethodDescriptor<Q, A> method,
            BiFunction<String, O, Q> encode,
            BiFunction<O, A, Applied<R>> decode) {
        return new OperationCodec<>(
                type,
                method,
                request -> {
                    Submit<?> submit = (Submit<?>) request;
                    return encode.apply(submit.id().toString(), type.cast(submit.operation()));
                },
                (request, response) ->
                        decode.apply(type.cast(((Submit<?>) request).operation()), response));
    }

    /** For every other request. */
    static <C extends ControllerRequest<R>, R, Q, A> OperationCodec<Q, A> of(
            Class<C> type,
            MethodDescriptor<Q, A> method,
            Function<C, Q> encode,
            Function<A, R> decode) {
        return new OperationCodec<>(
                type,
                method,
                request -> encode.apply(type.cast(request)),
                (request, response) -> decode.apply(response));
    }
}
