package io.kq.broker.share;

import static java.util.Objects.requireNonNull;

import io.kq.broker.partition.core.share.Preview;
import io.kq.broker.partition.core.share.Unreadable;
import io.kq.runtime.EventLoop;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * Probes the unreadable spans of one share partition in the background, so that no fetch has to
 * find out when they can be read again. A failed read does not always tell where the fault ends, so
 * the loop also narrows each span by bisecting it at random offsets. Thread-safe.
 */
final class UnreadableLoop {

    private static final Duration RETRY = Duration.ofMillis(500);
    private static final Duration DOWNLOAD_POLL = Duration.ofMillis(100);
    private static final int DOWNLOAD_POLLS_MAX = 300;

    /**
     * How long records are unreadable before it is reported. A slow download or a brief failure
     * ends sooner.
     */
    private static final Duration REPORTED_AFTER = Duration.ofSeconds(2);

    private record Problem(String reason, long sinceNanos) {}

    private final SharePartition partition;
    private final Previews log;
    private final ShareEnvironment environment;

    /** Not null while the loop runs. */
    private final AtomicReference<@Nullable Problem> problem = new AtomicReference<>();

    UnreadableLoop(SharePartition partition, Previews log, ShareEnvironment environment) {
        this.partition = partition;
        this.log = log;
        this.environment = environment;
    }

    /**
     * Starts the loop unless it is running. The caller must not hold the share partition's lock.
     */
    void start(String reason) {
        if (problem.compareAndSet(null, new Problem(reason, environment.clock().nanoTime()))) {
            environment.timers().schedule(DOWNLOAD_POLL, () -> probeAfter(-1));
        }
    }

    /** Why records have been unreadable for a while; empty if none have. */
    Optional<String> problem() {
        long nowNanos = environment.clock().nanoTime();
        return Optional.ofNullable(problem.get())
                .filter(one -> nowNanos - one.sinceNanos() >= REPORTED_AFTER.toNanos())
                .map(Problem::reason);
    }

    private void probeAfter(long failedOffset) {
        Unreadable.Span span = partition.unreadableFrom(failedOffset + 1);
        if (span != null) {
            long offset =
                    span.start() > failedOffset
                            ? span.start()
                            : failedOffset
                                    + 1
                                    + Math.floorMod(
                                            environment.random().nextLong(),
                                            span.end() - failedOffset - 1);
            probe(offset, failedOffset, 0);
        } else if (failedOffset >= 0) {
            probeAfter(-1);
        } else {
            Problem over = requireNonNull(problem.getAndSet(null));
            if (partition.unreadableFrom(0) != null) {
                start(over.reason());
            }
        }
    }

    private void probe(long offset, long failedOffset, int polls) {
        EventLoop timers = environment.timers();
        var _ =
                log.read(new Preview.Request(offset, 1))
                        .whenComplete((preview, failure) -> {
                            if (failure == null && preview.end() > offset) {
                                timers.submit(() -> {
                                    partition.onReadable(offset);
                                    probeAfter(failedOffset);
                                });
                            } else if (failure == null && polls < DOWNLOAD_POLLS_MAX) {
                                timers.schedule(
                                        DOWNLOAD_POLL,
                                        () -> probe(offset, failedOffset, polls + 1));
                            } else {
                                timers.schedule(RETRY, () -> probeAfter(offset));
                            }
                        });
    }
}
