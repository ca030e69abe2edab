package io.kq.broker.request.admin;

import io.kq.broker.request.RequestContext;
import io.kq.broker.request.route.Router.Call;
import io.kq.metadata.MetadataQuorum;
import io.kq.metadata.decision.MetadataOperation;
import io.kq.metadata.image.MetadataImage;
import io.kq.runtime.RandomSource;
import java.time.Duration;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * Submits metadata changes to the active controller. A request id makes a change apply exactly
 * once, however often it is retried. The result then waits briefly until this node's image includes
 * the change, so that a client reads its own writes.
 *
 * <p>The caller authorizes and audits. Any thread may call this class, and it never blocks.
 */
public final class MetadataChanges {

    /** The timeout of requests without a deadline. */
    static final Duration TIMEOUT = Duration.ofSeconds(30);

    /** How long this node's image may lag before the client gets its response anyway. */
    private static final Duration CATCH_UP_TIMEOUT = Duration.ofSeconds(2);

    private final ActiveController active;
    private final RemoteController remote;
    private final ImageWaits waits;
    private final RandomSource random;

    public MetadataChanges(
            ActiveController active,
            RemoteController remote,
            ImageWaits waits,
            RandomSource random) {
        this.active = active;
        this.remote = remote;
        this.waits = waits;
        this.random = random;
    }

    /**
     * Generates an id for a request that has none, so that this node's own retries are
     * deduplicated.
     */
    public UUID newRequestId() {
        return random.nextUuid();
    }

    /**
     * Applies one change.
     *
     * @return fails with the rejections that {@code operation} documents, or with NOT_CONTROLLER,
     *     QUORUM_LOST or UNREACHABLE when the deadline expires
     */
    public <R> CompletableFuture<Applied<R>> submit(
            RequestContext context, UUID requestId, MetadataOperation<R> operation) {
        return call(
                context,
                TIMEOUT,
                voter ->
                        voter.submit(Optional.of(requestId), operation)
                                .thenApply(reply -> new Applied<>(reply, voter.image().index())),
                new ControllerRequest.Submit<>(requestId, operation),
                applied -> image -> image.index() >= applied.version());
    }

    /** Waits until this node's live settings reflect a change that its image already includes. */
    <R> CompletableFuture<Applied<R>> inEffect(Applied<R> applied) {
        return waits.untilDelivered(applied.version(), CATCH_UP_TIMEOUT)
                .thenApply(delivered -> applied);
    }

    /**
     * Runs a call at the active controller.
     *
     * @param local the call if this node is the active controller
     * @param forwarded the call if another node is
     * @param visible whether an image includes the result
     */
    <A> CompletableFuture<A> call(
            RequestContext context,
            Duration timeoutMax,
            Function<MetadataQuorum, CompletableFuture<A>> local,
            ControllerRequest<A> forwarded,
            Function<A, Predicate<MetadataImage>> visible) {
        Call<MetadataQuorum, A> call =
                new Call<>(
                        local,
                        (controllerId, timeout) ->
                                remote.send(
                                        new RemoteController.Attempt(
                                                controllerId, timeout, context),
                                        forwarded));
        return active.forClient(context, timeoutMax, call)
                .thenCompose(result ->
                        waits.until(visible.apply(result), CATCH_UP_TIMEOUT)
                                .thenApply(caughtUp -> result));
    }
}
