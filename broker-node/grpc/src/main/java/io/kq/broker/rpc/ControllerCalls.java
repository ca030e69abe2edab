package io.kq.broker.rpc;

import io.grpc.Channel;
import io.grpc.Context;
import io.grpc.MethodDescriptor;
import io.kq.broker.request.admin.ActiveController;
import io.kq.broker.request.route.OutcomeDoubt;
import io.kq.broker.request.route.Router;
import io.kq.metadata.MetadataQuorum;
import io.kq.metadata.MetadataSource;
import io.kq.metadata.decision.MetadataOperation;
import io.kq.runtime.Clock;
import io.kq.runtime.EventLoop;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * The {@link ActiveController} for calls that bypass the request layer: this node's own operations,
 * and client requests that exist only in gRPC. Any thread; never blocks.
 */
public final class ControllerCalls {

    private final int nodeId;
    private final NodeChannels channels;
    private final ActiveController router;

    /**
     * Calls from this node.
     *
     * @param quorum empty while this node is no voter
     * @param forwards whether what clients ask for is passed on to other nodes
     * @param timers where pauses end
     */
    public ControllerCalls(
            int nodeId,
            MetadataSource metadata,
            Supplier<Optional<MetadataQuorum>> quorum,
            NodeChannels channels,
            boolean forwards,
            EventLoop timers,
            Clock clock) {
        this.nodeId = nodeId;
        this.channels = channels;
        this.router = new ActiveController(nodeId, metadata, quorum, forwards, timers, clock);
    }

    /**
     * Serves the current gRPC call here if this node is the active controller, and otherwise
     * forwards its request unchanged.
     */
    public <Q, A> CompletableFuture<A> forCaller(
            MethodDescriptor<Q, A> method,
            Q request,
            Function<MetadataQuorum, CompletableFuture<A>> local,
            Duration timeoutMax) {
        return router.forClient(
                CallContext.isForwarded(),
                CallContext.timeLeft(timeoutMax),
                call(
                        local,
                        (channel, left) ->
                                UnaryCall.forward(channel, method, request, left, nodeId)));
    }

    /**
     * Submits an operation of this node. It has no request id, so a retry can apply it again.
     *
     * @param request the operation as another node receives it
     */
    public <R, Q, A> CompletableFuture<R> submit(
            MetadataOperation<R> operation,
            MethodDescriptor<Q, A> method,
            Q request,
            Function<A, R> decode,
            Duration timeout) {
        return submit(operation, method, request, decode, timeout, new OutcomeDoubt());
    }

    /** The same, and records each attempt in {@code doubt}. */
    public <R, Q, A> CompletableFuture<R> submit(
            MetadataOperation<R> operation,
            MethodDescriptor<Q, A> method,
            Q request,
            Function<A, R> decode,
            Duration timeout,
            OutcomeDoubt doubt) {
        return router.within(
                timeout,
                call(
                        voter -> doubt.watch(voter.submit(Optional.empty(), operation)),
                        (channel, left) ->
                                doubt.watch(UnaryCall.ask(channel, method, request, left))
                                        .thenApply(decode)));
    }

    public int nodeId() {
        return nodeId;
    }

    /** The router that the request layer shares with these calls. */
    public ActiveController router() {
        return router;
    }

    private <A> Router.Call<MetadataQuorum, A> call(
            Function<MetadataQuorum, CompletableFuture<A>> local,
            BiFunction<Channel, Duration, CompletableFuture<A>> remote) {
        // Retries run on another thread, and must still carry the caller's trace headers.
        Context caller = Context.current();
        return new Router.Call<>(
                local,
                (controllerId, timeout) -> {
                    Context previous = caller.attach();
                    try {
                        return channels.toNode(controllerId)
                                .map(channel -> remote.apply(channel, timeout))
                                .orElseGet(() ->
                                        CompletableFuture.failedFuture(router.notController()));
                    } finally {
                        caller.detach(previous);
                    }
                });
    }
}
