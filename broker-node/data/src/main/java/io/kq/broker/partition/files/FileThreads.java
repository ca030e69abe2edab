package io.kq.broker.partition.files;

import io.kq.runtime.ThreadSource;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Where logs are opened, cut and deleted: a few threads, since all of it blocks. */
public final class FileThreads implements Executor, AutoCloseable {

    private static final Logger LOGGER = LoggerFactory.getLogger(FileThreads.class);

    private static final int COUNT = 4;
    private static final int QUEUE_MAX = 100_000;

    private final ExecutorService threads;
    private final ExecutorService maker;

    public FileThreads(ThreadSource source) {
        this.threads = source.bounded("kq-partition-files", COUNT, QUEUE_MAX);
        this.maker = source.bounded("kq-new-logs", 1, QUEUE_MAX);
    }

    /**
     * For making logs. That waits for no disk, so more threads than one would only take the
     * processors from those that answer clients.
     */
    public Executor forNewLogs() {
        return maker;
    }

    @Override
    public void execute(Runnable work) {
        threads.execute(work);
    }

    /** Finishes what was begun, for two minutes at most. */
    @Override
    public void close() {
        threads.shutdown();
        maker.shutdown();
        try {
            if (!threads.awaitTermination(1, TimeUnit.MINUTES)
                    || !maker.awaitTermination(1, TimeUnit.MINUTES)) {
                LOGGER.warn("Opening or deleting logs has taken over a minute, giving up waiting");
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
