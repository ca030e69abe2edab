package io.kq.metadata.classic;

import io.kq.metadata.group.ClassicMember;

/**
 * Lengthens a rebalance that follows one whose timeout removed members (rule 5).
 *
 * <p>A member learns of a rebalance from its next heartbeat. If the rebalance timeout is shorter
 * than the heartbeat interval, a live member can be removed before that. It then joins again, which
 * removes the others in the same way, and the cycle has no reason to end. The coordinator does not
 * know the heartbeat interval, so it doubles the wait until the members arrive in time. The
 * interval is below the session timeout, which is therefore the limit: a group whose rebalance
 * timeout is at least that long never waits longer than it asked for.
 *
 * @param waitMillis the least time that a join phase lasts for absent members
 * @param untilMillis when the removed members can no longer be expected back
 */
public record JoinBackoff(long waitMillis, long untilMillis) {

    static final JoinBackoff NONE = new JoinBackoff(0, Long.MIN_VALUE);

    /** After a join phase of {@code waitedMillis} has removed {@code member}. */
    JoinBackoff after(ClassicMember member, long waitedMillis, long nowMillis) {
        int sessionMillis = member.timeouts().sessionMillis();
        return new JoinBackoff(
                Math.max(waitAt(nowMillis), Math.min(2 * waitedMillis, sessionMillis)),
                Math.max(untilMillis, nowMillis + sessionMillis));
    }

    /** The least wait of a join phase that starts at {@code nowMillis}. */
    long waitAt(long nowMillis) {
        return nowMillis < untilMillis ? waitMillis : 0;
    }
}
