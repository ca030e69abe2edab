package io.kq.broker.request.group;

import java.util.List;
import java.util.Set;

/**
 * A share group with its members.
 *
 * @param topicsHidden whether topics are left out because the caller may not describe them
 */
public record DescribedShareGroup(
        String id,
        GroupState state,
        int epoch,
        int coordinatorId,
        List<Member> members,
        boolean topicsHidden) {
    public DescribedShareGroup {
        members = List.copyOf(members);
    }

    /**
     * One member.
     *
     * @param rackId empty if it has none
     * @param assigned in order; other members may have the same partitions
     */
    public record Member(
            String id,
            String rackId,
            int epoch,
            String clientId,
            String clientHost,
            Set<String> topicNames,
            List<NamedPartition> assigned) {}
}
