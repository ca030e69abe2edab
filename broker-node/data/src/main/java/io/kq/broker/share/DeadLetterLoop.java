package io.kq.broker.share;

import io.kq.broker.partition.core.share.Range;
import io.kq.protocol.RejectedException;
import io.kq.runtime.EventLoop;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/**
 * Drives the {@link DeadLetterWriter} of one share partition, one batch at a time, until no record
 * waits for its dead letter. After a failure it tries one record at a time, so that a record that
 * cannot be written does not block the others. Thread-safe: at most one attempt runs at a time.
 */
final class DeadLetterLoop {

    private static final Duration RETRY = Duration.ofMillis(500);
    private static final int RECORDS_MAX = 1000;

    /**
     * The failures after which health reports a problem. A leader change or the creation of the
     * topic causes fewer.
     */
    private static final int FAILURES_REPORTED = 4;

    private final SharePartition partition;
    private final DeadLetterWriter writer;
    private final EventLoop timers;
    private final AtomicBoolean running = new AtomicBoolean();

    // Used by one attempt at a time.
    private long nextOffset;
    private boolean oneAtATime;
    private int failureCount;
    private long failedOffset;

    /**
     * The offset at which the loop starts over to retry skipped records, even if new ones keep
     * arriving.
     */
    private long wrapOffset = Long.MAX_VALUE;

    private volatile @Nullable String problem;

    DeadLetterLoop(SharePartition partition, DeadLetterWriter writer, EventLoop timers) {
        this.partition = partition;
        this.writer = writer;
        this.timers = timers;
    }

    /**
     * Starts the loop unless it is running. The caller must not hold the share partition's lock.
     */
    void start() {
        if (running.compareAndSet(false, true)) {
            timers.submit(this::attempt);
        }
    }

    /** Why dead letters keep failing; empty if they do not. */
    Optional<String> problem() {
        return Optional.ofNullable(problem);
    }

    private void attempt() {
        if (nextOffset >= wrapOffset) {
            nextOffset = 0;
            wrapOffset = Long.MAX_VALUE;
        }
        int countMax = oneAtATime ? 1 : RECORDS_MAX;
        List<Range> later = partition.archiving(nextOffset, countMax);
        List<Range> records = later.isEmpty() ? partition.archiving(0, countMax) : later;
        if (records.isEmpty()) {
            recovered();
            nextOffset = 0;
            running.set(false);
            if (!partition.archiving(0, 1).isEmpty()) {
                start();
            }
            return;
        }
        // Unless the state is stored first, the next leader could deliver a dead-lettered record.
        var _ =
                partition
                        .stored()
                        .thenCompose(stored -> writer.write(records))
                        .whenComplete((end, failure) -> {
                            if (failure == null) {
                                onWritten(records, end);
                            } else {
                                onFailed(records.get(0).start(), Failures.rejection(failure));
                            }
                        });
    }

    private void onWritten(List<Range> records, long end) {
        partition.deadLettered(records, end);
        if (records.get(0).start() <= failedOffset && failedOffset < end) {
            recovered();
        }
        oneAtATime = false;
        nextOffset = end;
        timers.submit(this::attempt);
    }

    private void recovered() {
        oneAtATime = false;
        failureCount = 0;
        problem = null;
    }

    private void onFailed(long offset, RejectedException reason) {
        if (oneAtATime) {
            wrapOffset = Math.min(wrapOffset, partition.status().endOffset());
        }
        nextOffset = oneAtATime ? offset + 1 : offset;
        oneAtATime = true;
        failedOffset = offset;
        if (++failureCount >= FAILURES_REPORTED) {
            problem = reason.getMessage();
        }
        timers.schedule(RETRY, this::attempt);
    }
}
