package io.kq.metadata.assignor;

import io.kq.protocol.TopicIdPartition;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * The partitions that each member of a consumer group should own once it has reconciled (KIP-848).
 *
 * @param byMember each member's partitions, possibly none; no partition has two members
 */
public record TargetAssignment(Map<String, Set<TopicIdPartition>> byMember) {

    public TargetAssignment {
        Map<String, Set<TopicIdPartition>> copy = new TreeMap<>();
        byMember.forEach((member, partitions) ->
                copy.put(member, Collections.unmodifiableSet(new LinkedHashSet<>(partitions))));
        byMember = Collections.unmodifiableMap(copy);
    }

    /** Returns a member's partitions, or none if it is not in the group. */
    public Set<TopicIdPartition> of(String member) {
        return byMember.getOrDefault(member, Set.of());
    }
}
