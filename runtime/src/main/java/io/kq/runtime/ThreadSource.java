package io.kq.runtime;

import java.util.concurrent.ExecutorService;
import java.util.concurrent.ScheduledExecutorService;

/** Creates a component's executors, so that a simulation can run them all on one thread. */
public interface ThreadSource {

    ThreadSource SYSTEM = new ThreadSource() {};

    /** See {@link EventLoop#start}. */
    default EventLoop loop(String name, FaultHandler faults) {
        return EventLoop.start(name, faults);
    }

    /** See {@link Threads#bounded}. */
    default ExecutorService bounded(String name, int threadCount, int queueCapacity) {
        return Threads.bounded(name, threadCount, queueCapacity);
    }

    /** See {@link Threads#refusing}. */
    default ExecutorService refusing(String name, int threadCount, int queueCapacity) {
        return Threads.refusing(name, threadCount, queueCapacity);
    }

    /** See {@link Threads#scheduler}. */
    default ScheduledExecutorService scheduler(String name) {
        return Threads.scheduler(name);
    }
}
