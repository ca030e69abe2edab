package io.kq.broker.rpc.forward;

import io.grpc.MethodDescriptor;
import io.kq.broker.request.admin.Applied;
import io.kq.metadata.decision.MetadataOperation;
import java.util.function.BiFunction;

/**
 * How one kind of metadata change is forwarded.
 *
 * @param encode the request, from the request id and the operation
 * @param decode the controller's reply, from the operation and the response
 */
public record OperationCodec<O extends MetadataOperation<R>, R, Q, A>(
        Class<O> type,
        MethodDescriptor<Q, A> method,
        BiFunction<String, O, Q> encode,
        BiFunction<O, A, Applied<R>> decode) {}
