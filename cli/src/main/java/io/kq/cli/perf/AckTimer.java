package io.kq.cli.perf;

import io.kq.cli.failure.CommandFailure;
import io.kq.cli.failure.ExitCode;
import io.kq.cli.shell.Explanation;
import io.kq.client.batch.SendCallback;
import io.kq.protocol.RejectedException;
import io.kq.runtime.Clock;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * Times each send from its start to its acknowledgement. The stopwatches are made once and used
 * again, so that measuring makes no garbage of its own. Started on one thread, stopped on any.
 */
final class AckTimer {

    private static final int STOPWATCHES = 1 << 16;

    private final Clock clock;
    private final LatencyHistogram latencies = new LatencyHistogram();
    private final AtomicLong failed = new AtomicLong();
    private final AtomicReference<@Nullable RejectedException> firstFailure =
            new AtomicReference<>();
    private final Stopwatch[] stopwatches = new Stopwatch[STOPWATCHES];
    private int next;

    AckTimer(Clock clock) {
        this.clock = clock;
        for (int i = 0; i < STOPWATCHES; i++) {
            stopwatches[i] = new Stopwatch();
        }
    }

    /** The time of one send. */
    final class Stopwatch implements SendCallback {
        private long startNanos;
        private volatile boolean running;

        @Override
        public void onAcknowledged(int partition, long offset) {
            latencies.record(clock.nanoTime() - startNanos);
            running = false;
        }

        @Override
        public void onFailed(RejectedException why) {
            firstFailure.compareAndSet(null, why);
            failed.incrementAndGet();
            running = false;
        }
    }

    /** A stopwatch that runs since {@code startNanos}. The sending thread only. */
    Stopwatch start(long startNanos) {
        Stopwatch stopwatch = stopwatches[next];
        next = (next + 1) & (STOPWATCHES - 1);
        if (stopwatch.running) {
            // More in flight than stopwatches: this one is made for once.
            stopwatch = new Stopwatch();
        }
        stopwatch.startNanos = startNanos;
        stopwatch.running = true;
        return stopwatch;
    }

    LatencyHistogram latencies() {
        return latencies;
    }

    long failed() {
        return failed.get();
    }

    /**
     * A rate of records that were refused is no result.
     *
     * @throws CommandFailure some were
     */
    void requireAllAcknowledged(long sent) {
        RejectedException failure = firstFailure.get();
        if (failure == null) {
            return;
        }
        String message =
                failed()
                        + " of "
                        + sent
                        + " record(s) were not acknowledged; first error: "
                        + failure.getMessage();
        throw Explanation.of(new RejectedException(failure.code(), message))
                .withExitCode(ExitCode.FAILED);
    }
}
