package io.kq.broker.share;

import io.kq.broker.partition.core.share.Preview;
import io.kq.runtime.EventLoop;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/**
 * Reads the previews (the keys and delivery times of upcoming records) that a share partition needs
 * for delays and key order, and passes them to it. Thread-safe: at most one read runs at a time.
 */
final class PreviewLoop {

    private static final Duration RETRY = Duration.ofMillis(100);

    /**
     * The consecutive failures after which a problem is reported. A leader change or a brief lack
     * of memory causes fewer.
     */
    private static final int FAILURES_REPORTED = 50;

    private final SharePartition partition;
    private final Previews log;
    private final EventLoop timers;
    private final AtomicBoolean running = new AtomicBoolean();

    /** Used by one attempt at a time. */
    private int failureCount;

    private volatile @Nullable String problem;

    PreviewLoop(SharePartition partition, Previews log, EventLoop timers) {
        this.partition = partition;
        this.log = log;
        this.timers = timers;
    }

    /**
     * Starts a read if one is needed and none is running. The caller must not hold the share
     * partition's lock.
     */
    void start() {
        Preview.Request wanted = running.get() ? null : partition.wantedPreview();
        if (wanted != null && log.has(wanted.offset()) && running.compareAndSet(false, true)) {
            var _ = log.read(wanted).thenApply(this::onRead).whenComplete(this::onEnded);
        }
    }

    /** Why the log keeps being unreadable; empty if it does not. */
    Optional<String> problem() {
        return Optional.ofNullable(problem);
    }

    private boolean onRead(Preview preview) {
        // Trim first. Otherwise deleted records would look like gaps, and would not be counted.
        partition.trim(log.logStartOffset());
        partition.onPreview(preview);
        return preview.end() > preview.start();
    }

    private void onEnded(@Nullable Boolean advanced, @Nullable Throwable failure) {
        String reason = failure == null ? null : Failures.rejection(failure).getMessage();
        failureCount = failure == null ? 0 : failureCount + 1;
        problem = failureCount >= FAILURES_REPORTED ? reason : null;
        if (Boolean.TRUE.equals(advanced)) {
            timers.submit(this::restart);
        } else {
            timers.schedule(RETRY, this::restart);
        }
    }

    private void restart() {
        running.set(false);
        start();
    }
}
