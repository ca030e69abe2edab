package io.kq.mirror.work;

import java.time.Duration;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * Ends blocking work. An interrupt would close the file of a log that the thread is using. Any
 * thread.
 */
public final class Cancellation {

    /** The longest wait between two calls of {@link #check}. */
    public static final long POLL_MILLIS = 100;

    private final CountDownLatch cancelled = new CountDownLatch(1);

    public void cancel() {
        cancelled.countDown();
    }

    public boolean isCancelled() {
        return cancelled.getCount() == 0;
    }

    /** Throws a {@link CancellationException} if the work should end, as the waiting methods do. */
    public void check() {
        if (isCancelled()) {
            throw new CancellationException();
        }
    }

    public void pause(Duration time) {
        try {
            if (cancelled.await(time.toNanos(), TimeUnit.NANOSECONDS)) {
                throw new CancellationException();
            }
        } catch (InterruptedException e) {
            throw interrupted();
        }
    }

    /** The result of a future that has its own timeout. Throws the exception that it fails with. */
    public <T> T await(Future<T> future) {
        while (true) {
            try {
                return future.get(POLL_MILLIS, TimeUnit.MILLISECONDS);
            } catch (TimeoutException notYet) {
                check();
            } catch (InterruptedException e) {
                throw interrupted();
            } catch (ExecutionException e) {
                throw e.getCause() instanceof RuntimeException cause
                        ? cause
                        : new CompletionException(e.getCause());
            }
        }
    }

    private CancellationException interrupted() {
        cancel();
        Thread.currentThread().interrupt();
        return new CancellationException();
    }
}
