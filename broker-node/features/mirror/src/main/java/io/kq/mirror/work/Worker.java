package io.kq.mirror.work;

import io.kq.runtime.Bugs;
import io.kq.runtime.Threads;
import java.time.Duration;

/** A thread that repeats a step until it is cancelled. */
public final class Worker implements AutoCloseable {

    private static final Duration PAUSE_AFTER_BUG = Duration.ofSeconds(5);
    private static final Duration STOP_TIMEOUT = Duration.ofSeconds(5);

    private final Cancellation cancellation;
    private final Thread thread;

    /** The work of one thread. */
    public interface Loop {

        /** Returns the pause before the next step. */
        Duration step();

        /** Runs last, on the same thread. */
        void end();
    }

    private Worker(Cancellation cancellation, Thread thread) {
        this.cancellation = cancellation;
        this.thread = thread;
    }

    public static Worker start(String name, Cancellation cancellation, Loop loop) {
        Thread thread =
                Threads.named("kq-mirror-" + name).newThread(() -> run(name, cancellation, loop));
        thread.start();
        return new Worker(cancellation, thread);
    }

    private static void run(String name, Cancellation cancellation, Loop loop) {
        Duration pause = Duration.ZERO;
        while (!cancellation.isCancelled()) {
            try {
                cancellation.pause(pause);
                pause = loop.step();
            } catch (RuntimeException | Error bug) {
                if (!cancellation.isCancelled()) {
                    Bugs.report("Failed to mirror thread=" + name, bug);
                }
                pause = PAUSE_AFTER_BUG;
            }
        }
        loop.end();
    }

    /** Does not wait. */
    public void cancel() {
        cancellation.cancel();
    }

    @Override
    public void close() {
        cancel();
        try {
            thread.join(STOP_TIMEOUT.toMillis());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
