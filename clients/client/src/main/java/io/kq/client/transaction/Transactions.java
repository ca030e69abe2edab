package io.kq.client.transaction;

import static io.kq.client.transaction.TransactionState.ABORTING;
import static io.kq.client.transaction.TransactionState.COMMITTING;
import static io.kq.client.transaction.TransactionState.FAILED;
import static io.kq.client.transaction.TransactionState.IN_TRANSACTION;
import static io.kq.client.transaction.TransactionState.MUST_ABORT;
import static io.kq.client.transaction.TransactionState.READY;
import static io.kq.client.transaction.TransactionState.UNINITIALIZED;

import io.kq.client.batch.ProducerIdentity;
import io.kq.client.batch.SendCallback;
import io.kq.client.group.GroupMetadata;
import io.kq.client.group.GroupOffset;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.TopicPartition;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The state machine of a transactional producer (KIP-890).
 *
 * <p>Each transaction has its own producer epoch. An abort therefore need not wait for writes in
 * flight, and a commit can be repeated without ending a later transaction. A commit is requested
 * only after every write is acknowledged.
 *
 * <p>{@link #send}, {@link #state} and {@link #close} may be called on any thread. The other
 * methods block, and only one of them may run at a time. The lock is never held while waiting.
 */
public final class Transactions {

    /** Waits for a result, and throws its {@link RejectedException}, also if the client closes. */
    public interface Waiter {
        <T> T await(CompletableFuture<T> result);
    }

    private final CoordinatorLink coordinator;
    private final TransactionBatches batches;
    private final Waiter waiter;

    /** Never MUST_ABORT, which is IN_TRANSACTION with a failure in {@link #writes}. */
    private TransactionState phase = UNINITIALIZED;

    private @Nullable ProducerIdentity identity;
    private TransactionWrites writes;
    private @Nullable RejectedException fatal;
    private boolean busy;

    /** Whether an earlier request to commit this transaction may have taken effect. */
    private volatile boolean commitInDoubt;

    public Transactions(CoordinatorLink coordinator, TransactionBatches batches, Waiter waiter) {
        this.coordinator = coordinator;
        this.batches = batches;
        this.waiter = waiter;
        this.writes = new TransactionWrites(batches);
    }

    public synchronized TransactionState state() {
        return phase == IN_TRANSACTION && writes.failure() != null ? MUST_ABORT : phase;
    }

    public void init() {
        enter("initTransactions", UNINITIALIZED, List.of(UNINITIALIZED));
        try {
            ready(waiter.await(coordinator.init()));
        } finally {
            leave();
        }
    }

    public synchronized void begin() {
        enter("beginTransaction", IN_TRANSACTION, List.of(READY));
        leave();
    }

    /**
     * Sends a record in the transaction, or fails it if the transaction or the producer has failed.
     *
     * @param sender hands the record to the batches, with the callback that it is given
     */
    public void send(Consumer<SendCallback> sender, SendCallback callback) {
        TransactionWrites current;
        RejectedException rejection;
        synchronized (this) {
            require("send", List.of(IN_TRANSACTION, FAILED));
            current = writes;
            rejection = phase == FAILED ? fatal : abortable(current);
            if (rejection == null) {
                current.admit();
            }
        }
        if (rejection == null) {
            current.send(sender, callback);
        } else {
            callback.onFailed(rejection);
        }
    }

    public void sendOffsets(Map<TopicPartition, GroupOffset> offsets, GroupMetadata consumer) {
        TransactionWrites current =
                enter("sendOffsetsToTransaction", IN_TRANSACTION, List.of(IN_TRANSACTION));
        try {
            if (current.failure() == null && !offsets.isEmpty()) {
                current.markUsed();
                waiter.await(coordinator.sendOffsets(identity(), consumer, offsets));
            }
        } catch (RejectedException error) {
            current.fail(error);
        } finally {
            leave();
        }
        requireNoFailure(current);
    }

    public void commit() {
        TransactionWrites current =
                enter("commitTransaction", COMMITTING, List.of(IN_TRANSACTION, COMMITTING));
        try {
            batches.sendNow();
            waiter.await(current.seal());
            RejectedException failed = abortable(current);
            if (failed != null) {
                moveTo(IN_TRANSACTION);
                throw commitInDoubt ? failed.indefinite() : failed;
            }
            endWithCommit(current);
        } finally {
            leave();
        }
    }

    private void endWithCommit(TransactionWrites current) {
        try {
            ready(current.isUsed() ? waiter.await(coordinator.end(identity(), true)) : identity());
        } catch (RejectedException error) {
            if (!error.definite()) {
                commitInDoubt = true;
            }
            if (isTransient(error)) {
                throw error.indefinite();
            }
            // This flag describes the producer's own epoch, so it settles any doubt.
            if (error.metadata().containsKey("aborted")) {
                commitInDoubt = false;
                current.fail(error);
                moveTo(IN_TRANSACTION);
                requireNoFailure(current);
            }
            throw fail(commitInDoubt ? error.indefinite() : error);
        }
    }

    public void abort() {
        TransactionWrites current =
                enter("abortTransaction", ABORTING, List.of(IN_TRANSACTION, ABORTING));
        try {
            current.fail(
                    new RejectedException(
                            ErrorCode.INVALID_TXN_STATE, "The transaction was aborted."));
            ProducerIdentity next =
                    current.isUsed()
                            ? waiter.await(coordinator.end(identity(), false))
                            : identity();
            waiter.await(current.seal());
            ready(next);
        } catch (RejectedException error) {
            throw isTransient(error) ? error : fail(error);
        } finally {
            leave();
        }
    }

    /**
     * Fails the outstanding records, and aborts an open transaction so that it does not block
     * consumers until its timeout. The coordinator rejects the abort if a commit got there first.
     */
    public CompletableFuture<?> close() {
        RejectedException closed =
                new RejectedException(ErrorCode.NOT_READY, "The producer is closed.");
        boolean open;
        synchronized (this) {
            open = phase != FAILED && writes.isUsed();
            var unused = fail(closed);
        }
        return open ? coordinator.end(identity(), false) : CompletableFuture.completedFuture(null);
    }

    private static boolean isTransient(RejectedException error) {
        return error.code().isRetriable()
                || error.code() == ErrorCode.DEADLINE_EXCEEDED
                || error.code() == ErrorCode.INTERNAL;
    }

    private static void requireNoFailure(TransactionWrites current) {
        RejectedException error = abortable(current);
        if (error != null) {
            throw error;
        }
    }

    /** Definite, whatever became of the write: this transaction will not commit. */
    private static @Nullable RejectedException abortable(TransactionWrites current) {
        RejectedException cause = current.failure();
        return cause == null
                ? null
                : new RejectedException(
                        cause.code(),
                        "The transaction must be aborted: " + cause.getMessage(),
                        true,
                        cause.metadata());
    }

    private void ready(ProducerIdentity next) {
        waiter.await(batches.useIdentity(next));
        synchronized (this) {
            identity = next;
            writes = new TransactionWrites(batches);
            commitInDoubt = false;
            moveTo(READY);
        }
    }

    private synchronized ProducerIdentity identity() {
        return Objects.requireNonNull(identity);
    }

    private synchronized RejectedException fail(RejectedException cause) {
        if (phase != FAILED) {
            phase = FAILED;
            fatal = cause;
            writes.fail(cause);
        }
        return cause;
    }

    private synchronized void moveTo(TransactionState next) {
        if (phase != FAILED) {
            phase = next;
        }
    }

    /** Starts a blocking call, which must end with {@link #leave}. */
    private synchronized TransactionWrites enter(
            String call, TransactionState next, List<TransactionState> allowed) {
        if (fatal != null) {
            throw commitInDoubt ? fatal.indefinite() : fatal;
        }
        if (busy) {
            throw new IllegalStateException(
                    call + " was called while another thread's call is in progress");
        }
        require(call, allowed);
        busy = true;
        phase = next;
        return writes;
    }

    private synchronized void leave() {
        busy = false;
    }

    private void require(String call, List<TransactionState> allowed) {
        if (!allowed.contains(phase)) {
            throw new IllegalStateException(
                    call + " is not allowed in state " + state() + ": " + advice(state()));
        }
    }

    private static String advice(TransactionState state) {
        return switch (state) {
            case UNINITIALIZED -> "call initTransactions first";
            case READY -> "the producer is initialized, and the next call is beginTransaction";
            case IN_TRANSACTION -> "commit or abort the open transaction";
            case MUST_ABORT, ABORTING -> "call abortTransaction";
            case COMMITTING -> "the commit may have succeeded, so call commitTransaction again";
            case FAILED -> "close the producer";
        };
    }
}
