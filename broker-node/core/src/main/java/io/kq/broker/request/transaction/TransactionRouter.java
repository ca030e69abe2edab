package io.kq.broker.request.transaction;

import static java.util.concurrent.CompletableFuture.completedFuture;
import static java.util.concurrent.CompletableFuture.failedFuture;

import io.kq.broker.request.RequestContext;
import io.kq.broker.request.Retries;
import io.kq.broker.request.group.Coordinators;
import io.kq.broker.request.log.TransactionEnlister;
import io.kq.broker.request.route.OutcomeDoubt;
import io.kq.metadata.completion.CutStep;
import io.kq.metadata.coordinator.CommitOutcome;
import io.kq.metadata.coordinator.CoordinatorLoop;
import io.kq.metadata.coordinator.TransactionalOffsets;
import io.kq.metadata.group.GroupError;
import io.kq.metadata.image.MetadataImage;
import io.kq.metadata.record.Capability;
import io.kq.metadata.transaction.Marker;
import io.kq.metadata.transaction.Participants;
import io.kq.metadata.transaction.ProducerEpoch;
import io.kq.metadata.transaction.Transaction;
import io.kq.metadata.transaction.TransactionKey;
import io.kq.metadata.transaction.TransactionRequest;
import io.kq.metadata.transaction.TransactionStatus;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.TopicIdPartition;
import io.kq.runtime.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Runs validated and authorized requests at the coordinator of their transactional id or group, on
 * this node or another. A client's request is forwarded as {@link Coordinators} allows. Any thread;
 * never blocks.
 */
public final class TransactionRouter implements TransactionEnlister {

    /** The transactional ids in one response of a coordinator. */
    static final int PAGE_SIZE = 1000;

    /**
     * For a node's own calls. Longer than a coordinator waits for markers, and short enough that a
     * frozen coordinator delays the caller no longer than its replacement takes.
     */
    private static final Duration INTERNAL_TIMEOUT = Duration.ofSeconds(3);

    private final Coordinators coordinators;
    private final RemoteTransactions remote;
    private final Supplier<MetadataImage> metadata;
    private final RequestContext internal;

    /** A router that takes topics from the images of {@code metadata}. */
    public TransactionRouter(
            Coordinators coordinators,
            RemoteTransactions remote,
            Supplier<MetadataImage> metadata,
            Clock clock) {
        this.coordinators = coordinators;
        this.remote = remote;
        this.metadata = metadata;
        this.internal = RequestContext.internal("transaction", clock);
    }

    Coordinators coordinators() {
        return coordinators;
    }

    MetadataImage image() {
        return metadata.get();
    }

    /** Older nodes do not serve these calls, so the level is checked before any is made. */
    void requireFeature() {
        Capability.TRANSACTIONS.require(image().cluster().metadataVersion(), "A transaction");
    }

    /**
     * Decides a request at the transactional id's coordinator. An error is indefinite if an earlier
     * attempt may have taken effect: a producer can be fenced between a commit and its retry.
     */
    public CompletableFuture<TransactionStatus> submit(
            RequestContext context, String id, TransactionRequest request) {
        requireFeature();
        OutcomeDoubt doubt = new OutcomeDoubt();
        return doubt.applyTo(
                coordinators.call(
                        context,
                        coordinators.shardOf(id),
                        loop -> doubt.watch(loop.transactions().submit(id, request)),
                        (groups, target) -> doubt.watch(remote.submit(target, id, request))));
    }

    /** Decides the request of a partition on another node that accepts a stale confirmation. */
    public CompletableFuture<TransactionStatus> enlistForPeer(
            RequestContext context, String id, TransactionRequest.Add add) {
        requireFeature();
        return coordinators.call(
                context,
                coordinators.shardOf(id),
                loop -> loop.transactions().enlist(id, add),
                (groups, target) -> remote.enlist(target, id, add));
    }

    /** Empty if the id does not exist. */
    public CompletableFuture<Optional<Transaction>> describe(RequestContext context, String id) {
        requireFeature();
        return coordinators.call(
                context,
                coordinators.shardOf(id),
                loop -> loop.transactions().describe(id),
                (groups, target) -> remote.describe(target, id));
    }

    /** One page of a shard's ids. A page that is not full is the last. */
    public CompletableFuture<List<Transaction>> list(
            RequestContext context, int shard, String afterId) {
        Function<CoordinatorLoop, CompletableFuture<List<Transaction>>> here =
                loop -> loop.transactions().list(afterId, PAGE_SIZE);
        Coordinators.Forwarded<List<Transaction>> elsewhere =
                (groups, target) -> remote.list(target, shard, afterId);
        return context.isForwarded()
                ? coordinators.call(context, shard, here, elsewhere)
                : coordinators.callAnywhere(context, shard, here, elsewhere);
    }

