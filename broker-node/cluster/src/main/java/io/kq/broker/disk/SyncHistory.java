package io.kq.broker.disk;

import java.time.Duration;
import java.util.Optional;
import java.util.OptionalLong;

/** The recent probes of one directory. Times are passed in. Any thread. */
public final class SyncHistory {
    private static final Duration RECENT = Duration.ofSeconds(10);
    private static final Duration BUSY = Duration.ofSeconds(3);

    private final String directory;
    private final Samples samples = new Samples();
    private OptionalLong pendingSince = OptionalLong.empty();

    /** Empty before the first success, and after a failure. */
    private OptionalLong succeededAt = OptionalLong.empty();

    private boolean pendingIsStall;
    private long lastNanos;
    private long secondLastNanos;

    SyncHistory(String directory) {
        this.directory = directory;
    }

    String directory() {
        return directory;
    }

    synchronized void begin(long nowNanos) {
        pendingSince = OptionalLong.of(nowNanos);
        pendingIsStall = false;
    }

    /** The current probe hangs on this node alone, so it says nothing about the cluster's load. */
    synchronized void markStall() {
        pendingIsStall = true;
    }

    /** The shorter of the last two probes, since one may be an outlier. */
    synchronized long latestNanos() {
        return Math.min(lastNanos, secondLastNanos);
    }

    synchronized void succeed(long nowNanos) {
        if (!pendingIsStall) {
            secondLastNanos = lastNanos;
            lastNanos = nowNanos - pendingSince.orElseThrow();
            samples.add(lastNanos, nowNanos);
        }
        pendingSince = OptionalLong.empty();
        succeededAt = OptionalLong.of(nowNanos);
    }

    synchronized void fail() {
        pendingSince = OptionalLong.empty();
        succeededAt = OptionalLong.empty();
    }

    /** How long the current probe has taken; zero between probes. */
    synchronized long pendingNanos(long nowNanos) {
        return Math.max(0, nowNanos - pendingSince.orElse(nowNanos));
    }

    synchronized long[] within(Duration window, long nowNanos) {
        return samples.within(window, nowNanos);
    }

    /** Empty unless the last probe succeeded. */
    synchronized Optional<DiskLatency> latency(long nowNanos) {
        if (succeededAt.isEmpty()) {
            return Optional.empty();
        }
        // A probe that is due and has not even begun shows no more than one that hangs.
        long overdue = nowNanos - succeededAt.getAsLong() - SyncProbe.INTERVAL.toNanos();
        long worst = Math.max(overdue, Samples.percentile(within(RECENT, nowNanos), 100));
        return Optional.of(
                new DiskLatency(worst, overdue >= BUSY.toNanos() ? overdue : busyNanos(nowNanos)));
    }

    /** By time and not by count, because a busy disk completes fewer probes. */
    private long busyNanos(long nowNanos) {
        long[] sorted = within(Samples.KEPT, nowNanos);
        long covered = 0;
        for (int i = sorted.length - 1; i >= 0; i--) {
            covered += sorted[i] + SyncProbe.INTERVAL.toNanos();
            if (covered >= BUSY.toNanos()) {
                return sorted[i];
            }
        }
        return Samples.percentile(sorted, 100);
    }
}
