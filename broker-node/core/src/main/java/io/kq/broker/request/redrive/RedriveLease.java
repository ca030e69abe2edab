package io.kq.broker.request.redrive;

import io.kq.broker.request.redrive.ClientLog.Commit;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.TopicPartition;
import io.kq.runtime.Clock;
import java.time.Duration;

/**
 * The right to redrive one partition of a dead-letter topic. It is stored with the position, by
 * compare-and-set, so a holder that has been replaced cannot store its position either. Blocking.
 */
final class RedriveLease {

    /** How long the redrive of a crashed node keeps others waiting. */
    static final Duration DURATION = Duration.ofSeconds(30);

    /** The rest of the lease covers the timeout of one write, and the nodes' clock skew. */
    private static final Duration RENEW_AFTER = Duration.ofSeconds(5);

    /** One step of a redrive; {@code id} is random. */
    record Owner(long id, ClientLog log, Clock clock) {}

    private final Owner owner;
    private final String groupId;
    private final TopicPartition partition;
    private Commit stored;
    private long renewedNanos;

    private RedriveLease(Owner owner, String groupId, TopicPartition partition, Commit stored) {
        this.owner = owner;
        this.groupId = groupId;
        this.partition = partition;
        this.stored = stored;
    }

    /** Fails with OVERLOADED, which clients retry, if it is held or {@code seen} is out of date. */
    static RedriveLease acquire(
            Owner owner, String groupId, TopicPartition partition, Commit seen) {
        RedriveLease lease = new RedriveLease(owner, groupId, partition, seen);
        long leftMillis = RedrivePosition.leaseExpiry(seen) - owner.clock().epochMillis();
        // A lease from a clock that was far ahead must not block redrives for that long.
        if (leftMillis > 0 && leftMillis <= 2 * DURATION.toMillis()) {
            throw lease.held();
        }
        lease.renew(RedrivePosition.of(seen));
        return lease;
    }

    boolean needsRenewal() {
        return owner.clock().nanoTime() - renewedNanos >= RENEW_AFTER.toNanos();
    }

    void renew(RedrivePosition position) {
        renewedNanos = owner.clock().nanoTime();
        store(
                position.toLeasedCommit(
                        owner.id(), owner.clock().epochMillis() + DURATION.toMillis()));
    }

    void release(RedrivePosition position) {
        store(position.toCommit());
    }

    private void store(Commit next) {
        try {
            owner.log().commit(groupId, partition, stored, next);
        } catch (RejectedException rejection) {
            throw rejection.code() == ErrorCode.FAILED_PRECONDITION ? held() : rejection;
        }
        stored = next;
    }

    private RejectedException held() {
        return new RejectedException(
                ErrorCode.OVERLOADED,
                "Another redrive is working on "
                        + partition
                        + ". If its node has failed, try again in "
                        + DURATION.toSeconds()
                        + " s.");
    }
}
