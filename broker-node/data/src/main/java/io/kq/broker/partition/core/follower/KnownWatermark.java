package io.kq.broker.partition.core.follower;

import io.kq.protocol.history.History;

/**
 * What a follower knows of the high watermark.
 *
 * @param offset the highest that a leader told and that the log has. Invariant: falls only after an
 *     unclean election (rules 7 and 10)
 * @param epoch the newest leader epoch in which that, or a higher one, was told
 * @param told by the present subscription's leader, perhaps more than the log has yet
 */
public record KnownWatermark(long offset, int epoch, long told) {

    /** Of a replica that has heard from no leader. */
    public static final KnownWatermark NONE = new KnownWatermark(0, -1, 0);

    /**
     * The high watermark that this replica starts from as the leader of {@code leaderEpoch} (rule
     * 15). The winner of an unclean election defines what is committed from then on. A later leader
     * that has not heard from that one may still have records that the election discarded, and it
     * must commit them again before consumers see them.
     */
    public long asLeader(int leaderEpoch, History history, long logStart) {
        KnownWatermark valid = history.beganIn(leaderEpoch) ? this : in(history, logStart);
        return Math.max(valid.offset(), logStart);
    }

    /** Told by a leader of {@code leaderEpoch} to a follower whose log ends at {@code logEnd}. */
    KnownWatermark raised(long leaderHighWatermark, int leaderEpoch, long logEnd) {
        long most = Math.max(told, leaderHighWatermark);
        long reached = Math.min(most, logEnd);
        return reached >= offset
                ? new KnownWatermark(reached, leaderEpoch, most)
                : new KnownWatermark(offset, epoch, most);
    }

    /**
     * What still holds in {@code history}: nothing that was told before it began. Its leader may
     * have as committed less than this log has, and members that have no more than that on their
     * disks.
     */
    KnownWatermark in(History history, long logStart) {
        return history.includes(epoch) ? this : new KnownWatermark(logStart, epoch, told);
    }

    /** Another subscription begins: what its leader knows is not told yet. */
    KnownWatermark untold() {
        return new KnownWatermark(offset, epoch, 0);
    }

    /** The log is another one now; what is left of the knowledge is as old as before. */
    KnownWatermark within(LogEnds log) {
        if (offset > log.endOffset()) {
            return new KnownWatermark(log.endOffset(), epoch, 0);
        }
        return offset < log.startOffset()
                ? new KnownWatermark(log.startOffset(), epoch, told)
                : this;
    }
}
