package io.kq.broker.census;

import io.kq.metadata.image.MetadataImage;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.runtime.Threads;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Supplier;

/**
 * Runs work whose cost grows with the cluster's partitions. That can take seconds, and the socket
 * threads that receive the requests also carry heartbeats and replication. Any thread.
 */
public final class Scans {

    /** A second thread keeps health reports going during one long export or plan. */
    public static final int THREADS = 2;

    static final int QUEUED_MAX = 1024;

    /** Describing this many partitions takes milliseconds. */
    static final int INLINE_PARTITIONS_MAX = 10_000;

    private final Executor threads;

    public Scans(Executor threads) {
        this.threads = threads;
    }

    /** A node's threads for scans, which end when idle. The caller shuts them down. */
    public static ExecutorService newThreads() {
        return Threads.refusing("kq-scan", THREADS, QUEUED_MAX);
    }

    /** The result of {@code scan}. Fails with OVERLOADED if too many scans are queued. */
    public <T> CompletableFuture<T> run(Supplier<T> scan) {
        try {
            return CompletableFuture.supplyAsync(scan, threads);
        } catch (RejectedExecutionException full) {
            return CompletableFuture.failedFuture(
                    new RejectedException(
                            ErrorCode.OVERLOADED,
                            "too many requests that read all partitions are queued on this node"));
        }
    }

    /**
     * Like {@link #run}, but on the calling thread if the cluster is small. For requests that every
     * client may send regularly, which should not queue behind an operator's.
     */
    public <T> CompletableFuture<T> runIfLarge(MetadataImage image, Supplier<T> scan) {
        return image.summary().partitionCount() > INLINE_PARTITIONS_MAX
                ? run(scan)
                : CompletableFuture.supplyAsync(scan, Runnable::run);
    }
}
