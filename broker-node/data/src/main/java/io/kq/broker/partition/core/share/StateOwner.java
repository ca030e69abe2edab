package io.kq.broker.partition.core.share;

/**
 * The fencing token of a share partition's stored state: it identifies the leader that may write
 * the state, and that leader's last write.
 *
 * @param stateEpoch from the group's coordinator; it grows with each reset
 * @param leaderEpoch of the partition leader
 * @param generation counts the claims, each of which fences all earlier owners
 * @param sequence orders the owner's writes, which may overtake each other after a timeout
 */
public record StateOwner(long stateEpoch, int leaderEpoch, long generation, long sequence) {

    /** The owner of a state that does not exist. */
    public static final StateOwner NONE = new StateOwner(-1, -1, 0, 0);

    /** Whether a leader with these epochs may replace this owner. */
    public boolean yieldsTo(StateOwner claimant) {
        return claimant.stateEpoch > stateEpoch
                || (claimant.stateEpoch == stateEpoch && claimant.leaderEpoch >= leaderEpoch);
    }

    /** Returns the owner that results when {@code claimant} takes over the state. */
    public StateOwner claimedBy(StateOwner claimant) {
        return new StateOwner(claimant.stateEpoch, claimant.leaderEpoch, generation + 1, 0);
    }

    /** Whether the write comes from this owner and is its newest. */
    public boolean admits(StateOwner write) {
        return write.sequence > sequence && write.equals(at(write.sequence));
    }

    /** The same owner at another write. */
    public StateOwner at(long laterSequence) {
        return new StateOwner(stateEpoch, leaderEpoch, generation, laterSequence);
    }
}
