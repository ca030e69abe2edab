package io.kq.broker.partition.files;

import io.kq.runtime.ThreadSource;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The thread pool for blocking work on logs: opening, truncating and deleting them. */
public final class FileThreads implements Executor, AutoCloseable {

    private static final Logger LOGGER = LoggerFactory.getLogger(FileThreads.class);

    private static final int COUNT = 4;
    private static final int QUEUE_MAX = 100_000;

    private final ExecutorService threads;
    private final ExecutorService newLogThread;

    public FileThreads(ThreadSource source) {
        this.threads = source.bounded("kq-partition-files", COUNT, QUEUE_MAX);
        this.newLogThread = source.bounded("kq-new-logs", 1, QUEUE_MAX);
    }

    /**
     * The single thread that creates logs. Creation does not wait for the disk, so more threads
     * would only take CPU from client requests.
     */
    public Executor forNewLogs() {
        return newLogThread;
    }

    @Override
    public void execute(Runnable work) {
        threads.execute(work);
    }

    /** Waits up to two minutes for the submitted work. */
    @Override
    public void close() {
        threads.shutdown();
        newLogThread.shutdown();
        try {
            if (!threads.awaitTermination(1, TimeUnit.MINUTES)
                    || !newLogThread.awaitTermination(1, TimeUnit.MINUTES)) {
                LOGGER.warn("Opening or deleting logs has taken over a minute, giving up waiting");
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
