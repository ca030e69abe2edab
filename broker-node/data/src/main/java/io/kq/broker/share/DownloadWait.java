package io.kq.broker.share;

import io.kq.log.remote.read.RemoteMissException;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Supplier;

/**
 * Repeats a step until the remote part of the log that it needs is downloaded, which a lookup by
 * time or by leader epoch may require.
 *
 * @param disk runs the repetitions, which may block
 */
record DownloadWait(ShareEnvironment environment, Executor disk, long deadlineNanos) {

    /** Runs the first attempt on the calling thread. Fails with NOT_READY at the deadline. */
    <T> CompletableFuture<T> run(Supplier<CompletableFuture<T>> step) {
        try {
            return step.get();
        } catch (RemoteMissException miss) {
            long leftNanos = deadlineNanos - environment.clock().nanoTime();
            if (leftNanos <= 0) {
                return CompletableFuture.failedFuture(
                        new RejectedException(
                                ErrorCode.NOT_READY,
                                "The log is being downloaded from remote storage."));
            }
            CompletableFuture<Void> ready = miss.ready();
            // A store that hangs would not end the wait.
            environment.timers().schedule(Duration.ofNanos(leftNanos), () -> ready.complete(null));
            return ready.thenComposeAsync(unused -> run(step), disk);
        }
    }
}
