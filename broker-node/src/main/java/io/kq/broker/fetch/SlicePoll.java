package io.kq.broker.fetch;

import io.kq.broker.partition.PartitionWatcher;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/**
 * Waits until some partitions have enough committed bytes, one of them has an error, or the time is
 * up, and returns slices of their logs.
 *
 * <p>Its state belongs to the event loop of the consumer's connection, where hot data is also read
 * and the result completes. A pass that may reach the disk runs on a background thread.
 */
public final class SlicePoll {

    private final List<SliceRequest> requests;
    private final PollLimits limits;
    private final ScheduledExecutorService loop;
    private final Executor background;
    private final ReadAhead ahead;
    private final CompletableFuture<List<SliceRead>> result = new CompletableFuture<>();
    private final Watcher watcher = new Watcher();

    /** Not null once the partitions are watched. */
    private @Nullable Future<?> timer;

    private boolean expired;

    /** Whether a background thread is reading. */
    private boolean reading;

    /** Whether something happened that the background thread may have missed. */
    private boolean stale;

    SlicePoll(
            List<SliceRequest> requests,
            PollLimits limits,
            ScheduledExecutorService loop,
            Executor background,
            ReadAhead ahead) {
        this.requests = requests;
        this.limits = limits;
        this.loop = loop;
        this.background = background;
        this.ahead = ahead;
        this.expired = limits.waitMax().compareTo(Duration.ZERO) <= 0;
    }

    /** Starts the poll. The result has a read for each request, in their order. */
    public CompletableFuture<List<SliceRead>> start() {
        attempt();
        return result;
    }

    /** Fails the result with NOT_READY, unless it is complete. */
    public void cancel() {
        fail(new RejectedException(ErrorCode.NOT_READY, "the connection is closing"));
    }

    private void attempt() {
        if (result.isDone()) {
            return;
        }
        if (reading) {
            stale = true;
            return;
        }
        try {
            if (isInMemory()) {
                conclude(new SliceReader(requests, limits, null).read(expired));
                return;
            }
            boolean last = expired;
            reading = true;
            stale = false;
            background.execute(() -> readInBackground(last));
        } catch (RuntimeException bug) {
            fail(bug);
        }
    }

    private boolean isInMemory() {
        for (SliceRequest request : requests) {
            if (!request.isInMemory()) {
                return false;
            }
        }
        return true;
    }

    private void readInBackground(boolean last) {
        Optional<List<SliceRead>> reads;
        try {
            reads = new SliceReader(requests, limits, ahead).read(last);
        } catch (RuntimeException bug) {
            submit(() -> fail(bug));
            return;
        }
        boolean submitted =
                submit(
                        () -> {
                            reading = false;
                            conclude(reads);
                            if (stale) {
                                attempt();
                            }
                        });
        if (!submitted) {
            reads.ifPresent(SlicePoll::close);
        }
    }

    private void conclude(Optional<List<SliceRead>> reads) {
        if (result.isDone()) {
            reads.ifPresent(SlicePoll::close);
        } else if (reads.isPresent()) {
            result.complete(reads.get());
            stopWatching();
        } else if (timer == null) {
            startWatching();
        }
    }

    private void startWatching() {
        timer = loop.schedule(this::expire, limits.waitMax().toNanos(), TimeUnit.NANOSECONDS);
        boolean missed = false;
        for (SliceRequest request : requests) {
            try {
                request.replica().addWatcher(watcher);
                missed |= request.hasNews();
            } catch (RejectedException resigned) {
                missed = true;
            }
        }
        if (missed) {
            attempt();
        }
    }

    private void expire() {
        expired = true;
        attempt();
    }

    private void fail(RuntimeException failure) {
        if (result.completeExceptionally(failure)) {
            stopWatching();
        }
    }

    private void stopWatching() {
        if (timer != null) {
            timer.cancel(false);
            requests.forEach(request -> request.replica().removeWatcher(watcher));
        }
    }

    /** False if the event loop has ended, and the connection with it. */
    private boolean submit(Runnable task) {
        try {
            loop.execute(task);
            return true;
        } catch (RejectedExecutionException stopped) {
            return false;
        }
    }

    private static void close(List<SliceRead> reads) {
        reads.forEach(read -> read.slice().close());
    }

    /** Turns any number of wake-ups, from any thread, into one attempt on the event loop. */
    private final class Watcher implements PartitionWatcher, Runnable {

        private final AtomicBoolean queued = new AtomicBoolean();

        @Override
        public void onAdvanced() {
            if (queued.compareAndSet(false, true)) {
                submit(this);
            }
        }

        @Override
        public void onResigned(RejectedException reason) {
            onAdvanced();
        }

        @Override
        public void run() {
            queued.set(false);
            attempt();
        }
    }
}
