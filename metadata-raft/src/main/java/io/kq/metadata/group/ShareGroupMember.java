package io.kq.metadata.group;

import io.kq.protocol.SortedCopy;
import io.kq.protocol.TopicIdPartition;
import java.util.Set;

/**
 * A member of a share group. Immutable.
 *
 * @param joinedEpoch the group epoch that its join started
 * @param assignedEpoch the group epoch in which {@code assigned} last changed
 */
public record ShareGroupMember(
        String id,
        int joinedEpoch,
        Profile profile,
        int assignedEpoch,
        Set<TopicIdPartition> assigned) {

    /**
     * What the member's heartbeats say about it.
     *
     * @param rackId empty if it has none
     * @param sessionMillis its group's session timeout, stored for the next coordinator
     */
    public record Profile(
            String rackId,
            String clientId,
            String clientHost,
            int sessionMillis,
            Set<String> topicNames) {
        public Profile {
            topicNames = SortedCopy.setOf(topicNames);
        }
    }

    public ShareGroupMember {
        assigned = SortedCopy.setOf(assigned);
    }

    /** A member without partitions. */
    public static ShareGroupMember joined(String id, int epoch, Profile profile) {
        return new ShareGroupMember(id, epoch, profile, epoch, Set.of());
    }

    public ShareGroupMember with(Profile next) {
        return new ShareGroupMember(id, joinedEpoch, next, assignedEpoch, assigned);
    }

    /** The member with other partitions from {@code epoch} on. */
    public ShareGroupMember assigned(int epoch, Set<TopicIdPartition> partitions) {
        return new ShareGroupMember(id, joinedEpoch, profile, epoch, partitions);
    }
}
