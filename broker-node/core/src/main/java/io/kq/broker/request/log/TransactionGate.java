package io.kq.broker.request.log;

import io.kq.broker.partition.PartitionLeader;
import io.kq.broker.partition.ack.PendingAppend;
import io.kq.log.producer.AppendOrigin;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.TopicIdPartition;
import io.kq.protocol.memory.HeapBudget;
import io.kq.protocol.memory.HeapBudget.Reservation;
import io.kq.protocol.record.BatchBytes;
import io.kq.protocol.record.RecordBatchHeader;
import io.kq.runtime.Bugs;
import io.kq.runtime.heap.HeapLimit;
import io.kq.runtime.heap.MemoryPlan;
import io.kq.runtime.heap.RequestHeap;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Holds the batch that would open a transaction in a partition until the coordinator has confirmed
 * that the partition is part of it (KIP-890).
 *
 * <p>Held batches wait in a lane, a queue for one producer and partition leader. That producer's
 * later batches for the partition join the lane from any connection, which preserves their order.
 * No other batch waits. Any thread may call the gate, and it never blocks.
 */
final class TransactionGate {

    /**
     * The most batches in one lane. A producer has up to five batches in flight, and may resend
     * them on new connections.
     */
    static final int LANE_BATCHES_MAX = 64;

    /** The estimated memory of a held batch, in addition to its bytes. */
    private static final int BATCH_OVERHEAD_BYTES = 512;

    /** Adds a partition to a transaction at its coordinator, or verifies that it is part of it. */
    private final TransactionEnlister enlister;

    private final Supplier<BatchAppender> appenders;
    private final long heldBytesMax;
    private final HeapBudget budget = HeapBudget.within(RequestHeap.PROCESS);
    private final FirstSequences firstSequences = new FirstSequences();

    /** A lane exists until all its batches are appended or rejected. Modified under this lock. */
    private final Map<Lane, Deque<Held>> lanes = new ConcurrentHashMap<>();

    private record Lane(PartitionLeader leader, long producerId) {}

    /** A batch with its own copy of its bytes. */
    private record Held(
            PendingAppend offer,
            Append.Listener listener,
            TransactionClaim claim,
            Reservation memory) {
        RecordBatchHeader header() {
            return offer.batch().header();
        }

        boolean isOfSameTransaction(Held other) {
            return claim.equals(other.claim)
                    && header().producerEpoch() == other.header().producerEpoch();
        }
    }

    TransactionGate(
            TransactionEnlister enlister, Supplier<BatchAppender> appenders, MemoryPlan memory) {
        this.heldBytesMax = memory.limit(HeapLimit.UNCONFIRMED_BATCH_BYTES);
        this.enlister = enlister;
        this.appenders = appenders;
    }

    /** Whether a transactional batch must be passed to {@link #hold}. */
    boolean mustHold(PartitionLeader leader, RecordBatchHeader header) {
        return lanes.containsKey(new Lane(leader, header.producerId()))
                || leader.reads().needsEnlisting(header);
    }

    /**
     * Queues a copy of the batch. Its listener receives the outcome.
     *
     * @throws RejectedException OVERLOADED; the listener is not called
     */
    void hold(
            PartitionLeader leader,
            PendingAppend offer,
            Append.Listener listener,
            TransactionClaim claim) {
        BatchBytes copy = BatchBytes.of(offer.batch().toContiguous());
        Append.Listener once = new SingleOutcome(listener);
        PendingAppend owned =
                new PendingAppend(
                        offer.batch().isValidated() ? copy.validated() : copy,
                        offer.wanted(),
                        offer.timeoutNanos(),
                        offer.listener() == null ? null : once,
                        offer.needsMinIsr(),
                        offer.origin());
        Lane lane = new Lane(leader, copy.header().producerId());
        if (enqueue(lane, new Held(owned, once, claim, budget.open("The batch")))) {
            advance(lane);
        }
    }

    /** Returns whether the lane is new. */
    private synchronized boolean enqueue(Lane lane, Held batch) {
        Deque<Held> waiting = lanes.get(lane);
        long heldBytes = budget.usedBytes();
        boolean full = heldBytes > 0 && heldBytes + cost(batch) > heldBytesMax;
        if (full
                || (waiting != null && waiting.size() >= LANE_BATCHES_MAX)
                || !batch.memory().tryAdd(cost(batch), RequestHeap.Priority.NORMAL)) {
            throw new RejectedException(
                    ErrorCode.OVERLOADED,
                    "too many batches are waiting for the transaction coordinator");
        }
        lanes.computeIfAbsent(lane, created -> new ArrayDeque<>()).add(batch);
        return waiting == null;
    }

    private static long cost(Held batch) {
        return BATCH_OVERHEAD_BYTES
                + batch.offer().batch().sizeBytes()
                + 2L * batch.claim().transactionalId().length();
    }

