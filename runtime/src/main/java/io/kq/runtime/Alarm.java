package io.kq.runtime;

import io.kq.runtime.EventLoop.Cancellable;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * One timer for many deadlines: set for the nearest, so that a later one costs nothing. Any thread;
 * the task runs on the loop. Times are monotonic.
 */
public final class Alarm {

    private final EventLoop loop;
    private final Runnable task;

    private @Nullable Cancellable armed;
    private long armedFor;

    public Alarm(EventLoop loop, Runnable task) {
        this.loop = loop;
        this.task = task;
    }

    /** Makes sure that {@code task} runs at {@code deadlineNanos} or earlier. */
    public synchronized void arm(long deadlineNanos, long nowNanos) {
        if (armed != null && armedFor - deadlineNanos <= 0) {
            return;
        }
        cancel();
        armedFor = deadlineNanos;
        long delay = Math.max(0, deadlineNanos - nowNanos);
        armed = loop.schedule(Duration.ofNanos(delay), this::fire);
    }

    public synchronized void cancel() {
        if (armed != null) {
            armed.cancel();
            armed = null;
        }
    }

    private void fire() {
        synchronized (this) {
            armed = null;
        }
        task.run();
    }
}
