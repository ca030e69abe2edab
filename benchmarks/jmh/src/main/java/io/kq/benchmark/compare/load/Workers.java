package io.kq.benchmark.compare.load;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/** Threads that set up a client each, and then all work until the round ends. */
final class Workers implements AutoCloseable {

    /** One thread's work. If it returns early, the measured time ends. */
    interface Task {
        void run(Workers workers, int index) throws Exception;
    }

    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final List<Future<?>> tasks = new ArrayList<>();
    private final CountDownLatch ready;
    private final CountDownLatch ended = new CountDownLatch(1);

    private Workers(int count) {
        this.ready = new CountDownLatch(count);
    }

    static Workers start(int count, Task task) {
        Workers workers = new Workers(count);
        for (int i = 0; i < count; i++) {
            int index = i;
            workers.tasks.add(workers.threads.submit(() -> workers.run(task, index)));
        }
        return workers;
    }

    /** Runs the task on {@code count} threads, and measures how {@code completed} grows. */
    static Usage measure(Round round, int count, LongSupplier completed, Task task)
            throws InterruptedException, ExecutionException {
        try (Workers workers = start(count, task)) {
            workers.awaitReady();
            workers.awaitMoreThan(0, completed);
            workers.awaitEnd(round.leadIn().toNanos());
            Usage start = Usage.now(round.cluster(), completed.getAsLong());
            workers.awaitEnd(round.length().toNanos());
            workers.awaitMoreThan(start.count(), completed);
            Usage used = Usage.now(round.cluster(), completed.getAsLong()).since(start);
            workers.join();
            return used;
        }
    }

    private boolean run(Task task, int index) throws Exception {
        try {
            task.run(this, index);
            return true;
        } finally {
            end();
        }
    }

    /** A cold or stalled cluster can take longer than a round for one operation. */
    private void awaitMoreThan(long count, LongSupplier completed) throws InterruptedException {
        while (isRunning() && completed.getAsLong() <= count) {
            awaitEnd(TimeUnit.MILLISECONDS.toNanos(10));
        }
    }

    void awaitEnd(long nanosMax) throws InterruptedException {
        boolean _ = ended.await(nanosMax, TimeUnit.NANOSECONDS);
    }

    /** Waits until all tasks have set up their clients. */
    void awaitReady() throws InterruptedException {
        ready.await();
    }

    /** For a task: waits until all tasks have set up their clients. */
    void awaitOthers() throws InterruptedException {
        ready.countDown();
        ready.await();
    }

    boolean isRunning() {
        return ended.getCount() > 0;
    }

    /** Ends the measured time, and makes all tasks stop. Any thread. */
    void end() {
        ended.countDown();
        while (ready.getCount() > 0) {
            ready.countDown();
        }
    }

    /** Stops the tasks, waits for them, and throws the failure of the first that has one. */
    void join() throws InterruptedException, ExecutionException {
        end();
        for (Future<?> task : tasks) {
            task.get();
        }
    }

    @Override
    public void close() {
        end();
        threads.shutdownNow();
    }
}
