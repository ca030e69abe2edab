package io.kq.mirror.work;

import io.kq.protocol.mirror.MirrorTask;
import io.kq.runtime.Bugs;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/** Work that runs for as long as its caller asks for its progress. Any thread. */
public final class Task {

    private static final long POLL_MILLIS = 1_000;

    private final Cancellation cancellation = new Cancellation();
    private final CompletableFuture<MirrorTask> result = new CompletableFuture<>();
    private volatile MirrorTask progress = MirrorTask.running("Starting", 0, 0);
    private volatile long polledNanos;

    public Cancellation cancellation() {
        return cancellation;
    }

    /** Says what the task is doing. Throws if it is cancelled. */
    public void report(String step) {
        report(step, 0, 0);
    }

    public void report(String step, long completed, long total) {
        cancellation.check();
        progress = MirrorTask.running(step, completed, total);
    }

    void run(Function<Task, MirrorTask> work) {
        try {
            result.complete(work.apply(this));
        } catch (CancellationException cancelled) {
            result.completeExceptionally(Tasks.unknown());
        } catch (RuntimeException | Error failure) {
            Bugs.reportIfBug("Failed to run a mirror task", failure);
            result.completeExceptionally(failure);
        }
    }

    /** The result, or after a second the progress. */
    CompletableFuture<MirrorTask> poll(long nowNanos) {
        polledNanos = nowNanos;
        return result.thenApply(Optional::of)
                .completeOnTimeout(Optional.empty(), POLL_MILLIS, TimeUnit.MILLISECONDS)
                .thenApply(done -> done.orElse(progress));
    }

    long polledNanos() {
        return polledNanos;
    }

    boolean isDone() {
        return result.isDone();
    }
}
