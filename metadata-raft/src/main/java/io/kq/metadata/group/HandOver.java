package io.kq.metadata.group;

import io.kq.protocol.TopicIdPartition;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;

/**
 * Brings what members have towards the group's target, as far as can be now: each is told to
 * release what is not its share any more, and given what nobody else has (rules 6 and 7). A
 * partition is never two members'.
 */
final class HandOver {

    private HandOver() {}

    /**
     * Revokes first, and then assigns. Changes the map in place; a member for which nothing changes
     * stays the same object.
     */
    static void proceed(ConsumerGroup group, SortedMap<String, GroupMember> members) {
        members.replaceAll((id, member) -> releasing(member, group));
        Set<TopicIdPartition> owned = new HashSet<>();
        for (GroupMember member : members.values()) {
            owned.addAll(member.assigned().keySet());
            owned.addAll(member.revoking().keySet());
        }
        members.replaceAll((id, member) -> getting(member, group, owned));
    }

    /** What is being released stays so, even if it is the member's share again. */
    private static GroupMember releasing(GroupMember member, ConsumerGroup group) {
        Set<TopicIdPartition> share = group.target().of(member.id());
        if (share.containsAll(member.assigned().keySet())) {
            return member;
        }
        Map<TopicIdPartition, Integer> kept = new HashMap<>();
        Map<TopicIdPartition, Integer> back = new HashMap<>(member.revoking());
        member.assigned()
                .forEach((partition, since) ->
                        (share.contains(partition) ? kept : back).put(partition, since));
        return member.with(member.epoch(), kept, back);
    }

    private static GroupMember getting(
            GroupMember member, ConsumerGroup group, Set<TopicIdPartition> owned) {
        if (!member.revoking().isEmpty()) {
            return member;
        }
        Map<TopicIdPartition, Integer> gained = new HashMap<>();
        for (TopicIdPartition partition : group.target().of(member.id())) {
            if (!owned.contains(partition)) {
                gained.put(partition, group.epoch());
            }
        }
        if (gained.isEmpty()) {
            return member.inEpoch(group.epoch());
        }
        gained.putAll(member.assigned());
        return member.with(group.epoch(), gained, Map.of());
    }
}
