package io.kq.client.transaction;

import io.kq.client.batch.SendCallback;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The writes of one transaction: whether all have finished, and the first error. Any thread. */
final class TransactionWrites {

    private final TransactionBatches batches;
    private final AtomicReference<@Nullable RejectedException> failure = new AtomicReference<>();

    /** One until {@link #seal}, and two for each record: its send call and its callback. */
    private final AtomicInteger unfinished = new AtomicInteger(1);

    private final CompletableFuture<Void> finished = new CompletableFuture<>();
    private volatile boolean used;
    private boolean sealed;

    TransactionWrites(TransactionBatches batches) {
        this.batches = batches;
    }

    /** Whether anything may have reached a broker. */
    boolean isUsed() {
        return used;
    }

    void markUsed() {
        used = true;
    }

    /** Why the transaction cannot commit; null if it can. */
    @Nullable RejectedException failure() {
        return failure.get();
    }

    /** Keeps the first cause, and fails the records that are still outstanding. */
    void fail(RejectedException cause) {
        if (failure.compareAndSet(null, cause)) {
            batches.discard(cause);
        }
    }

    /** Counts a record, for which {@link #send} must follow. Only before {@link #seal}. */
    void admit() {
        markUsed();
        unfinished.addAndGet(2);
    }

    /** Runs {@code sender}, which hands an admitted record to the batches. */
    void send(Consumer<SendCallback> sender, SendCallback callback) {
        Watched watched = new Watched(callback);
        try {
            sender.accept(watched);
        } catch (RuntimeException | Error e) {
            fail(new RejectedException(ErrorCode.INVALID_ARGUMENT, "Sending a record threw " + e));
            watched.finish();
            throw e;
        } finally {
            // The record may have been queued after the discard that followed the failure.
            RejectedException cause = failure.get();
            if (cause != null) {
                batches.discard(cause);
            }
            finishOne();
        }
    }

    /** Takes no more records. Completes when all are acknowledged or have failed. */
    synchronized CompletableFuture<Void> seal() {
        if (!sealed) {
            sealed = true;
            finishOne();
        }
        return finished.copy();
    }

    private void finishOne() {
        if (unfinished.decrementAndGet() == 0) {
            finished.complete(null);
        }
    }

    private final class Watched implements SendCallback {
        private final SendCallback callback;
        private boolean done;

        Watched(SendCallback callback) {
            this.callback = callback;
        }

        /** Called twice if the callback throws during the send call. */
        void finish() {
            if (!done) {
                done = true;
                finishOne();
            }
        }

        @Override
        public void onAcknowledged(int partition, long offset) {
            try {
                callback.onAcknowledged(partition, offset);
            } finally {
                finish();
            }
        }

        @Override
        public void onFailed(RejectedException why) {
            fail(why);
            try {
                callback.onFailed(why);
            } finally {
                finish();
            }
        }
    }
}
