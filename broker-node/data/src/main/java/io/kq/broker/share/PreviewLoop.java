package io.kq.broker.share;

import io.kq.broker.partition.core.share.Preview;
import io.kq.runtime.EventLoop;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/** Reads the previews that one share partition wants, one at a time. Any thread. */
final class PreviewLoop {

    private static final Duration RETRY = Duration.ofMillis(100);

    /** A leader change or a moment without memory fails fewer attempts than this. */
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

    /** Not under the share partition's lock. */
    void start() {
        Preview.Request wanted = running.get() ? null : partition.wantedPreview();
        if (wanted != null && log.has(wanted.offset()) && running.compareAndSet(false, true)) {
            var unused = log.read(wanted).thenApply(this::onRead).whenComplete(this::onEnded);
        }
    }

    /** Why the log keeps being unreadable; empty if it does not. */
    Optional<String> problem() {
        return Optional.ofNullable(problem);
    }

    private boolean onRead(Preview preview) {
        // Or deleted records would pass for offsets that never had one, and not be counted.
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
