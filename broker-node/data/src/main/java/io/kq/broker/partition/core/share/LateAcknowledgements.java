package io.kq.broker.partition.core.share;

import java.util.ArrayList;
import java.util.List;

/** The part of a member's acknowledgements that comes after their locks have expired. */
final class LateAcknowledgements {

    private final List<Range> locks = new ArrayList<>();

    LateAcknowledgements(
            String memberId, List<Acknowledgement> all, Holders holders, ShareRules rules) {
        for (Acknowledgement one : all) {
            if (rules.isFair() && one.type() != AcknowledgeType.RENEW) {
                locks.addAll(holders.expiredLocks(memberId, one));
            }
        }
    }

    /** The expired locks, as they were. */
    List<Range> locks() {
        return locks;
    }

    /**
     * Whether the member was the last to hold these records, and they are still to be delivered.
     */
    boolean mayFinish(Range part) {
        long covered = 0;
        for (Range lock : locks) {
            if (lock.deliveryCount() == part.deliveryCount()) {
                covered +=
                        Math.max(
                                0,
                                Math.min(lock.end(), part.end())
                                        - Math.max(lock.start(), part.start()));
            }
        }
        return covered == part.count() && !part.state().isArchiving();
    }

    /**
     * Gives the next holder of a record as long as this member took, and a lock more. Otherwise a
     * job that outlasts its lock would pass from member to member until it is given up.
     */
    Range extended(Range range, int lockMillis, long nowMillis) {
        if (range.state() != Range.State.ACQUIRED) {
            return range;
        }
        long deadline = range.deadlineMillis();
        for (Range lock : locks) {
            if (lock.start() < range.end() && range.start() < lock.end()) {
                long tookMillis = nowMillis - lock.deadlineMillis() + lockMillis;
                deadline = Math.max(deadline, nowMillis + tookMillis + lockMillis);
            }
        }
        return range.lockedUntil(deadline);
    }
}
