package io.kq.metadata.coordinator;

import static java.util.concurrent.CompletableFuture.completedFuture;
import static java.util.concurrent.CompletableFuture.failedFuture;

import io.kq.metadata.completion.CommitGate;
import io.kq.metadata.completion.MarkerDelivery;
import io.kq.metadata.completion.TransactionEnvironment;
import io.kq.metadata.shard.ShardImage;
import io.kq.metadata.shard.ShardRecord;
import io.kq.metadata.shard.TransactionRecord.TransactionChanged;
import io.kq.metadata.transaction.Transaction;
import io.kq.metadata.transaction.TransactionErrors;
import io.kq.metadata.transaction.TransactionState;
import io.kq.metadata.transaction.TransactionStatus;
import io.kq.protocol.RejectedException;
import io.kq.runtime.EventLoop;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * Writes the commit or abort markers of the transactions whose outcome a coordinator has stored. A
 * request that needs the markers to be written, such as the first of the producer's next
 * transaction, waits here for a short time. That spares the client the retries after
 * CONCURRENT_TRANSACTIONS.
 *
 * <p>Commit markers first pass the {@link CommitGate}. The gate is normally open. A backup closes
 * it briefly while it takes a restore point, so that the point has each commit in all its
 * partitions or in none. Used only on the coordinator's event loop.
 */
final class TransactionCompletions {

    private static final Duration WAIT_MAX = Duration.ofSeconds(2);
    private static final int WAITING_MAX = 100_000;

    /**
     * The writing of one transaction's markers, and the requests that wait for it, by ticket
     * number.
     */
    private record Completion(
            MarkerDelivery delivery, Map<Long, CompletableFuture<Void>> waiting) {}

    private final TransactionEnvironment environment;
    private final EventLoop loop;
    private final OperationQueue queue;
    private final CommitGate gate;
    private final Map<String, Completion> byId = new LinkedHashMap<>();
    private int waitingCount;
    private long nextTicket;

    TransactionCompletions(
            TransactionEnvironment environment, EventLoop loop, OperationQueue queue) {
        this.environment = environment;
        this.loop = loop;
        this.queue = queue;
        this.gate = new CommitGate(loop);
    }

    CommitGate gate() {
        return gate;
    }

    /**
     * Starts writing the transaction's markers if its committed state is PREPARE_COMMIT or
     * PREPARE_ABORT. In any other state, it stops tracking the transactional id.
     */
    void track(Transaction transaction) {
        String id = transaction.id();
        if (!transaction.state().isCompleting()) {
            byId.remove(id);
        } else if (find(id, transaction.status()).isEmpty()) {
            Map<Long, CompletableFuture<Void>> waiting = new LinkedHashMap<>();
            MarkerDelivery delivery =
                    new MarkerDelivery(
                            transaction,
                            environment,
                            loop,
                            () -> {
                                gate.onDelivered(id);
                                List.copyOf(waiting.values()).forEach(one -> one.complete(null));
                            });
            byId.put(id, new Completion(delivery, waiting));
            if (transaction.state() == TransactionState.PREPARE_COMMIT) {
                gate.admit(id, transaction.participants().groups(), delivery::start);
            } else {
                delivery.start();
            }
        }
    }

    private Optional<Completion> find(String id, TransactionStatus status) {
        return Optional.ofNullable(byId.get(id))
                .filter(one -> one.delivery().delivers(status.latest()));
    }

    /**
     * Returns the transaction in its completed state if all its markers are written, and otherwise
     * unchanged.
     */
    Transaction current(Transaction stored) {
        return isDelivered(stored) ? stored.with(stored.status().completed()) : stored;
    }

    private boolean isDelivered(Transaction stored) {
        return stored.state().isCompleting()
                && find(stored.id(), stored.status())
                        .filter(one -> one.delivery().isDone())
                        .isPresent();
    }

    /**
     * Completes when the transaction's markers are written. Fails with CONCURRENT_TRANSACTIONS
     * after {@link #WAIT_MAX}, or if too many requests are waiting.
     */
    CompletableFuture<Void> await(String id, TransactionStatus status) {
        Completion completion = find(id, status).orElse(null);
        if (completion == null || completion.delivery().isDone()) {
            return completedFuture(null);
        }
        if (waitingCount >= WAITING_MAX) {
            return failedFuture(TransactionErrors.stillCompleting(id));
        }
        CompletableFuture<Void> written = new CompletableFuture<>();
        EventLoop.Cancellable timeout =
                loop.schedule(
                        WAIT_MAX,
                        () -> written.completeExceptionally(TransactionErrors.stillCompleting(id)));
        long ticket = nextTicket++;
        completion.waiting().put(ticket, written);
        waitingCount++;
        return written.whenComplete((done, failure) -> {
            timeout.cancel();
            var _ = completion.waiting().remove(ticket);
            waitingCount--;
        });
    }

    /**
     * Stores the completed state of each transaction whose markers are written. Usually the
     * producer's next request has already stored it.
     */
    void flush() {
        for (Map.Entry<String, Completion> one : byId.entrySet()) {
            if (one.getValue().delivery().isDone()) {
                String id = one.getKey();
                var _ =
                        queue.run((image, nowMillis) ->
                                new ShardOperation.Decided<>(completionOf(id, image), true));
            }
        }
    }

    private List<ShardRecord> completionOf(String id, ShardImage image) {
        return image.transactions().get(id).filter(this::isDelivered).stream()
                .<ShardRecord>map(stored -> new TransactionChanged(id, stored.status().completed()))
                .toList();
    }

    /** Stops writing markers, and fails the waiting requests. */
    void end(RejectedException why) {
        for (Completion completion : List.copyOf(byId.values())) {
            completion.delivery().cancel();
            List.copyOf(completion.waiting().values())
                    .forEach(one -> one.completeExceptionally(why));
        }
        byId.clear();
        gate.open();
    }
}
