package io.kq.log;

import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongSupplier;

/**
 * Tracks a log's durable end offset, and the futures that wait for it to reach an offset.
 * Thread-safe. Futures are completed outside the monitor, so their callbacks never run under it.
 */
final class DurabilityWatch {

    private record Waiter(long endOffset, CompletableFuture<Void> future) {}

    /** Ordered by offset. Guarded by this. */
    private final PriorityQueue<Waiter> waiters =
            new PriorityQueue<>(Comparator.comparingLong(Waiter::endOffset));

    /** All records below this offset are synced. Written under this. */
    private volatile long durableEndOffset;

    DurabilityWatch(long durableEndOffset) {
        this.durableEndOffset = durableEndOffset;
    }

    long durableEndOffset() {
        return durableEndOffset;
    }

    /**
     * Returns a future that completes when {@code endOffset} is durable, which it may already be.
     */
    synchronized CompletableFuture<Void> await(long endOffset) {
        if (endOffset <= durableEndOffset) {
            return CompletableFuture.completedFuture(null);
        }
        CompletableFuture<Void> future = new CompletableFuture<>();
        waiters.add(new Waiter(endOffset, future));
        return future;
    }

    /** Advances the durable end offset after an fsync, and completes the waiters that it covers. */
    void reached(long endOffset) {
        List<CompletableFuture<Void>> completed = new ArrayList<>();
        synchronized (this) {
            durableEndOffset = Math.max(durableEndOffset, endOffset);
            Waiter next = waiters.peek();
            while (next != null && next.endOffset() <= durableEndOffset) {
                completed.add(waiters.remove().future());
                next = waiters.peek();
            }
        }
        completed.forEach(future -> future.complete(null));
    }

    /** Lowers the durable end offset for a truncation, and fails the waiters above it. */
    void cut(long endOffset, RejectedException error) {
        List<CompletableFuture<Void>> failed = new ArrayList<>();
        synchronized (this) {
            durableEndOffset = Math.min(durableEndOffset, endOffset);
            waiters.removeIf(
                    waiter -> waiter.endOffset() > endOffset && failed.add(waiter.future()));
        }
        failed.forEach(future -> future.completeExceptionally(error));
    }

    /**
     * Fails the waiters for offsets beyond the log end. Those began to wait after a truncation had
     * already called {@link #cut}.
     *
     * @param logEndOffset is read under the lock, so that a waiter for a new append is never failed
     * @return whether other waiters remain
     */
    boolean failTruncated(LongSupplier logEndOffset) {
        List<Waiter> truncated = new ArrayList<>();
        boolean othersRemain;
        synchronized (this) {
            long end = logEndOffset.getAsLong();
            waiters.removeIf(waiter -> waiter.endOffset() > end && truncated.add(waiter));
            othersRemain = !waiters.isEmpty();
        }
        for (Waiter waiter : truncated) {
            String message = "the log was truncated before offset " + waiter.endOffset();
            waiter.future()
                    .completeExceptionally(new RejectedException(ErrorCode.STORAGE_FAULT, message));
        }
        return othersRemain;
    }

    /** Fails all waiters, because nothing more will become durable. */
    void fail(RejectedException error) {
        cut(durableEndOffset, error);
    }
}