    /** Has a shard's coordinator take a step in the cut of a restore point. */
    public CompletableFuture<Set<String>> cut(RequestContext context, int shard, CutStep step) {
        Function<CoordinatorLoop, CompletableFuture<Set<String>>> here =
                loop -> loop.transactions().cut(step);
        Coordinators.Forwarded<Set<String>> elsewhere =
                (groups, target) -> remote.cut(target, shard, step);
        return context.isForwarded()
                ? coordinators.call(context, shard, here, elsewhere)
                : coordinators.callAnywhere(context, shard, here, elsewhere);
    }

    /** Stores pending offsets at the group's coordinator, which enlists the group first. */
    public CompletableFuture<GroupError> commitOffsets(
            RequestContext context, TransactionalOffsets offsets, short epoch, boolean verifyOnly) {
        requireFeature();
        TransactionRequest.Add add =
                new TransactionRequest.Add(
                        new ProducerEpoch(offsets.producerId(), epoch),
                        Participants.ofGroup(offsets.groupId()),
                        verifyOnly);
        return coordinators.call(
                context,
                coordinators.shardOf(offsets.groupId()),
                loop ->
                        loop.transactions()
                                .commitOffsets(
                                        offsets,
                                        () ->
                                                enlist(
                                                        offsets.transactionalId(),
                                                        add,
                                                        /* acceptsStale= */ false))
                                .thenApply(CommitOutcome::error),
                (groups, target) -> remote.commitOffsets(target, offsets, epoch, verifyOnly));
    }

    /** Applies a marker at the group's coordinator. */
    public CompletableFuture<Void> writeMarker(
            RequestContext context, String groupId, Marker marker) {
        return coordinators.call(
                context,
                coordinators.shardOf(groupId),
                loop -> loop.transactions().writeMarker(groupId, marker),
                (groups, target) -> remote.writeMarker(target, groupId, marker));
    }

    /** The same for a coordinator of this node, whether or not clients' requests are forwarded. */
    CompletableFuture<Void> writeMarker(String groupId, Marker marker) {
        return coordinators.callAnywhere(
                internal.withTimeout(INTERNAL_TIMEOUT),
                coordinators.shardOf(groupId),
                loop -> loop.transactions().writeMarker(groupId, marker),
                (groups, target) -> remote.writeMarker(target, groupId, marker));
    }

    @Override
    public CompletableFuture<Integer> enlist(
            String transactionalId,
            long producerId,
            short epoch,
            TopicIdPartition partition,
            boolean verifyOnly,
            boolean acceptsStale) {
        MetadataImage image = image();
        if (image.topic(partition.topicId()).isEmpty()) {
            return failedFuture(
                    new RejectedException(
                            ErrorCode.TOPIC_NOT_FOUND,
                            "The topic of " + partition + " does not exist."));
        }
        TransactionRequest.Add add =
                new TransactionRequest.Add(
                        new ProducerEpoch(producerId, epoch),
                        Participants.of(List.of(partition), image.index()),
                        verifyOnly);
        return completedFuture(transactionalId)
                .thenCompose(id -> enlist(TransactionLimits.id(id), add, acceptsStale))
                .thenApply(TransactionKey::number);
    }

    private CompletableFuture<TransactionKey> enlist(
            String id, TransactionRequest.Add add, boolean acceptsStale) {
        return coordinators
                .callAnywhere(
                        internal.withTimeout(INTERNAL_TIMEOUT),
                        coordinators.shardOf(id),
                        loop ->
                                acceptsStale
                                        ? loop.transactions().enlist(id, add)
                                        : loop.transactions().submit(id, add),
                        (groups, target) ->
                                acceptsStale
                                        ? remote.enlist(target, id, add)
                                        : remote.submit(target, id, add))
                .exceptionallyCompose(failure -> failedFuture(forWriter(failure)))
                .thenApply(TransactionStatus::latest);
    }

    /** Whatever became of the enlisting, the write has not happened, and may be sent again. */
    private static Throwable forWriter(Throwable failure) {
        return Retries.rejection(failure)
                .filter(error -> !error.definite() || error.code() == ErrorCode.DEADLINE_EXCEEDED)
                .<Throwable>map(error ->
                        new RejectedException(
                                ErrorCode.NOT_READY,
                                "The transaction coordinator is not available: "
                                        + error.getMessage()))
                .orElse(failure);
    }
}