    /**
     * Takes the leading batches of the same transaction, which one confirmation covers. Removes the
     * lane if it is empty.
     */
    private synchronized List<Held> takeSameTransaction(Lane lane) {
        Deque<Held> waiting = lanes.getOrDefault(lane, new ArrayDeque<>());
        List<Held> batches = new ArrayList<>();
        while (!waiting.isEmpty()
                && (batches.isEmpty() || waiting.getFirst().isOfSameTransaction(batches.get(0)))) {
            batches.add(waiting.removeFirst());
        }
        if (batches.isEmpty()) {
            lanes.remove(lane);
        }
        return batches;
    }

    /**
     * Processes a lane until it is empty or waits for the coordinator. Only one thread does so at a
     * time.
     */
    private void advance(Lane lane) {
        for (List<Held> next = takeSameTransaction(lane);
                !next.isEmpty();
                next = takeSameTransaction(lane)) {
            List<Held> batches = next;
            CompletableFuture<?> done =
                    CompletableFuture.completedFuture(batches.get(0))
                            .thenCompose(first -> confirmWithCoordinator(lane, first))
                            .handle((origin, failure) -> finish(lane, batches, origin, failure));
            if (!done.isDone()) {
                CompletableFuture<?> _ = done.whenComplete((result, bug) -> advance(lane));
                return;
            }
        }
    }

    private CompletableFuture<AppendOrigin> confirmWithCoordinator(Lane lane, Held first) {
        PartitionLeader leader = lane.leader();
        RecordBatchHeader header = first.header();
        if (!leader.isLeading() || !leader.reads().needsEnlisting(header)) {
            return CompletableFuture.completedFuture(AppendOrigin.PRODUCER);
        }
        TransactionClaim claim = first.claim();
        TopicIdPartition partition =
                new TopicIdPartition(leader.topicId(), leader.partition().partition());
        // Unless verifyOnly is set, each transaction has its own producer epoch, so its sequences
        // start at 0.
        int sequenceMax =
                claim.verifyOnly()
                        ? firstSequences.offer(partition, leader.leaderEpoch(), header)
                        : 0;
        boolean acceptsStale = leader.reads().detectsStaleConfirmation(header.producerId());
        return enlister.enlist(
                        claim.transactionalId(),
                        header.producerId(),
                        header.producerEpoch(),
                        partition,
                        claim.verifyOnly(),
                        acceptsStale)
                .thenApply(number -> {
                    firstSequences.confirm(partition, leader.leaderEpoch(), header);
                    return new AppendOrigin.Enlisted(number, sequenceMax, acceptsStale);
                });
    }

    private boolean finish(
            Lane lane,
            List<Held> batches,
            @Nullable AppendOrigin origin,
            @Nullable Throwable failure) {
        try {
            if (origin == null) {
                RejectedException rejection = toProduceError(failure);
                batches.forEach(batch -> batch.listener().onRejected(rejection));
            } else {
                append(lane.leader(), batches, origin);
            }
            batches.forEach(batch -> batch.listener().onTurnEnd());
        } catch (RuntimeException bug) {
            Bugs.report(
                    "Failed to append transactional batches partition=" + lane.leader().partition(),
                    bug);
            batches.forEach(batch -> batch.listener().onRejected(internalError().indefinite()));
            batches.forEach(batch -> batch.listener().onTurnEnd());
        } finally {
            batches.forEach(batch -> batch.memory().close());
        }
        return true;
    }

    private void append(PartitionLeader leader, List<Held> batches, AppendOrigin origin) {
        BatchAppender appender = appenders.get();
        appender.begin();
        try {
            for (Held batch : batches) {
                appender.add(
                        leader,
                        batch.offer().with(batch.offer().batch(), origin),
                        batch.listener());
            }
        } finally {
            appender.end();
        }
    }

    /**
     * Converts a failed confirmation into a definite rejection, since nothing was appended.
     * Transient errors become NOT_ENOUGH_REPLICAS, because producers do not retry a coordinator
     * error from a partition leader.
     */
    private static RejectedException toProduceError(@Nullable Throwable failure) {
        Throwable cause = failure instanceof CompletionException ? failure.getCause() : failure;
        if (!(cause instanceof RejectedException rejection)) {
            Bugs.report("Failed to ask the transaction coordinator", cause);
            return internalError();
        }
        if (rejection.code().isRetriable() || rejection.code() == ErrorCode.DEADLINE_EXCEEDED) {
            return new RejectedException(
                    ErrorCode.NOT_ENOUGH_REPLICAS,
                    "the transaction coordinator has not confirmed the partition: "
                            + rejection.getMessage());
        }
        return new RejectedException(
                rejection.code(), rejection.getMessage(), true, rejection.metadata());
    }

    private static RejectedException internalError() {
        return new RejectedException(ErrorCode.INTERNAL, "a bug in kq; see the node's log");
    }
}
