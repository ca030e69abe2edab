package io.kq.system.harness;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.kq.broker.InProcessNode;
import io.kq.runtime.NodeWatch;
import io.kq.runtime.ThreadDumps;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** One run of a node inside the test's JVM, from its start to its stop. */
final class InJvmRun {

    private static final Duration CALL_BOUND = Duration.ofSeconds(60);

    private final String name;
    private final InProcessNode node;
    private final NodeWatch watch;
    private final CompletableFuture<Void> ready;
    private boolean stopped;

    /** Starts the node; does not wait for it. It appends to {@code log}, which must exist. */
    InJvmRun(String name, List<String> settings, Path log) {
        this.name = name;
        node = new InProcessNode(settings);
        watch = new NodeWatch();
        FutureTask<CompletableFuture<Void>> start = new FutureTask<>(node::start);
        new Thread(new NodeThreads(name, log), start, name).start();
        ready = await("begins to start", start, CALL_BOUND);
    }

    boolean isAlive() {
        return !stopped;
    }

    /** Fails if the start did, or if the node has halted since. */
    boolean isReady() {
        requireNoFault();
        if (ready.isDone()) {
            await("starts", ready, Duration.ZERO);
            return true;
        }
        return false;
    }

    /** The shutdown that SIGTERM causes in a process. Fails after a bug, a fault or a leak. */
    void stop(Duration bound) {
        stopped = true;
        try {
            await("stops", node.stop(true), bound);
        } finally {
            watch.stopped();
        }
        requireNoFault();
    }

    /**
     * Begins the stop at the end of a test, when no quorum may be left to take over its partitions.
     * {@link #stop} waits for it.
     */
    void stopWithoutDraining() {
        stopped = true;
        var _ = node.stop(false);
    }

    private void requireNoFault() {
        List<Throwable> faults = node.faults();
        if (!faults.isEmpty()) {
            throw new AssertionError(name + " halted", faults.get(0));
        }
    }

    @CanIgnoreReturnValue
    private <T> T await(String step, Future<T> done, Duration bound) {
        try {
            return done.get(bound.toMillis(), TimeUnit.MILLISECONDS);
        } catch (ExecutionException e) {
            throw new AssertionError(name + " failed", e);
        } catch (TimeoutException e) {
            ThreadDumps.save(name + " " + step);
            throw new AssertionError("not within " + bound + ": " + name + " " + step, e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new AssertionError(e);
        }
    }
}
