package io.kq.broker.replication;

import io.kq.broker.partition.PartitionLeader;
import io.kq.broker.replication.CatchUpPace.Permit;
import io.kq.protocol.TopicIdPartition;
import java.util.List;

/**
 * Decides when one subscription may read its next piece. Called by the session's drain only.
 *
 * <p>Only committed records are throttled. A member of the ISR, and a replica that is proposed as
 * one, has them all, so it never waits here; and a replica that waits here cannot become one.
 *
 * <p>Each byte that is appended to the partition entitles the replica to one byte outside the
 * rates. Its lag therefore falls by its share of the rate, however fast the partition is written.
 */
final class CatchUpBudget {

    private final CatchUpThrottle throttle;
    private final PartitionLeader leader;
    private final TopicIdPartition partition;
    private final int replica;
    private final Runnable wake;

    /**
     * How much of the leader's appended bytes has been used. Invariant: above them by less than one
     * read.
     */
    private long usedAppendedBytes;

    /** The rates that applied at the last {@link #admits}. */
    private List<CatchUpPace> limits = List.of();

    /** One for each of {@link #limits}, or none. */
    private List<Permit> permits = List.of();

    /**
     * The budget of a new subscription.
     *
     * @param wake runs on any thread when {@link #admits} may have become true; must not block
     */
    CatchUpBudget(CatchUpThrottle throttle, PartitionLeader leader, int replica, Runnable wake) {
        this.throttle = throttle;
        this.leader = leader;
        this.partition = new TopicIdPartition(leader.topicId(), leader.partition().partition());
        this.replica = replica;
        this.wake = wake;
        this.usedAppendedBytes = leader.appendedBytes();
    }

    /** Whether a read from {@code offset} may start now. If not, it is queued, once. */
    boolean admits(long offset) {
        List<CatchUpPace> applicable =
                offset >= leader.reads().highWatermark()
                        ? List.of()
                        : throttle.limits(partition, replica, leader.reads().isHot(offset));
        if (applicable.isEmpty() && limits.isEmpty()) {
            return true;
        }
        if (!applicable.equals(limits)) {
            settle(0);
            limits = applicable;
        }
        if (limits.isEmpty() || usedAppendedBytes < leader.appendedBytes()) {
            return true;
        }
        if (permits.isEmpty()) {
            permits =
                    limits.stream()
                            .map(pace -> pace.request(ReplicaSource.PIECE_BYTES_MAX, wake))
                            .toList();
        }
        return isGranted();
    }

    /** Accounts for the read that was admitted last. */
    void charge(long readBytes) {
        if (limits.isEmpty()) {
            // No debt arises here, or a limit that is set later would find the writes used up.
            usedAppendedBytes = Math.min(usedAppendedBytes + readBytes, leader.appendedBytes());
        } else if (isGranted()) {
            settle(readBytes);
        } else {
            usedAppendedBytes += readBytes;
        }
    }

    /** Withdraws a queued read. Idempotent. */
    void close() {
        settle(0);
    }

    private boolean isGranted() {
        return !permits.isEmpty() && permits.stream().allMatch(Permit::isGranted);
    }

    private void settle(long readBytes) {
        permits.forEach(permit -> permit.settle(readBytes));
        permits = List.of();
    }
}
