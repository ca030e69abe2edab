package io.kq.metadata.coordinator;

import static java.util.concurrent.CompletableFuture.completedFuture;

import io.kq.metadata.completion.CutStep;
import io.kq.metadata.shard.ShardImage;
import io.kq.metadata.transaction.Marker;
import io.kq.metadata.transaction.Participants;
import io.kq.metadata.transaction.Transaction;
import io.kq.metadata.transaction.TransactionKey;
import io.kq.metadata.transaction.TransactionRequest;
import io.kq.metadata.transaction.TransactionState;
import io.kq.metadata.transaction.TransactionStatus;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * The transaction requests of one shard's coordinator: for the transactional ids of the shard, and
 * for its groups as participants. Any thread may call; the callbacks of the futures must not block.
 *
 * <p>Besides the errors of {@link TransactionErrors}, a future can fail with NOT_COORDINATOR,
 * QUORUM_LOST, OVERLOADED, MESSAGE_TOO_LARGE and UPGRADE_NEEDED.
 */
public final class TransactionCoordinator {

    private final CoordinatorLoop loop;
    private final Supplier<ShardImage> committed;

    TransactionCoordinator(CoordinatorLoop loop, Supplier<ShardImage> committed) {
        this.loop = loop;
        this.committed = committed;
    }

    /**
     * Completes with the resulting status once it is replicated. A commit also waits for its
     * markers.
     */
    public CompletableFuture<TransactionStatus> submit(String id, TransactionRequest request) {
        return call(coordinator -> coordinator.transactions().handle(id, request));
    }

    /**
     * Adds a partition on behalf of its leader, whose log has all the producer's recent markers. A
     * partition that is in the transaction already needs no log entry. This coordinator may be
     * deposed and the transaction over, but that is safe: the partition rejects the write if it has
     * the marker of that transaction number. A producer has no such check, so its own requests must
     * use {@link #submit}.
     */
    public CompletableFuture<TransactionStatus> enlist(String id, TransactionRequest.Add add) {
        Optional<TransactionStatus> open =
                add.participants().groups().isEmpty() ? including(id, add) : Optional.empty();
        return open.isPresent() ? completedFuture(open.get()) : submit(id, add);
    }

    private Optional<TransactionStatus> including(String id, TransactionRequest.Add add) {
        return committed
                .get()
                .transactions()
                .get(id)
                .filter(known -> known.state() == TransactionState.ONGOING)
                .filter(known -> known.participants().containsAll(add.participants()))
                .map(Transaction::status)
                .filter(status -> status.producer().equals(add.producer()));
    }

    /** Takes part in the cut of a restore point. */
    public CompletableFuture<Set<String>> cut(CutStep step) {
        return call(coordinator -> coordinator.transactions().cut(step));
    }

    /** Empty if the id does not exist. */
    public CompletableFuture<Optional<Transaction>> describe(String id) {
        return call(
                coordinator ->
                        coordinator.run(
                                ShardOperation.read(
                                        image ->
                                                image.transactions()
                                                        .get(id)
                                                        .map(
                                                                coordinator.transactions()
                                                                        ::current))));
    }

    /**
     * The transactional ids after {@code afterId}, in order and without their participants.
     *
     * @param afterId empty for the first page
     */
    public CompletableFuture<List<Transaction>> list(String afterId, int limit) {
        return call(
                coordinator ->
                        coordinator.run(
                                ShardOperation.read(
                                        image ->
                                                page(
                                                        image,
                                                        coordinator.transactions(),
                                                        afterId,
                                                        limit))));
    }

    private static List<Transaction> page(
            ShardImage image, ShardTransactions transactions, String afterId, int limit) {
        return image.transactions().byId().tailMap(afterId, false).values().stream()
                .limit(limit)
                .map(
                        one ->
                                new Transaction(
                                        one.id(),
                                        transactions.current(one).status(),
                                        Participants.NONE))
                .toList();
    }

    /**
     * Stores offsets as pending in a group of this shard, all or none.
     *
     * @param enlist adds the group to the producer's transaction, or verifies that it is in it, by
     *     {@link #submit} at that transaction's coordinator. Called once, on the loop.
     */
    public CompletableFuture<CommitOutcome> commitOffsets(
            TransactionalOffsets offsets, Supplier<CompletableFuture<TransactionKey>> enlist) {
        return call(coordinator -> coordinator.pendingOffsets().commit(offsets, enlist));
    }

    /** Commits or drops the transaction's pending offsets in a group of this shard. Idempotent. */
    public CompletableFuture<Void> writeMarker(String groupId, Marker marker) {
        return call(coordinator -> coordinator.pendingOffsets().resolve(groupId, marker))
                .thenAccept(found -> {});
    }

    private <R> CompletableFuture<R> call(Function<ActiveCoordinator, CompletableFuture<R>> work) {
        return loop.enqueued(
                (coordinator, reply) -> {
                    var unused =
                            work.apply(coordinator)
                                    .whenComplete(
                                            (value, failure) -> {
                                                if (failure == null) {
                                                    reply.complete(value);
                                                } else {
                                                    reply.completeExceptionally(failure);
                                                }
                                            });
                });
    }
}
