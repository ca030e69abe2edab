package io.kq.broker.share;

import io.kq.log.remote.read.RemoteMissException;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Supplier;

/**
 * Retries a step that fails because it needs a part of the log that is only in remote storage, as a
 * lookup by timestamp or leader epoch can. Each retry waits for the download.
 *
 * @param disk runs the retries, which may block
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
            // Without this timer, an object store that hangs would never end the wait.
            environment.timers().schedule(Duration.ofNanos(leftNanos), () -> ready.complete(null));
            return ready.thenComposeAsync(_ -> run(step), disk);
        }
    }
}
