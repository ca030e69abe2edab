package io.kq.broker.request.admin;

import io.kq.broker.request.RequestContext;
import io.kq.broker.request.RequestOrigin;
import io.kq.broker.request.route.Role;
import io.kq.broker.request.route.Router;
import io.kq.broker.request.route.Router.Call;
import io.kq.metadata.MetadataQuorum;
import io.kq.metadata.MetadataSource;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.runtime.Clock;
import io.kq.runtime.EventLoop;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/**
 * Routes calls to the active controller, on this node or another. While there is no controller, or
 * it changes, a call is retried until its deadline, so every call must be idempotent. Any thread
 * may call this class, and it never blocks.
 */
public final class ActiveController implements Role<MetadataQuorum> {

    private final int nodeId;
    private final MetadataSource metadata;
    private final Supplier<Optional<MetadataQuorum>> quorum;
    private final boolean forwardEnabled;
    private final Router router;

    /**
     * Routes the calls of node {@code nodeId}.
     *
     * @param quorum empty while this node is not a voter
     * @param forwardEnabled the setting {@code forward.enabled}
     */
    public ActiveController(
            int nodeId,
            MetadataSource metadata,
            Supplier<Optional<MetadataQuorum>> quorum,
            boolean forwardEnabled,
            EventLoop timers,
            Clock clock) {
        this.nodeId = nodeId;
        this.metadata = metadata;
        this.quorum = quorum;
        this.forwardEnabled = forwardEnabled;
        this.router = new Router(timers, clock);
    }

    /** Runs a call for a client, for at most {@code timeoutMax}. */
    <A> CompletableFuture<A> forClient(
            RequestContext context, Duration timeoutMax, Call<MetadataQuorum, A> call) {
        Duration timeout = context.timeLeft(timeoutMax);
        // Kafka clients send most admin requests to any broker and rely on it to forward them. This
        // node's internal requests cannot follow NOT_CONTROLLER either.
        return context.origin().protocol() != RequestOrigin.Protocol.GRPC
                ? within(timeout, call)
                : forClient(context.isForwarded(), timeout, call);
    }

    /**
     * Runs a call for a client that can follow NOT_CONTROLLER itself.
     *
     * @param forwarded whether another node forwarded the request
     */
    public <A> CompletableFuture<A> forClient(
            boolean forwarded, Duration timeout, Call<MetadataQuorum, A> call) {
        return forwardEnabled && !forwarded ? within(timeout, call) : router.locally(this, call);
    }

    /** Runs a call at the active controller, and forwards it if that is another node. */
    public <A> CompletableFuture<A> within(Duration timeout, Call<MetadataQuorum, A> call) {
        return router.anywhere(this, call, timeout);
    }

    /** The error of a call that this node can neither serve nor forward. */
    public RejectedException notController() {
        int controllerId = metadata.controller().nodeId();
        return new RejectedException(
                ErrorCode.NOT_CONTROLLER,
                controllerId < 0
                        ? "no active controller is known"
                        : "node " + nodeId + " is not the active controller",
                true,
                controllerId < 0 ? Map.of() : Map.of("leader_id", Integer.toString(controllerId)));
    }

    @Override
    public Location<MetadataQuorum> locate() {
        Optional<MetadataQuorum> voter = quorum.get().filter(MetadataQuorum::isActiveController);
        if (voter.isPresent()) {
            return new Local<>(voter.get());
        }
        int controllerId = metadata.controller().nodeId();
        if (controllerId < 0 || controllerId == nodeId) {
            throw notController();
        }
        return new Remote<>(controllerId, this::notController);
    }

    @Override
    public boolean isHeldBy(int controllerId) {
        return metadata.controller().nodeId() == controllerId;
    }

    @Override
    public RejectedException lostBy(int controllerId) {
        return new RejectedException(
                ErrorCode.NOT_CONTROLLER,
                "node " + controllerId + " did not respond and is no longer the active controller");
    }
}
