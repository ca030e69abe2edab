package io.kq.broker.partition.simulation;

import io.kq.broker.partition.core.follower.FollowerState;

/** R19: a follower serves no record that is not committed, and truncates none that it served. */
final class FollowerReadChecks {

    /** What was served before is checked again so far back. */
    private static final int RECHECKED = 20;

    private long servedEnd;

    /** The epoch in which the high watermark was learned that allowed {@link #servedEnd}. */
    private int servedEpoch = -1;

    /** A consumer reads all that the follower would serve, in sync or stale. */
    void read(Replica replica, FollowerState state, long end, PartitionTruth truth) {
        ReplicaLog log = replica.log();
        if (end <= log.start()) {
            return;
        }
        Violation.check(end <= log.end(), "R19", () -> "serves beyond its log: " + replica);
        int learned = state.watermark().epoch();
        // Like a deposed leader, it may serve what the cluster has lost until it is told so.
        if (truth.counts(learned) || truth.isLastLoss(state.leader().history().firstEpoch())) {
            long from = Math.max(log.start(), Math.min(servedEnd, end) - RECHECKED);
            truth.checkCommitted("R19", replica, from, end);
        }
        if (end > servedEnd) {
            servedEnd = end;
            servedEpoch = learned;
        }
    }

    /** The log is about to lose its records from {@code offset} on. */
    void truncating(Replica replica, long offset, PartitionTruth truth) {
        Violation.check(
                offset >= servedEnd || truth.lostRecordsAfter(servedEpoch),
                "R19",
                () ->
                        "truncates to "
                                + offset
                                + " after it served up to "
                                + servedEnd
                                + ": "
                                + replica);
        servedEnd = Math.min(servedEnd, offset);
    }
}
