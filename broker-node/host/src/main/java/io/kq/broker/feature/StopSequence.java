package io.kq.broker.feature;

import io.kq.runtime.Bugs;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * What a node does to stop, also one that is only half started: each part names its step when it is
 * made; {@link #run} goes through the stages in order. A step that fails does not keep the others
 * from running. Any thread.
 */
public final class StopSequence {

    private static final Logger log = LoggerFactory.getLogger(StopSequence.class);

    /** In this order. */
    public enum Stage {
        /** Others take over what this node leads. */
        DRAIN,
        /** The session with the controller ends. */
        LEAVE,
        /** Another voter leads the quorum: as early as can be, since all brokers need one. */
        QUORUM,
        /** No more requests. */
        SERVICES,
        /** Partitions write nothing more. */
        PARTITIONS,
        /**
         * The remaining event loops. They end before anything that their timers use, because a task
         * that throws halts the process.
         */
        LOOPS,
        /** The log is on the disk, and marked as closed in good order. */
        STORE,
        /** Channels, sockets, executors, locks. */
        REST
    }

    private record Step(String name, AutoCloseable action) {}

    private final Map<Stage, List<Step>> steps = new EnumMap<>(Stage.class);
    private final CompletableFuture<Void> ended = new CompletableFuture<>();
    private final CompletableFuture<Void> abandoned = new CompletableFuture<>();
    private boolean running;

    /** Adds a step. Once stopping has begun it runs at once, so that nothing is left behind. */
    public void add(Stage stage, String name, AutoCloseable action) {
        Step step = new Step(name, action);
        synchronized (this) {
            if (!running) {
                steps.computeIfAbsent(stage, s -> new ArrayList<>()).add(step);
                return;
            }
        }
        run(step);
    }

    /** Whether stopping has begun. */
    public synchronized boolean hasRun() {
        return running;
    }

    /** Blocks until all steps have run. */
    public void awaitEnd() {
        ended.join();
    }

    /** {@link CompletableFuture#join} for a step of the start that depends on other nodes. */
    public <T> T await(CompletableFuture<T> step) {
        CompletableFuture.anyOf(step, abandoned).join();
        return step.join();
    }

    /** Makes {@link #await} throw: a process would simply end, but a thread has to be told. */
    public void abandonStart() {
        abandoned.completeExceptionally(new IllegalStateException("stopped while it was starting"));
    }

    /** Leaves out the steps that one stage has so far. */
    public synchronized void skip(Stage stage) {
        steps.remove(stage);
    }

    /** Runs the steps of one stage ahead of their turn. Blocking. */
    public void runEarly(Stage stage) {
        List<Step> early;
        synchronized (this) {
            early = running ? null : steps.remove(stage);
        }
        if (early != null) {
            early.forEach(StopSequence::run);
        }
    }

    /** Runs all steps; a second call does nothing. Blocking. */
    public void run() {
        List<Step> ordered = new ArrayList<>();
        synchronized (this) {
            if (running) {
                return;
            }
            running = true;
            steps.values().forEach(ordered::addAll);
        }
        ordered.forEach(StopSequence::run);
        ended.complete(null);
    }

    private static void run(Step step) {
        log.debug("Stopping part={}", step.name());
        try {
            step.action().close();
        } catch (Exception e) {
            Bugs.reportIfBug("Failed to stop part=" + step.name(), e);
            log.warn("Component did not stop cleanly, continuing shutdown part={}", step.name(), e);
        }
    }
}
