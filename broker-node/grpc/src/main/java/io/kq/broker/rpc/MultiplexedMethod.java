package io.kq.broker.rpc;

import com.google.protobuf.ByteString;
import com.google.protobuf.MessageLite;
import io.grpc.MethodDescriptor;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/**
 * A unary method that a {@link CallMultiplexer} may call. Any node may, and the handler never
 * blocks.
 */
public record MultiplexedMethod<Q, A extends MessageLite>(
        MethodDescriptor<Q, A> descriptor, Function<Q, CompletableFuture<A>> handler) {

    /** Never throws. */
    public CompletableFuture<ByteString> call(ByteString request) {
        try {
            return handler.apply(descriptor.parseRequest(request.newInput()))
                    .thenApply(MessageLite::toByteString);
        } catch (RuntimeException failure) {
            return CompletableFuture.failedFuture(failure);
        }
    }
}
