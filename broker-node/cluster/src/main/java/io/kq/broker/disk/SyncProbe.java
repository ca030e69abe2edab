package io.kq.broker.disk;

import io.kq.runtime.Clock;
import io.kq.runtime.Threads;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/**
 * Overwrites one block in a directory again and again, durably, and times that. The node's own
 * syncs would not do: their sizes differ, and an idle node has none.
 */
public final class SyncProbe implements AutoCloseable {
    public static final String FILE_NAME = "sync-probe";

    /** The pause between two writes. */
    static final Duration INTERVAL = Duration.ofMillis(500);

    /** A lone node needs the probe only for its health report, and is often a laptop. */
    private static final int INTERVALS_WHEN_ALONE = 10;

    private static final int BLOCK_BYTES = 4096;

    private final Path file;
    private final BooleanSupplier alone;
    private final Clock clock;
    private final SyncHistory history;
    private final ScheduledExecutorService thread = Threads.scheduler("kq-disk-probe");
    private long round;

    /** Starts to probe; less often while the node is {@code alone} in its cluster. */
    public SyncProbe(Path directory, BooleanSupplier alone, Clock clock) {
        this.file = directory.resolve(FILE_NAME);
        this.alone = alone;
        this.clock = clock;
        this.history = new SyncHistory(directory.toString());
        var _ =
                thread.scheduleWithFixedDelay(
                        this::probe, 0, INTERVAL.toNanos(), TimeUnit.NANOSECONDS);
    }

    public SyncHistory history() {
        return history;
    }

    private void probe() {
        if (round++ % INTERVALS_WHEN_ALONE != 0 && alone.getAsBoolean()) {
            return;
        }
        history.begin(clock.nanoTime());
        try {
            // In place: a new block or size would wait for the file system's journal, and with it
            // for other files' data.
            Files.write(
                    file,
                    new byte[BLOCK_BYTES],
                    StandardOpenOption.CREATE,
                    StandardOpenOption.WRITE,
                    StandardOpenOption.DSYNC);
            history.succeed(clock.nanoTime());
        } catch (IOException failedOrFull) {
            // The log store reports those.
            history.fail();
        }
    }

    /** Does not wait for a stalled write. */
    @Override
    public void close() {
        thread.shutdown();
        try {
            thread.awaitTermination(1, TimeUnit.SECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
