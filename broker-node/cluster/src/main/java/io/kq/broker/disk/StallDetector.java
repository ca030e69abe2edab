package io.kq.broker.disk;

import java.time.Duration;
import java.util.Map;
import java.util.function.Predicate;

/**
 * Decides whether a node steps aside for one stalled directory. Time is passed in; not thread-safe.
 */
final class StallDetector {
    /** A probe that takes so long makes the node ask its witnesses. */
    static final Duration BLOCKED = Duration.ofSeconds(1);

    /** How many times longer than any recent probe of a witness a stall must have lasted. */
    private static final int FACTOR = 8;

    private static final int OUTLIER_FACTOR = 40;
    private static final int EXTENSION_MAX = 3;

    /** Without a majority of the voters for so long, nobody stands in for the node. */
    private static final Duration QUORUM_TIMEOUT = Duration.ofSeconds(5);

    private final SyncHistory history;
    private final Redundancy redundancy;
    private final Probation probation = new Probation(Duration.ofSeconds(5), Duration.ofMinutes(5));
    private long waitedNanos;
    private long withoutQuorumNanos;
    private boolean stalled;

    StallDetector(SyncHistory history, Redundancy redundancy) {
        this.redundancy = redundancy;
        this.history = history;
    }

    /** Counts only the time in which the process ran: a pause or a lack of CPU is no stall. */
    void observe(long ranNanos, long nowNanos) {
        waitedNanos = Math.min(waitedNanos + ranNanos, history.pendingNanos(nowNanos));
        withoutQuorumNanos += ranNanos;
    }

    /** How long the current probe has waited for the disk. */
    Duration waited() {
        return Duration.ofNanos(waitedNanos);
    }

    boolean isBlocked() {
        return waitedNanos >= BLOCKED.toNanos();
    }

    boolean isStalled() {
        return stalled;
    }

    void judge(
            DiskRules rules,
            Witnesses witnesses,
            Map<Integer, DiskLatency> responses,
            long nowNanos) {
        if (witnesses.mostVoters(responses, any -> true)) {
            withoutQuorumNanos = 0;
        }
        Predicate<DiskLatency> working = other -> other.worstNanos() <= waitedNanos / FACTOR;
        long timeoutNanos = extended(rules.stallTimeout().toNanos());
        if (!rules.fencesStalled() || withoutQuorumNanos >= QUORUM_TIMEOUT.toNanos()) {
            stalled = false;
        } else if (stalled) {
            boolean returns =
                    probation.passes(waitedNanos < timeoutNanos / 2, nowNanos)
                            || (probation.passesShortest(nowNanos) && redundancy.needsNode());
            stalled = !returns;
        } else if (waitedNanos >= timeoutNanos
                && !sparesMinimumIsr(rules)
                && witnesses.mostVoters(responses, working)
                && witnesses.mostPeers(responses, working)) {
            stalled = true;
            history.markStall();
            probation.begin(nowNanos);
        }
    }

    /**
     * Busy disks can stall briefly in turn. Fencing the second node would reject writes for longer
     * than such a stall delays them.
     */
    private boolean sparesMinimumIsr(DiskRules rules) {
        return waitedNanos < EXTENSION_MAX * rules.stallTimeout().toNanos()
                && redundancy.isExhausted();
    }

    /**
     * A slow disk has long outliers, and is better demoted: unlike fencing, that keeps the minimum
     * ISR.
     */
    private long extended(long timeoutNanos) {
        long outlierNanos = OUTLIER_FACTOR * history.latestNanos();
        return Math.max(timeoutNanos, Math.min(outlierNanos, EXTENSION_MAX * timeoutNanos));
    }
}
