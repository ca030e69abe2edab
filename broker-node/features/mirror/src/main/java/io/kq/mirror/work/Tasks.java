package io.kq.mirror.work;

import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.mirror.MirrorTask;
import io.kq.runtime.Clock;
import io.kq.runtime.Threads;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * Runs tasks by the ids that their callers choose, each on its own thread. Any thread; never
 * blocks.
 */
public final class Tasks {

    static final int RUNNING_MAX = 8;

    /** A promotion must not happen long after its operator has interrupted the command. */
    static final Duration ABANDONED_AFTER = Duration.ofSeconds(10);

    private final Clock clock;

    /** Guarded by this. */
    private final Map<UUID, Task> tasks = new HashMap<>();

    /** Guarded by this. */
    private boolean closed;

    public Tasks(Clock clock) {
        this.clock = clock;
    }

    /** Starts the task unless it is known, and polls it. */
    public synchronized CompletableFuture<MirrorTask> start(
            UUID id, Function<Task, MirrorTask> work) {
        if (closed) {
            return CompletableFuture.failedFuture(
                    new RejectedException(ErrorCode.NOT_READY, "The node is stopping."));
        }
        if (!tasks.containsKey(id)) {
            if (tasks.values().stream().filter(task -> !task.isDone()).count() >= RUNNING_MAX) {
                return CompletableFuture.failedFuture(
                        new RejectedException(
                                ErrorCode.LIMIT_EXCEEDED,
                                "At most " + RUNNING_MAX + " mirror commands can run at once."));
            }
            Task task = new Task();
            tasks.put(id, task);
            Threads.named("kq-mirror-task").newThread(() -> task.run(work)).start();
        }
        return poll(id);
    }

    /**
     * The result, or after a second the progress. Fails with RESOURCE_NOT_FOUND if the task is
     * gone.
     */
    public synchronized CompletableFuture<MirrorTask> poll(UUID id) {
        Task task = tasks.get(id);
        return task == null
                ? CompletableFuture.failedFuture(unknown())
                : task.poll(clock.nanoTime());
    }

    /** Cancels and forgets the tasks that nobody polls. */
    public void expire() {
        long now = clock.nanoTime();
        cancel(task -> now - task.polledNanos() > ABANDONED_AFTER.toNanos());
    }

    /** Also rejects later tasks, which nobody would cancel. */
    public synchronized void close() {
        closed = true;
        cancelAll();
    }

    public void cancelAll() {
        cancel(task -> true);
    }

    private synchronized void cancel(Predicate<Task> which) {
        tasks.values().stream().filter(which).forEach(task -> task.cancellation().cancel());
        tasks.values().removeIf(which);
    }

    static RejectedException unknown() {
        return new RejectedException(
                        ErrorCode.RESOURCE_NOT_FOUND,
                        "The task no longer runs. Start it again to continue.")
                .with("task", "gone");
    }
}
