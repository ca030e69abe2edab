package io.kq.broker.fetch;

import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import org.jspecify.annotations.Nullable;

/**
 * Moves a subscription to a thread that may decompress large batches. Such a batch takes up to a
 * second, which would stall every connection of an event loop.
 *
 * <p>The thread that wakes a fetch session also drains it (sends its ready records), so it is
 * enough to wake it from a decompression thread. If another thread is draining it at that moment,
 * the subscription repeats its request.
 */
final class DecompressionHandoff {

    private final Executor threads;
    private final Runnable wake;
    private volatile @Nullable Thread grantedThread;
    private volatile boolean waiting;

    /**
     * Creates the hand-off for one subscription.
     *
     * @param threads must not run a task on the submitting thread, which would then stay allowed to
     *     decompress large batches
     */
    DecompressionHandoff(Executor threads, Runnable wake) {
        this.threads = threads;
        this.wake = wake;
    }

    /**
     * Queues a wake-up of the session on a decompression thread.
     *
     * @throws RejectedException OVERLOADED
     */
    void request() {
        waiting = true;
        try {
            threads.execute(this::grant);
        } catch (RejectedExecutionException full) {
            throw new RejectedException(
                    ErrorCode.OVERLOADED,
                    "Too many subscriptions on this node wait for a large batch to be decompressed."
                            + " Try again, or fetch in the packed format.");
        }
    }

    private void grant() {
        grantedThread = Thread.currentThread();
        waiting = false;
        wake.run();
    }

    boolean isWaiting() {
        return waiting;
    }

    /** Whether the calling thread may decompress large batches. */
    boolean isGranted() {
        return Thread.currentThread().equals(grantedThread);
    }
}
