package io.kq.metadata.controller;

import io.kq.runtime.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentSkipListMap;

/**
 * The last {@link DiskReport} of each node. Every voter keeps them, so a new controller can act at
 * once. A node repeats its report for as long as the condition lasts, and a report expires after
 * {@link #LIFETIME}. Any thread; takes no lock that a thread could hold while it waits for a disk.
 */
public final class DiskReports {
    private static final Duration LIFETIME = Duration.ofSeconds(5);

    private record Received(DiskReport report, long atNanos) {}

    private final Clock clock;
    private final Map<Integer, Received> byNode = new ConcurrentSkipListMap<>();

    DiskReports(Clock clock) {
        this.clock = clock;
    }

    public void add(DiskReport report) {
        byNode.put(report.nodeId(), new Received(report, clock.nanoTime()));
    }

    /** Returns the reports that have not expired, ordered by node id. */
    public List<DiskReport> current() {
        return byNode.keySet().stream().flatMap(id -> of(id).stream()).toList();
    }

    public boolean isStalled(int nodeId) {
        return has(nodeId, DiskReport.Condition.STALLED);
    }

    public boolean isSlow(int nodeId) {
        return has(nodeId, DiskReport.Condition.SLOW);
    }

    private boolean has(int nodeId, DiskReport.Condition condition) {
        return of(nodeId).filter(report -> report.condition() == condition).isPresent();
    }

    /**
     * Whether the node has reported a stalled or slow disk or an overdue write, so that its threads
     * may be waiting for the disk.
     */
    boolean hasDiskProblem(int nodeId) {
        return isStalled(nodeId) || isSlow(nodeId) || isBlocked(nodeId);
    }

    boolean isBlocked(int nodeId) {
        return of(nodeId).filter(DiskReport::blocked).isPresent();
    }

    private Optional<DiskReport> of(int nodeId) {
        return Optional.ofNullable(byNode.get(nodeId))
                .filter(last -> clock.nanoTime() - last.atNanos() < LIFETIME.toNanos())
                .map(Received::report);
    }
}
