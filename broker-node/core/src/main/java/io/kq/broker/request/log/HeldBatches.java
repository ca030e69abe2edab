package io.kq.broker.request.log;

import io.kq.broker.partition.PartitionLeader;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.memory.HeapBudget;
import io.kq.protocol.memory.HeapBudget.Reservation;
import io.kq.protocol.record.BatchBytes;
import io.kq.runtime.heap.RequestHeap;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/**
 * Queues the batches of one gRPC produce stream and partition that a worker thread must recompress
 * or check against the schema registry. While the queue is not empty, later batches join it, which
 * preserves their order. Workers process one batch of the queue at a time. Thread-safe.
 *
 * <p>A batch stays charged to its stream until it has an outcome. A cancelled stream releases that
 * charge while its batches are still queued, so the copies are also charged to the node's request
 * heap.
 */
final class HeldBatches {

    /** The estimated memory of a queued batch and its listener, in addition to its bytes. */
    private static final int BATCH_OVERHEAD_BYTES = 512;

    private record QueuedBatch(
            PartitionLeader leader, Append append, boolean slow, Reservation memory) {}

    private final LogResources resources;
    private final TransactionGate transactions;
    private final HeapBudget budget;

    /** Guarded by this. The head is being processed, and is removed once appended or rejected. */
    private final Deque<QueuedBatch> queue = new ArrayDeque<>();

    HeldBatches(LogResources resources, TransactionGate transactions, RequestHeap heap) {
        this.resources = resources;
        this.transactions = transactions;
        this.budget = HeapBudget.within(heap);
    }

    synchronized boolean isEmpty() {
        return queue.isEmpty();
    }

    /**
     * Queues a copy of the batch. Its listener receives the outcome on another thread.
     *
     * @param slow whether validation is expensive, so that it runs in the separate pool for such
     *     batches
     * @throws RejectedException OVERLOADED; the listener is not called
     */
    void add(PartitionLeader leader, Append append, boolean slow) {
        int bytes = append.batch().sizeBytes() + BATCH_OVERHEAD_BYTES;
        Reservation memory = budget.open("The batch");
        if (!memory.tryAdd(bytes, RequestHeap.Priority.NORMAL)) {
            throw new RejectedException(
                    ErrorCode.OVERLOADED,
                    "the node has no memory for a batch that waits to be validated");
        }
        QueuedBatch held =
                new QueuedBatch(
                        leader,
                        new Append(
                                BatchBytes.of(append.batch().toContiguous()),
                                append.acks(),
                                append.timeoutNanos(),
                                append.listener(),
                                append.transaction()),
                        slow,
                        memory);
        synchronized (this) {
            queue.add(held);
            if (queue.size() > 1) {
                return;
            }
        }
        start(held);
    }

    private void start(QueuedBatch held) {
        SchemaGate gate = resources.gate();
        Executor workers = held.slow() ? gate::executeCostly : gate::execute;
        var _ =
                CompletableFuture.completedFuture(held)
                        .thenComposeAsync(this::checkAndAppend, workers)
                        .whenComplete((done, failure) ->
                                finish(failure == null ? null : SchemaGate.rejection(failure)));
    }

    private CompletableFuture<Void> checkAndAppend(QueuedBatch held) {
        return new BatchAppender(resources, ProduceRules.GRPC, transactions)
                .checkAndAppend(held.leader(), held.append());
    }

    /**
     * Removes the head of the queue and starts the next batch. A retriable failure also rejects all
     * queued batches, because each would wait just as long and then fail too.
     */
    private void finish(@Nullable RejectedException rejection) {
        List<QueuedBatch> finished = new ArrayList<>();
        QueuedBatch next;
        synchronized (this) {
            do {
                finished.add(queue.remove());
            } while (rejection != null && rejection.code().isRetriable() && !queue.isEmpty());
            next = queue.peek();
        }
        finished.forEach(held -> held.memory().close());
        if (rejection != null) {
            finished.forEach(held -> held.append().listener().onRejected(rejection));
        }
        finished.get(0).append().listener().onTurnEnd();
        if (next != null) {
            start(next);
        }
    }
}
