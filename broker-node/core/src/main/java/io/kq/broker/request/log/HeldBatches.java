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
 * The batches of one produce stream for one partition that a worker must recompress, or check
 * against the schema registry. While any is held, later ones queue behind it, which keeps their
 * order. Their memory stays charged to the stream until they have an outcome. A cancelled stream
 * gives that charge back while its batches still wait, so the copies are charged to the heap as
 * well.
 */
final class HeldBatches {

    /** What a batch takes besides its bytes, with its listener. */
    private static final int BATCH_OVERHEAD_BYTES = 512;

    private record Held(PartitionLeader leader, Append append, boolean slow, Reservation memory) {}

    private final LogResources resources;
    private final TransactionGate transactions;
    private final HeapBudget budget;

    /** Guarded by this. The first is being checked, and leaves once it has been appended. */
    private final Deque<Held> queue = new ArrayDeque<>();

    HeldBatches(LogResources resources, TransactionGate transactions, RequestHeap heap) {
        this.resources = resources;
        this.transactions = transactions;
        this.budget = HeapBudget.within(heap);
    }

    synchronized boolean isEmpty() {
        return queue.isEmpty();
    }

    /**
     * Copies the batch, whose listener then gets its outcome from another thread.
     *
     * @param slow see {@link io.kq.log.BatchValidator#isSlow}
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
        Held held =
                new Held(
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

    private void start(Held held) {
        SchemaGate gate = resources.gate();
        Executor workers = held.slow() ? gate::executeCostly : gate::execute;
        var unused =
                CompletableFuture.completedFuture(held)
                        .thenComposeAsync(this::checkAndAppend, workers)
                        .whenComplete(
                                (done, failure) ->
                                        finish(
                                                failure == null
                                                        ? null
                                                        : SchemaGate.rejection(failure)));
    }

    private CompletableFuture<Void> checkAndAppend(Held held) {
        BatchBytes stored =
                held.leader()
                        .validator()
                        .validate(held.append().batch(), resources.clock().epochMillis());
        return resources
                .gate()
                .admit(held.leader(), stored)
                .thenRun(
                        () -> {
                            BatchAppender appender =
                                    new BatchAppender(resources, ProduceRules.GRPC, transactions);
                            appender.begin();
                            appender.add(held.leader(), held.append(), stored);
                            appender.end();
                        });
    }

    /** A retriable failure takes the batches behind it along: each would wait as long in vain. */
    private void finish(@Nullable RejectedException rejection) {
        List<Held> finished = new ArrayList<>();
        Held next;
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
