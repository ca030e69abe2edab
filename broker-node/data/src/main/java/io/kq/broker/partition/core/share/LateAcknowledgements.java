package io.kq.broker.partition.core.share;

import java.util.ArrayList;
import java.util.List;

/**
 * The acknowledgements of one request that arrive after their locks have expired. With fair
 * delivery, they still apply if the record has not been delivered again.
 */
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
     * Extends the lock of the record's next holder to the time that this member took, plus one lock
     * duration. Otherwise a job that outlasts its lock would move from member to member until it is
     * archived.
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
