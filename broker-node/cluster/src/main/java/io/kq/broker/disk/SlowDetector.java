package io.kq.broker.disk;

import java.time.Duration;
import java.util.Map;
import java.util.Optional;

/**
 * Decides whether one directory is slow, and whether it is much slower than the peers'. Time is
 * passed in; not thread-safe.
 */
final class SlowDetector {
    static final Duration WINDOW = Duration.ofSeconds(20);

    /** A disk that syncs faster than this is not worth a replica, however fast the others are. */
    private static final Duration FLOOR = Duration.ofMillis(50);

    /** So slow that it is reported whatever the cause, and however slow the others are. */
    private static final Duration REPORTED = Duration.ofMillis(500);

    private static final int FACTOR = 4;

    /** Fewer are a stall or a pause. */
    private static final int PROBES_MIN = 3;

    private final SyncHistory history;
    private final long startedNanos;
    private final Probation probation =
            new Probation(Duration.ofSeconds(30), Duration.ofMinutes(15));
    private boolean suspect;
    private boolean slow;

    SlowDetector(SyncHistory history, long nowNanos) {
        this.history = history;
        this.startedNanos = nowNanos;
    }

    /** Whether only the peers' latencies are missing for a verdict. */
    boolean isSuspect() {
        return suspect;
    }

    boolean isSlow() {
        return slow;
    }

    /** The time that most probes have taken at least, if that is to be reported. */
    Optional<Duration> excessiveLatency(long nowNanos) {
        long[] probes = history.within(WINDOW, nowNanos);
        // One long probe can fill the window, and may have been a pause. Two in a row are not.
        long low = probes.length == 1 ? history.latestNanos() : Samples.percentile(probes, 15);
        return nowNanos - startedNanos >= WINDOW.toNanos() && low >= REPORTED.toNanos()
                ? Optional.of(Duration.ofNanos(low))
                : Optional.empty();
    }

    /**
     * {@code cpuDelayNanos} is how late this process' threads often wake, which inflates every
     * probe.
     */
    void judge(
            DiskRules rules,
            long cpuDelayNanos,
            Witnesses witnesses,
            Map<Integer, DiskLatency> responses,
            long nowNanos) {
        long[] probes = history.within(WINDOW, nowNanos);
        long low = Samples.percentile(probes, 15);
        long limit = Math.max(FLOOR.toNanos(), FACTOR * cpuDelayNanos);
        suspect =
                rules.demotesSlow()
                        && nowNanos - startedNanos >= WINDOW.toNanos()
                        && probes.length >= PROBES_MIN
                        && low >= limit;
        if (!rules.demotesSlow()) {
            slow = false;
        } else if (slow) {
            // Half of each threshold, so that a disk near one stays where it is.
            long doubled = 2 * Samples.percentile(probes, 50);
            boolean well =
                    doubled < limit
                            || witnesses.mostPeers(
                                    responses, peer -> peer.busyNanos() > doubled / FACTOR);
            boolean hangs = history.pendingNanos(nowNanos) >= rules.stallTimeout().toNanos();
            slow = !probation.passes(well && !hangs, nowNanos);
        } else if (suspect
                && witnesses.mostPeers(responses, peer -> peer.busyNanos() <= low / FACTOR)) {
            slow = true;
            probation.begin(nowNanos);
        }
    }
}
