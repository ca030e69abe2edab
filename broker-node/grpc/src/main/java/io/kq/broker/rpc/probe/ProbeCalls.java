package io.kq.broker.rpc.probe;

import io.grpc.MethodDescriptor;
import io.kq.broker.request.Retries;
import io.kq.broker.rpc.NodeChannels;
import io.kq.broker.rpc.UnaryCall;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.rpc.RejectionCodec;
import io.kq.runtime.Clock;
import io.kq.runtime.EventLoop;
import io.kq.v1.ProbeStep;
import io.kq.v1.TopicServiceGrpc;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.IntSupplier;
import java.util.function.Supplier;

/** The calls and steps of a probe until one deadline. Any thread. */
record ProbeCalls(NodeChannels channels, EventLoop timers, Clock clock, long deadlineNanos) {

    static final int NONE = -1;

    <Q, A> CompletableFuture<A> ask(IntSupplier nodeId, MethodDescriptor<Q, A> method, Q request) {
        return ask(nodeId, method, request, response -> response);
    }

    /**
     * Retries as a client would.
     *
     * @param check throws the errors that a response contains
     */
    <Q, A, R> CompletableFuture<R> ask(
            IntSupplier nodeId, MethodDescriptor<Q, A> method, Q request, Function<A, R> check) {
        return Retries.within(
                Duration.ofNanos(deadlineNanos - clock.nanoTime()),
                left ->
                        UnaryCall.askNode(channels, nodeId.getAsInt(), method, request, left)
                                .thenApply(check)
                                .exceptionally(failure -> {
                                    throw named(method, failure);
                                }),
                timers,
                clock);
    }

    private static RejectedException named(MethodDescriptor<?, ?> method, Throwable failure) {
        RejectedException error = RejectionCodec.fromThrowable(failure);
        ErrorCode code = error.code();
        // The topic is new, so a node other than the controller may not know it yet.
        boolean behind =
                code.isUnknownPartition()
                        && !TopicServiceGrpc.SERVICE_NAME.equals(method.getServiceName());
        String reason =
                code == ErrorCode.DEADLINE_EXCEEDED
                        ? " timed out."
                        : " failed with " + code + ": " + error.getMessage();
        return new RejectedException(
                code.isRetriable() || behind ? ErrorCode.NOT_READY : code,
                method.getBareMethodName() + reason);
    }

    /** Runs and times one step. The result never fails. */
    CompletableFuture<ProbeStep> step(
            String name, int brokerId, int shard, Supplier<CompletableFuture<?>> action) {
        long startNanos = clock.nanoTime();
        return action.get()
                .handle((done, failure) ->
                        ProbeStep.newBuilder()
                                .setName(name)
                                .setBrokerId(brokerId)
                                .setShard(shard)
                                .setDurationMs(
                                        TimeUnit.NANOSECONDS.toMillis(
                                                clock.nanoTime() - startNanos))
                                .setError(
                                        failure == null
                                                ? ""
                                                : RejectionCodec.fromThrowable(failure)
                                                        .getMessage())
                                .build());
    }
}
