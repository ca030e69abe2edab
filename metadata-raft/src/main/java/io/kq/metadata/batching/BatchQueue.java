package io.kq.metadata.batching;

import io.kq.metadata.record.AppliedEntry;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.runtime.Clock;
import io.kq.runtime.EventLoop;
import io.kq.runtime.Invariant;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The operations that wait for a Raft leader during one term. At most one batch is in flight, and
 * the operations that arrive meanwhile form the next. Each batch is therefore decided on committed
 * state, and nothing is ever rolled back. Loop thread only.
 *
 * @param <O> an operation and its caller
 */
public final class BatchQueue<O> {

    /** The leader that decides the operations. */
    public interface Owner<O> {

        /**
         * Decides operations with {@link BatchQueue#drain}, and either answers them or calls {@link
         * BatchQueue#submit}. Called while operations wait and no batch is in flight.
         */
        void decideBatch();

        /**
         * How much longer the next batch should wait for more operations. Zero ends a wait early.
         */
        Duration linger();

        void reject(O operation, RejectedException error);

        /** The batch in flight may or may not be committed. The owner must close the queue. */
        void onOutcomeUnknown(boolean ignored, @Nullable Throwable cause);

        /** The error after the queue is closed. */
        RejectedException notLeader();

        /** The error while the queue {@link BatchQueue#isStalled is stalled}. */
        RejectedException quorumLost();
    }

    /**
     * When the queue rejects operations.
     *
     * @param role the owner, as errors name it
     * @param capacity how many operations may wait, and how many urgent ones besides
     * @param commitStall how long a batch may be in flight
     */
    public record Limits(String role, int capacity, Duration commitStall) {}

    private final EventLoop loop;
    private final Clock clock;
    private final Limits limits;
    private final Owner<O> owner;

    // Drained in this order.
    private final Deque<O> returned = new ArrayDeque<>();
    private final Deque<O> urgent = new ArrayDeque<>();
    private final Deque<O> ordinary = new ArrayDeque<>();

    /** Fails the operations of the batch in flight; null if there is none. */
    private @Nullable Consumer<RejectedException> inFlight;

    private long submittedNanos;
    private boolean scheduled;

    /** Not null while the scheduled batch waits for more operations. */
    private EventLoop.@Nullable Cancellable lingering;

    private boolean closed;

    /** An empty queue. It does not call {@code owner} before the first operation is added. */
    public BatchQueue(EventLoop loop, Clock clock, Limits limits, Owner<O> owner) {
        this.loop = loop;
        this.clock = clock;
        this.limits = limits;
        this.owner = owner;
        this.submittedNanos = clock.nanoTime();
    }

    /** Queues an operation, or rejects it at once. */
    public void add(O operation) {
        add(operation, ordinary);
    }

    /** The same ahead of the ordinary operations, but for those that were {@link #putBack}. */
    public void addUrgent(O operation) {
        add(operation, urgent);
    }

    private void add(O operation, Deque<O> waiting) {
        if (closed) {
            owner.reject(operation, owner.notLeader());
        } else if (isStalled()) {
            owner.reject(operation, owner.quorumLost());
        } else if (waiting.size() >= limits.capacity()) {
            owner.reject(
                    operation,
                    new RejectedException(
                            ErrorCode.OVERLOADED,
                            "the "
                                    + limits.role()
                                    + " has "
                                    + waiting.size()
                                    + " queued operations"));
        } else {
            waiting.add(operation);
            schedule();
        }
    }

    /**
     * Removes operations in order until {@code decide} returns false or a limit is reached.
     *
     * @return how many were removed; at least one unless the queue was empty
     */
    public int drain(int countMax, long durationMaxNanos, Predicate<O> decide) {
        long endNanos = clock.nanoTime() + durationMaxNanos;
        int count = 0;
        boolean more = true;
        while (more && count < countMax && !isEmpty()) {
            more = decide.test(removeFirst()) && clock.nanoTime() - endNanos < 0;
            count++;
        }
        return count;
    }

    private O removeFirst() {
        if (!returned.isEmpty()) {
            return returned.remove();
        }
        return urgent.isEmpty() ? ordinary.remove() : urgent.remove();
    }

    /** Returns drained operations to the head of the queue, so that none is overtaken. */
    public void putBack(List<O> operations) {
        for (int i = operations.size() - 1; i >= 0; i--) {
            returned.addFirst(operations.get(i));
        }
    }

    /**
     * Appends a batch to the log. Exactly one of the two callbacks runs.
     *
     * @param append any failure means that the outcome is unknown
     * @param onApplied the batch is committed and applied on this node
     * @param onClosed the queue was closed first; the error is indefinite
     */
    public void submit(
            Supplier<CompletableFuture<AppliedEntry>> append,
            Consumer<AppliedEntry> onApplied,
            Consumer<RejectedException> onClosed) {
        Invariant.check(inFlight == null, "the %s has a batch in flight", limits.role());
        inFlight = onClosed;
        submittedNanos = clock.nanoTime();
        var _ =
                append.get()
                        .whenComplete((entry, failure) ->
                                loop.submit(() -> onAppended(entry, failure, onApplied)));
    }

    private void onAppended(
            @Nullable AppliedEntry entry,
            @Nullable Throwable failure,
            Consumer<AppliedEntry> onApplied) {
        if (closed) {
            return;
        }
        if (entry == null || entry.ignored()) {
            owner.onOutcomeUnknown(entry != null, failure);
            return;
        }
        inFlight = null;
        onApplied.accept(entry);
        schedule();
    }

    /** Whether no operation waits for a batch. */
    public boolean isEmpty() {
        return returned.isEmpty() && urgent.isEmpty() && ordinary.isEmpty();
    }

    /** The operations that wait for a batch. */
    public int size() {
        return returned.size() + urgent.size() + ordinary.size();
    }

    public boolean hasBatchInFlight() {
        return inFlight != null;
    }

    /** Whether a batch has been in flight for so long that another leader may be active. */
    public boolean isStalled() {
        return inFlight != null
                && clock.nanoTime() - submittedNanos >= limits.commitStall().toNanos();
    }

    /** When the last batch was submitted, or else when the queue was created. */
    public long submittedNanos() {
        return submittedNanos;
    }

    public boolean isClosed() {
        return closed;
    }

    /** Rejects everything. The batch in flight may still be committed; what waits will not be. */
    public void close() {
        closed = true;
        Consumer<RejectedException> lost = inFlight;
        inFlight = null;
        if (lost != null) {
            lost.accept(owner.notLeader().indefinite());
        }
        while (!isEmpty()) {
            owner.reject(removeFirst(), owner.notLeader());
        }
    }

    private boolean canDecide() {
        return !closed && inFlight == null && !isEmpty();
    }

    private void schedule() {
        if (lingering != null && owner.linger().isZero()) {
            lingering.cancel();
            lingering = null;
            scheduled = false;
        }
        if (scheduled || !canDecide()) {
            return;
        }
        scheduled = true;
        Duration linger = owner.linger();
        if (linger.isZero()) {
            loop.submit(this::decide);
        } else {
            lingering = loop.schedule(linger, this::decide);
        }
    }

    private void decide() {
        lingering = null;
        scheduled = false;
        if (canDecide()) {
            owner.decideBatch();
            schedule();
        }
    }
}
