package io.kq.runtime;

import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import org.jspecify.annotations.Nullable;

/** A timer thread that reports its tasks' bugs, which would end in futures that nobody reads. */
final class ReportingScheduler extends ScheduledThreadPoolExecutor {

    private final String name;

    ReportingScheduler(String name) {
        super(1, Threads.named(name));
        this.name = name;
    }

    @Override
    protected void afterExecute(Runnable task, @Nullable Throwable thrown) {
        // After a shutdown, a task may find what it works on closed.
        if (task instanceof Future<?> result
                && result.isDone()
                && !result.isCancelled()
                && !isShutdown()) {
            try {
                result.get();
            } catch (ExecutionException failure) {
                Bugs.reportIfBug("Failed to run a task scheduler=" + name, failure);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        }
    }
}
