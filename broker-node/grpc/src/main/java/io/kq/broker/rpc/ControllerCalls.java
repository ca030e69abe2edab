package io.kq.broker.rpc;

import io.grpc.Channel;
import io.grpc.Context;
import io.kq.broker.request.admin.ActiveController;
import io.kq.broker.request.route.Router;
import io.kq.metadata.MetadataQuorum;
import io.kq.metadata.MetadataSource;
import io.kq.runtime.Clock;
import io.kq.runtime.EventLoop;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * The {@link ActiveController} for calls that exist only in gRPC: ISR proposals, producer id blocks
 * and voter changes. Any thread; never blocks.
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
     * One thing to be done.
     *
     * @param local asks this node's voter
     * @param remote asks the controller over its channel, within the given time
     */
    public record Work<A>(
            Function<MetadataQuorum, CompletableFuture<A>> local,
            BiFunction<Channel, Duration, CompletableFuture<A>> remote) {}

    /** Does it for a client; {@link CallContext} says how much time there is. */
    public <A> CompletableFuture<A> forCaller(Work<A> work, Duration bound) {
        return router.forClient(CallContext.isForwarded(), CallContext.timeLeft(bound), call(work));
    }

    /** Does it for this node itself. */
    public <A> CompletableFuture<A> within(Duration time, Work<A> work) {
        return router.within(time, call(work));
    }

    /** This node's id, for the header of what is forwarded. */
    public int nodeId() {
        return nodeId;
    }

    /** The router that the request layer shares with these calls. */
    public ActiveController router() {
        return router;
    }

    private <A> Router.Call<MetadataQuorum, A> call(Work<A> work) {
        // Retries run on another thread, and must still carry the caller's trace headers.
        Context caller = Context.current();
        return new Router.Call<>(
                work.local(),
                (controllerId, timeout) -> {
                    Context previous = caller.attach();
                    try {
                        return channels.toNode(controllerId)
                                .map(channel -> work.remote().apply(channel, timeout))
                                .orElseGet(
                                        () ->
                                                CompletableFuture.failedFuture(
                                                        router.notController()));
                    } finally {
                        caller.detach(previous);
                    }
                });
    }
}
