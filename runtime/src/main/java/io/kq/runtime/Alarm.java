package io.kq.runtime;

import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** Runs one task at the earliest of the times that it was set to since it ran last. On the loop. */
public final class Alarm {

    private final EventLoop loop;
    private final Runnable task;

    private EventLoop.@Nullable Cancellable timer;
    private long dueNanos;

    /** Not set yet. */
    public Alarm(EventLoop loop, Runnable task) {
        this.loop = loop;
        this.task = task;
    }

    /** Has the task run no later than {@code delay} after {@code nowNanos}, which is monotonic. */
    public void within(Duration delay, long nowNanos) {
        long wantedNanos = nowNanos + delay.toNanos();
        if (timer != null) {
            if (dueNanos - wantedNanos <= 0) {
                return;
            }
            timer.cancel();
        }
        dueNanos = wantedNanos;
        timer = loop.schedule(delay, this::ring);
    }

    private void ring() {
        timer = null;
        task.run();
    }
}
