package io.kq.runtime.work;

import io.kq.runtime.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/**
 * How late event loops are with their timers. A loop that is blocked or starved leaves its requests
 * unread in their sockets, where nothing else can see them. Any thread.
 */
public final class LoopDelays {

    private static final long INTERVAL_NANOS = Duration.ofSeconds(2).toNanos();

    private record Loop(String name, AtomicLong ranNanos) {}

    private final Clock clock;
    private final List<Loop> loops = new CopyOnWriteArrayList<>();

    public LoopDelays(Clock clock) {
        this.clock = clock;
    }

    /** Watches a loop of one thread until it is shut down. */
    public void watch(String name, ScheduledExecutorService loop) {
        AtomicLong ranNanos = new AtomicLong(clock.nanoTime());
        loops.add(new Loop(name, ranNanos));
        var unused =
                loop.scheduleWithFixedDelay(
                        () -> ranNanos.set(clock.nanoTime()),
                        INTERVAL_NANOS,
                        INTERVAL_NANOS,
                        TimeUnit.NANOSECONDS);
    }

    /** Empty if no loop is late. The subject is its name. */
    public Optional<WorkAge> longest() {
        long dueBeforeNanos = clock.nanoTime() - INTERVAL_NANOS;
        return loops.stream()
                .map(loop ->
                        new WorkAge(
                                loop.name(),
                                Duration.ofNanos(dueBeforeNanos - loop.ranNanos().get())))
                .filter(delay -> !delay.age().isNegative())
                .reduce(WorkAge::older);
    }
}
