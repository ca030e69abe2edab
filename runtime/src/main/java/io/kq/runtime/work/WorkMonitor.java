package io.kq.runtime.work;

import io.kq.runtime.Clock;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;

/**
 * The unfinished work of one node. What is registered here has a gauge, a health finding and an
 * alert. Any thread.
 */
public final class WorkMonitor {

    private record Source(WorkKind kind, Supplier<Optional<WorkAge>> oldest) {}

    private final Clock clock;
    private final List<Source> sources = new CopyOnWriteArrayList<>();

    public WorkMonitor(Clock clock) {
        this.clock = clock;
    }

    /** Registers a new tracker, for the life of the node. */
    public PendingWork track(WorkKind kind) {
        PendingWork work = new PendingWork(clock);
        register(kind, work::oldest);
        return work;
    }

    /**
     * Registers a component that knows the age of its work, for the life of the node.
     *
     * @param oldest called on any thread. It must not wait for a lock that the stuck work may hold.
     */
    public void register(WorkKind kind, Supplier<Optional<WorkAge>> oldest) {
        sources.add(new Source(kind, oldest));
    }

    /** Empty if no work of this kind is unfinished. */
    public Optional<WorkAge> oldest(WorkKind kind) {
        return sources.stream()
                .filter(source -> source.kind() == kind)
                .flatMap(source -> source.oldest().get().stream())
                .reduce(WorkAge::older);
    }
}
