package io.kq.broker.simulation;

import io.kq.broker.partition.simulation.VirtualTime;
import io.kq.runtime.EventLoop;
import io.kq.runtime.FaultHandler;
import io.kq.runtime.RandomSource;
import io.kq.runtime.ThreadSource;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.AbstractExecutorService;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Delayed;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/** The threads of one process, as events in virtual time. The seed interleaves their tasks. */
final class ProcessThreads implements ThreadSource {

    private final VirtualTime time;
    private final RandomSource random;
    private final BooleanSupplier alive;
    private final List<Pool> pools = new ArrayList<>();
    private final List<Pool> all = new ArrayList<>();
    private final Deque<Runnable> suspended = new ArrayDeque<>();
    private long pausedUntil;
    private @Nullable Pool current;

    ProcessThreads(VirtualTime time, RandomSource random, BooleanSupplier alive) {
        this.time = time;
        this.random = random;
        this.alive = alive;
    }

    /** Runs a task now, after a pause, or never if the process has ended. */
    void run(Runnable task) {
        if (isPaused()) {
            suspended.add(task);
        } else if (alive.getAsBoolean()) {
            task.run();
        }
    }

    boolean isPaused() {
        return time.millis() < pausedUntil || !suspended.isEmpty();
    }

    void after(long millis, Runnable task) {
        time.after(millis, () -> run(task));
    }

    void every(long millis, Runnable task) {
        after(
                millis,
                () -> {
                    task.run();
                    every(millis, task);
                });
    }

    /** Stops all threads, as a long garbage collection does. */
    void pause(int millis) {
        pausedUntil = time.millis() + millis;
        time.after(
                millis,
                () -> {
                    List<Runnable> due = List.copyOf(suspended);
                    suspended.clear();
                    due.forEach(this::run);
                });
    }

    /** Stops one executor, as a slow disk or bucket does. */
    void stallOne(int millis) {
        all.get(random.nextInt(all.size())).stalledUntil = time.millis() + millis;
    }

    /** Runs the pools' queued tasks at once, for a caller that is about to block on them. */
    void drain() {
        pools.forEach(Pool::drain);
    }

    @Override
    public EventLoop loop(String name, FaultHandler faults) {
        return new Loop();
    }

    @Override
    public ScheduledExecutorService bounded(String name, int threadCount, int queueCapacity) {
        Pool pool = new Pool(threadCount);
        pools.add(pool);
        return pool;
    }

    @Override
    public ExecutorService refusing(String name, int threadCount, int queueCapacity) {
        return bounded(name, threadCount, queueCapacity);
    }

    @Override
    public ScheduledExecutorService scheduler(String name) {
        return bounded(name, 1, Integer.MAX_VALUE);
    }

    private final class Loop implements EventLoop {
        private final Pool thread = new Pool(1);

        @Override
        public void submit(Runnable task) {
            thread.execute(task);
        }

        @Override
        public Cancellable schedule(Duration delay, Runnable task) {
            Timer timer = thread.start(task, delay.toNanos(), -1);
            return () -> timer.cancel(false);
        }

        @Override
        public boolean isCurrent() {
            return thread.equals(current);
        }

        @Override
        public void close() {
            thread.shutdownNow();
        }
    }

    /** Only for cancellation: a task that throws fails the simulation, not its future. */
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

    /** With several threads, a task may overtake those that the others have taken. */
    private final class Pool extends AbstractExecutorService implements ScheduledExecutorService {
        private final int threadCount;
        private final List<Runnable> tasks = new ArrayList<>();
        private long stalledUntil;
        private boolean shutDown;

        Pool(int threadCount) {
            this.threadCount = threadCount;
            all.add(this);
        }

        @Override
        public void execute(Runnable task) {
            if (!shutDown) {
                tasks.add(task);
                after(Math.max(0, stalledUntil - time.millis()) + random.nextInt(4), this::runOne);
            }
        }

        private void runOne() {
            if (!tasks.isEmpty()) {
                current = this;
                tasks.remove(random.nextInt(Math.min(threadCount, tasks.size()))).run();
                current = null;
            }
        }

        private void drain() {
            while (!tasks.isEmpty()) {
                runOne();
            }
        }

        /** A negative period runs the task once. */
        private Timer start(Runnable task, long delayNanos, long periodNanos) {
            Timer timer = new Timer();
            arm(timer, task, delayNanos, periodNanos);
            return timer;
        }

        private void arm(Timer timer, Runnable task, long delayNanos, long periodNanos) {
            Runnable fire =
                    () -> {
                        if (!timer.isCancelled()) {
                            task.run();
                            if (periodNanos >= 0) {
                                arm(timer, task, periodNanos, periodNanos);
                            }
                        }
                    };
            after((Math.max(0, delayNanos) + 999_999) / 1_000_000, () -> execute(fire));
        }

        @Override
        public ScheduledFuture<?> schedule(Runnable task, long delay, TimeUnit unit) {
            return start(task, unit.toNanos(delay), -1);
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
            return start(task, unit.toNanos(delay), unit.toNanos(period));
        }

        @Override
        public void shutdown() {
            shutDown = true;
        }

        @Override
        public List<Runnable> shutdownNow() {
            shutdown();
            List<Runnable> dropped = List.copyOf(tasks);
            tasks.clear();
            return dropped;
        }

        @Override
        public boolean isShutdown() {
            return shutDown;
        }

        @Override
        public boolean isTerminated() {
            return shutDown && tasks.isEmpty();
        }

        @Override
        public boolean awaitTermination(long timeout, TimeUnit unit) {
            drain();
            return isTerminated();
        }
    }
}
