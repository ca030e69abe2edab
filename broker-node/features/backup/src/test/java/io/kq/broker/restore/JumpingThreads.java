package io.kq.broker.restore;

import io.kq.runtime.EventLoop;
import io.kq.runtime.FaultHandler;
import io.kq.runtime.ManualEventLoop;
import io.kq.runtime.ThreadSource;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.AbstractExecutorService;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Delayed;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;

/**
 * All threads of a node, on one manual loop. After the clock has jumped, each timer that is due
 * fires once, so that days pass in a few steps.
 */
record JumpingThreads(ManualEventLoop shared) implements ThreadSource {

    @Override
    public EventLoop loop(String name, FaultHandler faults) {
        return shared;
    }

    @Override
    public ExecutorService bounded(String name, int threadCount, int queueCapacity) {
        return scheduler(name);
    }

    @Override
    public ExecutorService refusing(String name, int threadCount, int queueCapacity) {
        return scheduler(name);
    }

    @Override
    public ScheduledExecutorService scheduler(String name) {
        return new Pool();
    }

    private static final class Timer extends CompletableFuture<Void>
            implements ScheduledFuture<Void> {
        @Override
        public long getDelay(TimeUnit unit) {
            throw new UnsupportedOperationException();
        }

        @Override
        public int compareTo(Delayed other) {
            throw new UnsupportedOperationException();
        }
    }

    /** It ends with the shared loop. */
    private final class Pool extends AbstractExecutorService implements ScheduledExecutorService {
        @Override
        public void execute(Runnable task) {
            shared.submit(task);
        }

        /** A negative period runs the task once. */
        private Timer arm(Timer timer, Runnable task, long delayNanos, long periodNanos) {
            shared.schedule(
                    Duration.ofNanos(delayNanos),
                    () -> {
                        if (!timer.isCancelled()) {
                            task.run();
                            if (periodNanos >= 0) {
                                var _ = arm(timer, task, periodNanos, periodNanos);
                            }
                        }
                    });
            return timer;
        }

        @Override
        public ScheduledFuture<?> schedule(Runnable task, long delay, TimeUnit unit) {
            return arm(new Timer(), task, unit.toNanos(delay), -1);
        }

        @Override
        public <V> ScheduledFuture<V> schedule(Callable<V> task, long delay, TimeUnit unit) {
            throw new UnsupportedOperationException();
        }

        @Override
        public ScheduledFuture<?> scheduleAtFixedRate(
                Runnable task, long delay, long period, TimeUnit unit) {
            return scheduleWithFixedDelay(task, delay, period, unit);
        }

        @Override
        public ScheduledFuture<?> scheduleWithFixedDelay(
                Runnable task, long delay, long period, TimeUnit unit) {
            return arm(new Timer(), task, unit.toNanos(delay), unit.toNanos(period));
        }

        @Override
        public void shutdown() {}

        @Override
        public List<Runnable> shutdownNow() {
            return List.of();
        }

        @Override
        public boolean isShutdown() {
            return false;
        }

        @Override
        public boolean isTerminated() {
            return false;
        }

        @Override
        public boolean awaitTermination(long timeout, TimeUnit unit) {
            return true;
        }
    }
}
