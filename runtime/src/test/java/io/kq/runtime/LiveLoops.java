package io.kq.runtime;

import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/** The event loops that have started since its creation and are still running. */
public final class LiveLoops {

    private final Set<Thread> earlier = loopThreads();

    /** Their names. The thread of a closed loop ends a moment later, so each gets {@code grace}. */
    public List<String> after(Duration grace) throws InterruptedException {
        Set<Thread> threads = loopThreads();
        threads.removeAll(earlier);
        long deadline = System.nanoTime() + grace.toNanos();
        for (Thread thread : threads) {
            TimeUnit.NANOSECONDS.timedJoin(thread, deadline - System.nanoTime());
        }
        return threads.stream().filter(Thread::isAlive).map(Thread::getName).sorted().toList();
    }

    private static Set<Thread> loopThreads() {
        return Thread.getAllStackTraces().keySet().stream()
                .filter(ThreadEventLoop.LoopThread.class::isInstance)
                .collect(Collectors.toCollection(HashSet::new));
    }
}
