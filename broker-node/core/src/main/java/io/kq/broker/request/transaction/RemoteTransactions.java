package io.kq.broker.request.transaction;

import io.kq.broker.request.group.RemoteCoordinator.Target;
import io.kq.metadata.completion.CutStep;
import io.kq.metadata.coordinator.TransactionalOffsets;
import io.kq.metadata.group.GroupError;
import io.kq.metadata.transaction.Marker;
import io.kq.metadata.transaction.Transaction;
import io.kq.metadata.transaction.TransactionRequest;
import io.kq.metadata.transaction.TransactionStatus;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/**
 * Calls the {@link io.kq.metadata.coordinator.TransactionCoordinator} of another node. Each method
 * makes one attempt, and its future fails with a {@link io.kq.protocol.RejectedException}. Any
 * thread; never blocks.
 */
public interface RemoteTransactions {

    CompletableFuture<TransactionStatus> submit(
            Target target, String id, TransactionRequest request);

    CompletableFuture<TransactionStatus> enlist(
            Target target, String id, TransactionRequest.Add add);

    CompletableFuture<Optional<Transaction>> describe(Target target, String id);

    CompletableFuture<List<Transaction>> list(Target target, int shard, String afterId);

    CompletableFuture<GroupError> commitOffsets(
            Target target, TransactionalOffsets offsets, short epoch, boolean verifyOnly);

    CompletableFuture<Void> writeMarker(Target target, String groupId, Marker marker);

    CompletableFuture<Set<String>> cut(Target target, int shard, CutStep step);
}
