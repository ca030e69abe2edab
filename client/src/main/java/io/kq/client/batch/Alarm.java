package io.kq.client.batch;

import io.kq.runtime.EventLoop;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** Runs one task at the earliest of the times that it was set to since it ran last. On the loop. */
final class Alarm {

    private final EventLoop loop;
    private final Runnable task;

    private EventLoop.@Nullable Cancellable timer;
    private long dueNanos;

    Alarm(EventLoop loop, Runnable task) {
        this.loop = loop;
        this.task = task;
    }

    void within(Duration delay, long nowNanos) {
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
