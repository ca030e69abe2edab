package io.kq.broker.fetch;

import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import org.jspecify.annotations.Nullable;

/**
 * Moves one subscription's drain to a thread that may decompress large batches. That takes up to a
 * second each, which would stall every connection of an event loop. A session is drained by the
 * thread that wakes it, so waking it from such a thread is enough. If another thread is draining it
 * just then, the subscription asks again.
 */
final class UnpackTurn {

    private final Executor threads;
    private final Runnable wake;
    private volatile @Nullable Thread granted;
    private volatile boolean waiting;

    /**
     * A turn that has not been requested.
     *
     * @param threads must not run a task on the submitting thread, which would keep the turn
     */
    UnpackTurn(Executor threads, Runnable wake) {
        this.threads = threads;
        this.wake = wake;
    }

    /**
     * Queues for a turn.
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
        granted = Thread.currentThread();
        waiting = false;
        wake.run();
    }

    boolean isWaiting() {
        return waiting;
    }

    /** Whether the calling thread may decompress large batches. */
    boolean isGranted() {
        return Thread.currentThread().equals(granted);
    }
}
