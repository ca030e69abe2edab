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
 * The transaction API of one coordination shard, the counterpart of Kafka's transaction
 * coordinator. It serves the transactional ids that hash to the shard. It also accepts
 * transactional offset commits and transaction markers for the shard's groups. Any thread may call
 * it, and callbacks on its futures must not block.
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
     * Applies a request to a transactional id. Completes with the resulting status once that is
     * replicated. A request to commit also waits until the commit markers are written.
     */
    public CompletableFuture<TransactionStatus> submit(String id, TransactionRequest request) {
        return call(coordinator -> coordinator.transactions().handle(id, request));
    }

    /**
     * Adds a partition to a transaction at the request of the partition's leader (KIP-890).
     *
     * <p>If the partition is already in the transaction, this responds from local state, without a
     * log entry. That state is stale if this coordinator was deposed and the transaction has ended.
     * This is safe for a leader: its log has the producer's recent markers, and it rejects a write
     * to a transaction whose marker it has. A producer has no such check, so its requests must use
     * {@link #submit}.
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

    /**
     * Runs one step of taking a backup restore point. For that, all coordinators briefly delay
     * their commit markers, so that the backup has each transaction entirely or not at all.
     *
     * @return for the HOLD step, the groups in the transactions that committed since the WATCH step
     */
    public CompletableFuture<Set<String>> cut(CutStep step) {
        return call(coordinator -> coordinator.transactions().cut(step));
    }

    /** Returns the state of a transactional id, or empty if the id does not exist. */
    public CompletableFuture<Optional<Transaction>> describe(String id) {
        return call(coordinator ->
                coordinator.run(
                        ShardOperation.read(image ->
                                image.transactions()
                                        .get(id)
                                        .map(coordinator.transactions()::current))));
    }

    /**
     * The transactional ids after {@code afterId}, in order and without their participants.
     *
     * @param afterId empty for the first page
     */
    public CompletableFuture<List<Transaction>> list(String afterId, int limit) {
        return call(coordinator ->
                coordinator.run(
                        ShardOperation.read(
                                image -> page(image, coordinator.transactions(), afterId, limit))));
    }

    private static List<Transaction> page(
            ShardImage image, ShardTransactions transactions, String afterId, int limit) {
        return image.transactions().byId().tailMap(afterId, false).values().stream()
                .limit(limit)
                .map(one ->
                        new Transaction(
                                one.id(), transactions.current(one).status(), Participants.NONE))
                .toList();
    }

    /**
     * Handles TxnOffsetCommit for a group of this shard. It stores all of the offsets or none, and
     * they stay pending until {@link #writeMarker}.
     *
     * @param enlist calls {@link #submit} at the transaction's coordinator, to add the group to the
     *     transaction or to verify that it was added. It is called once, on the coordinator's loop.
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
        return loop.enqueued((coordinator, reply) -> {
            var _ =
                    work.apply(coordinator)
                            .whenComplete((value, failure) -> {
                                if (failure == null) {
                                    reply.complete(value);
                                } else {
                                    reply.completeExceptionally(failure);
                                }
                            });
        });
    }
}
