package io.kq.broker.partition.core.follower;

import io.kq.protocol.history.History;

/**
 * The leader that the metadata image shows to a follower.
 *
 * @param nodeId {@link #NOBODY} if nobody leads, or the follower's own node does
 * @param leaderEpoch the current leader epoch, which a period without a leader also has
 * @param history the partition's history as of that epoch, which an unclean election starts anew
 */
public record FollowedLeader(int nodeId, int leaderEpoch, History history) {

    public static final int NOBODY = -1;

    /** Before the image has shown the partition. */
    public static final FollowedLeader UNKNOWN = new FollowedLeader(NOBODY, -1, History.FIRST);

    public boolean exists() {
        return nodeId != NOBODY;
    }
}
