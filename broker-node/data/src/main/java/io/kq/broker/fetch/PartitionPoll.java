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
 * A long poll: repeats a pass over some partitions whenever one of them changes, until the pass has
 * a result or the time is up.
 *
 * <p>Its state belongs to one loop, where the result also completes. A pass that may block runs on
 * a background thread.
 *
 * @param <R> the result of a pass
 */
public final class PartitionPoll<R> {

    /** What a poll reads. Only {@link #read} may block. */
    public interface Pass<R> {

        List<ReadReplica> replicas();

        /** The poll begins to wait. The pass tells it of changes that its replicas do not. */
        default void watch(PartitionWatcher poll) {}

        /** The poll has ended. */
        default void unwatch(PartitionWatcher poll) {}

        /** Whether a partition has records or an error. */
        boolean hasNews();

        /** Whether the next read needs a background thread. */
        boolean mayBlock(boolean last);

        /**
         * The result; empty if the poll should wait for more.
         *
         * @param last whether the time is up, so that there must be a result
         */
        Optional<R> read(boolean last, boolean inBackground);

        /** Releases a result that came too late. */
        void discard(R result);
    }

    private final Pass<R> pass;
    private final Executor loop;

    /** Runs a task on the loop when the time is up. */
    private final Function<Runnable, Cancellable> deadline;

    private final Executor background;
    private final CompletableFuture<R> result = new CompletableFuture<>();
    private final Watcher watcher = new Watcher();

    /** Not null while the partitions are watched. */
    private @Nullable Cancellable timer;

    private boolean expired;

    /** Whether a background thread is reading. */
    private boolean reading;

    /** Whether something happened that the background thread may have missed. */
    private boolean stale;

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

    /** A poll, not yet started, that belongs to a connection's event loop. */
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
        var unused = poll.result.whenComplete((done, failure) -> loop.execute(poll::stopWatching));
        loop.execute(poll::attempt);
        return poll.result;
    }

    /** Starts the poll. On its loop. */
    public CompletableFuture<R> start() {
        attempt();
        return result;
    }

    /** Fails the result with NOT_READY, unless it is complete. On its loop. */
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
            boolean last = expired;
            if (!pass.mayBlock(last)) {
                conclude(pass.read(last, false));
                return;
            }
            reading = true;
            stale = false;
            var unused =
                    CompletableFuture.supplyAsync(() -> pass.read(last, true), background)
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
                submit(
                        () -> {
                            reading = false;
                            conclude(read);
                            if (stale) {
                                attempt();
                            }
                        });
        if (!submitted) {
            read.ifPresent(pass::discard);
        }
    }

    private void conclude(Optional<R> read) {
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
        if (missed || pass.hasNews()) {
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

    /** False if the event loop has ended, and the connection with it. */
    private boolean submit(Runnable task) {
        try {
            loop.execute(task);
            return true;
        } catch (RejectedExecutionException stopped) {
            return false;
        }
    }

    /** Turns any number of wake-ups, from any thread, into one attempt on the loop. */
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
