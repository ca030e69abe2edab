package io.kq.metadata.coordinator;

import io.kq.metadata.transaction.Transaction;
import io.kq.metadata.transaction.TransactionRequest;
import io.kq.metadata.transaction.TransactionState;
import io.kq.metadata.transaction.TransactionStatus;
import io.kq.protocol.TopicIdPartition;
import io.kq.runtime.EventLoop;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/**
 * Batches the requests that add the first partitions to a transaction, so that they share one log
 * entry. Loop thread only.
 *
 * <p>With KIP-890, each partition leader asks the coordinator to add its partition. The requests
 * for one flush of a producer therefore arrive a moment apart, and all but the first would wait for
 * two log entries. To avoid that, requests are delayed until they cover as many partitions as the
 * producer's previous transaction had, but no longer than the last request took to commit.
 */
final class FirstWrites {
    private static final Duration WAIT_MAX = Duration.ofMillis(2);

    private record DelayedAdds(
            Set<TopicIdPartition> partitions, CompletableFuture<Void> released) {}

    private final CoordinatorPorts ports;

    /** The delayed requests by transactional id. An entry is removed at the first response. */
    private final Map<String, DelayedAdds> byId = new HashMap<>();

    /** How long the last request took from the end of its delay to its response. */
    private long decisionNanos;

    FirstWrites(CoordinatorPorts ports) {
        this.ports = ports;
    }

    /**
     * Calls {@code decide} now, or once the requests for the other expected partitions have arrived
     * or the delay has elapsed.
     */
    CompletableFuture<TransactionStatus> add(
            String id,
            TransactionRequest.Add add,
            Supplier<CompletableFuture<TransactionStatus>> decide) {
        int expected = expectedCount(id, add);
        if (expected <= 1 || decisionNanos == 0) {
            return timed(decide);
        }
        DelayedAdds delayed = byId.computeIfAbsent(id, first -> begin());
        delayed.partitions().addAll(add.participants().partitions());
        CompletableFuture<TransactionStatus> response =
                delayed.released().thenCompose(released -> timed(decide));
        if (delayed.partitions().size() >= expected) {
            delayed.released().complete(null);
        }
        return response.whenComplete((status, failure) -> byId.remove(id, delayed));
    }

    /**
     * Returns the partition count of the producer's previous transaction, or 0 if it is unknown. It
     * is known only shortly after a commit: the stored state remains PREPARE_COMMIT, with its
     * participants, until the next tick or the next request that adds a partition.
     */
    private int expectedCount(String id, TransactionRequest.Add add) {
        Transaction last = ports.committed().get().transactions().get(id).orElse(null);
        if (last == null || add.participants().partitions().isEmpty()) {
            return 0;
        }
        return last.state() == TransactionState.PREPARE_COMMIT
                        && last.status().marker().epochBumped()
                ? last.participants().partitions().size()
                : 0;
    }

    private DelayedAdds begin() {
        CompletableFuture<Void> released = new CompletableFuture<>();
        EventLoop.Cancellable timeout =
                ports.loop()
                        .schedule(
                                Duration.ofNanos(Math.min(decisionNanos, WAIT_MAX.toNanos())),
                                () -> released.complete(null));
        var _ = released.thenRun(timeout::cancel);
        return new DelayedAdds(new HashSet<>(), released);
    }

    private CompletableFuture<TransactionStatus> timed(
            Supplier<CompletableFuture<TransactionStatus>> decide) {
        long startNanos = ports.clock().nanoTime();
        return decide.get()
                .whenComplete(
                        (status, failure) -> decisionNanos = ports.clock().nanoTime() - startNanos);
    }
}
