package io.kq.system.operations.load;

import static io.kq.system.harness.ClusterUnderLoad.TIMEOUT;

import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.runtime.Threads;
import io.kq.system.driver.Progress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.TimeUnit;

/** Repeats tasks, each on its own thread, and loses none of their unexpected exceptions. */
public final class Repeater implements AutoCloseable {
    private final List<CompletableFuture<Void>> tasks = new ArrayList<>();
    private volatile boolean stopped;

    /** A task is also repeated after an error of the cluster, unless that reports a bug. */
    public void every(Duration pause, String name, Runnable task) {
        ExecutorService thread = Threads.single(name);
        tasks.add(CompletableFuture.runAsync(() -> repeat(pause, name, task), thread));
        thread.shutdown();
    }

    private void repeat(Duration pause, String name, Runnable task) {
        while (!stopped) {
            try {
                task.run();
            } catch (RuntimeException e) {
                System.err.println(name + " failed: " + e);
                if (codeOf(e) == ErrorCode.INTERNAL) {
                    throw e;
                }
            }
            Progress.await(pause, () -> stopped);
        }
    }

    /** INTERNAL for whatever is not an error of the cluster. */
    static ErrorCode codeOf(Throwable failure) {
        Throwable cause = failure instanceof CompletionException ? failure.getCause() : failure;
        return cause instanceof RejectedException error ? error.code() : ErrorCode.INTERNAL;
    }

    /** Throws what has ended a task, if anything has. */
    public void requireAlive() {
        tasks.forEach(task -> task.getNow(null));
    }

    /** Waits for the end of the tasks, and throws what has ended one early. */
    public void finish() {
        close();
        tasks.forEach(task -> task.orTimeout(TIMEOUT.toSeconds(), TimeUnit.SECONDS).join());
    }

    @Override
    public void close() {
        stopped = true;
    }
}
