package io.kq.broker.fetch;

import io.kq.broker.partition.PartitionWatcher;
import io.kq.broker.partition.ReadReplica;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.runtime.EventLoop;
import io.kq.runtime.EventLoop.Cancellable;
import io.kq.runtime.SerialExecutor;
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
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A long poll, the counterpart of Kafka's delayed fetch. It repeats a read pass over some
 * partitions whenever one of them changes, until the pass has a result or the wait time expires.
 *
 * <p>The poll's state is confined to one serial executor, its loop, where the result also
 * completes. A pass that may block runs on a background thread. At most one pass runs at a time,
 * and a result that arrives after a cancellation is passed to {@link Pass#discard}.
 *
 * @param <R> the result of a pass
 */
public final class PartitionPoll<R> {

    /** One read of all partitions of a poll. Only {@link #read} may block. */
    public interface Pass<R> {

        List<ReadReplica> replicas();

        /**
         * Called when the poll starts to wait. The pass notifies {@code poll} of changes that its
         * replicas do not report.
         */
        default void watch(PartitionWatcher poll) {}

        /** Called when the poll stops waiting. */
        default void unwatch(PartitionWatcher poll) {}

        /** Whether a partition has records or an error. */
        boolean hasRecordsOrError();

        /** Whether the next read needs a background thread. */
        boolean mayBlock(boolean waitExpired);

        /**
         * Returns the result, or empty if the poll should keep waiting.
         *
         * @param waitExpired whether the wait time has expired, in which case there must be a
         *     result
         */
        Optional<R> read(boolean waitExpired, boolean inBackground);

        /** Releases a result that the poll no longer needs. */
        void discard(R result);
    }

    private final Pass<R> pass;
    private final Executor loop;

    /** Schedules a task on the loop for when the wait time expires. */
    private final Function<Runnable, Cancellable> deadline;

    private final Executor background;
    private final CompletableFuture<R> result = new CompletableFuture<>();
    private final Watcher watcher = new Watcher();

    /** Not null while the partitions are watched. */
    private @Nullable Cancellable timer;

    private boolean expired;

    /** Whether a background thread is reading. */
    private boolean reading;

    /** Whether a wake-up arrived during a background read, which may have missed the change. */
    private boolean retryAfterRead;

    private PartitionPoll(
            Pass<R> pass,
            Duration waitMax,
            Executor loop,
            Function<Runnable, Cancellable> deadline,
            Executor background) {
        this.pass = pass;
        this.loop = loop;
        this.deadline = deadline;
        this.background = background;
        this.expired = waitMax.compareTo(Duration.ZERO) <= 0;
    }

    /** Creates a poll whose loop is a connection's event loop. The caller starts it. */
    static <R> PartitionPoll<R> on(
            ScheduledExecutorService loop, Pass<R> pass, Duration waitMax, Executor background) {
        Function<Runnable, Cancellable> deadline =
                task -> {
                    Future<?> timer = loop.schedule(task, waitMax.toNanos(), TimeUnit.NANOSECONDS);
                    return () -> timer.cancel(false);
                };
        return new PartitionPoll<>(pass, waitMax, loop, deadline, background);
    }

    /** Starts a poll that runs on the threads that wake it. Cancelling the result ends it. */
    static <R> CompletableFuture<R> run(
            Pass<R> pass, Duration waitMax, EventLoop timers, Executor background) {
        Executor loop = new SerialExecutor();
        Function<Runnable, Cancellable> deadline =
                task -> timers.schedule(waitMax, () -> loop.execute(task));
        PartitionPoll<R> poll = new PartitionPoll<>(pass, waitMax, loop, deadline, background);
        var _ = poll.result.whenComplete((done, failure) -> loop.execute(poll::stopWatching));
        loop.execute(poll::attempt);
        return poll.result;
    }

    /** Starts the poll. Call it on the poll's loop. */
    public CompletableFuture<R> start() {
        attempt();
        return result;
    }

    /** Fails the result with NOT_READY, unless it is complete. Call it on the poll's loop. */
    public void cancel() {
        fail(new RejectedException(ErrorCode.NOT_READY, "the connection is closing"));
    }

    private void attempt() {
        if (result.isDone()) {
            return;
        }
        if (reading) {
            retryAfterRead = true;
            return;
        }
        try {
            boolean waitExpired = expired;
            if (!pass.mayBlock(waitExpired)) {
                completeOrWait(pass.read(waitExpired, false));
                return;
            }
            reading = true;
            retryAfterRead = false;
            var _ =
                    CompletableFuture.supplyAsync(() -> pass.read(waitExpired, true), background)
                            .whenComplete(this::onBackgroundRead);
        } catch (RuntimeException bug) {
            fail(bug);
        }
    }

    private void onBackgroundRead(Optional<R> read, @Nullable Throwable bug) {
        if (bug != null) {
            submit(() -> fail(bug));
            return;
        }
        boolean submitted =
                submit(() -> {
                    reading = false;
                    completeOrWait(read);
                    if (retryAfterRead) {
                        attempt();
                    }
                });
        if (!submitted) {
            read.ifPresent(pass::discard);
        }
    }

    private void completeOrWait(Optional<R> read) {
        if (read.isPresent()) {
            if (!result.complete(read.get())) {
                pass.discard(read.get());
            }
            stopWatching();
        } else if (timer == null && !result.isDone()) {
            startWatching();
        }
    }

    private void startWatching() {
        timer = deadline.apply(this::expire);
        boolean missed = false;
        for (ReadReplica replica : pass.replicas()) {
            try {
                replica.addWatcher(watcher);
            } catch (RejectedException resigned) {
                missed = true;
            }
        }
        pass.watch(watcher);
        if (missed || pass.hasRecordsOrError()) {
            attempt();
        }
    }

    private void expire() {
        expired = true;
        attempt();
    }

    private void fail(Throwable failure) {
        result.completeExceptionally(failure);
        stopWatching();
    }

    private void stopWatching() {
        if (timer != null) {
            timer.cancel();
            timer = null;
            pass.replicas().forEach(replica -> replica.removeWatcher(watcher));
            pass.unwatch(watcher);
        }
    }

    /** Runs a task on the loop. Returns false if the loop, and so the connection, has ended. */
    private boolean submit(Runnable task) {
        try {
            loop.execute(task);
            return true;
        } catch (RejectedExecutionException stopped) {
            return false;
        }
    }

    /** Coalesces any number of wake-ups, from any thread, into one attempt on the loop. */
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
