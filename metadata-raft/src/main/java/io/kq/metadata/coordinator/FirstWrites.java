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
 * Lets the first writes of a transaction share one log entry. Loop thread only.
 *
 * <p>With KIP-890 each partition's leader adds its partition, so the requests for one flush of a
 * producer arrive a moment apart, and all but the first would wait for two entries. The first is
 * therefore held until there are as many as the producer's last transaction had partitions, but no
 * longer than an entry takes.
 */
final class FirstWrites {
    private static final Duration WAIT_MAX = Duration.ofMillis(2);

    private record Gathering(Set<TopicIdPartition> partitions, CompletableFuture<Void> released) {}

    private final CoordinatorPorts ports;

    /** Until the first request is answered. */
    private final Map<String, Gathering> byId = new HashMap<>();

    /** How long the last request took from its release to its response. */
    private long decisionNanos;

    FirstWrites(CoordinatorPorts ports) {
        this.ports = ports;
    }

    /** Calls {@code decide} now, or together with those of the transaction's other partitions. */
    CompletableFuture<TransactionStatus> add(
            String id,
            TransactionRequest.Add add,
            Supplier<CompletableFuture<TransactionStatus>> decide) {
        int expected = expectedCount(id, add);
        if (expected <= 1 || decisionNanos == 0) {
            return timed(decide);
        }
        Gathering gathering = byId.computeIfAbsent(id, first -> begin());
        gathering.partitions().addAll(add.participants().partitions());
        CompletableFuture<TransactionStatus> response =
                gathering.released().thenCompose(released -> timed(decide));
        if (gathering.partitions().size() >= expected) {
            gathering.released().complete(null);
        }
        return response.whenComplete((status, failure) -> byId.remove(id, gathering));
    }

    /**
     * A commit is stored as completing, with its participants, for a tick or until the next add.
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

    private Gathering begin() {
        CompletableFuture<Void> released = new CompletableFuture<>();
        EventLoop.Cancellable timeout =
                ports.loop()
                        .schedule(
                                Duration.ofNanos(Math.min(decisionNanos, WAIT_MAX.toNanos())),
                                () -> released.complete(null));
        var unused = released.thenRun(timeout::cancel);
        return new Gathering(new HashSet<>(), released);
    }

    private CompletableFuture<TransactionStatus> timed(
            Supplier<CompletableFuture<TransactionStatus>> decide) {
        long startNanos = ports.clock().nanoTime();
        return decide.get()
                .whenComplete(
                        (status, failure) -> decisionNanos = ports.clock().nanoTime() - startNanos);
    }
}
