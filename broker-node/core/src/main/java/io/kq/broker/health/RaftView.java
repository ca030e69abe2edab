package io.kq.broker.health;

import java.util.List;
import java.util.UUID;

/**
 * One Raft group as one of its members sees it.
 *
 * @param group a coordination shard's number, or {@link #METADATA}
 * @param leaderId -1 if the member knows no leader
 */
public record RaftView(int group, int leaderId, long term, List<Member> voters) {

    /** The group number of the metadata quorum. */
    public static final int METADATA = -1;

    public RaftView {
        voters = List.copyOf(voters);
    }

    /**
     * One voter. Only the leader's view has a meaningful {@code up} and {@code lag}.
     *
     * @param directoryId tells the voter from a predecessor with the same node id
     */
    public record Member(int nodeId, UUID directoryId, boolean up, long lag) {}
}
