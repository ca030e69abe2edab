package io.kq.metadata.shard;

import io.kq.metadata.assignor.TargetAssignment;
import io.kq.metadata.group.ConsumerGroup;
import io.kq.metadata.group.GroupMember;
import io.kq.metadata.shard.ShardRecord.GroupChanged;
import io.kq.metadata.shard.ShardRecord.MemberChanged;
import io.kq.metadata.shard.ShardRecord.MemberRemoved;
import io.kq.metadata.shard.ShardRecord.StreamsGroupChanged;
import io.kq.metadata.shard.ShardRecord.TargetChanged;
import io.kq.metadata.shard.ShardRecord.TargetRemoved;
import io.kq.metadata.streams.StreamsState;
import io.kq.protocol.TopicIdPartition;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;

/**
 * Applies the membership records of one batch to a consumer group, copying its maps only once.
 * Single thread, single use.
 */
final class ConsumerTransition {

    private final String groupId;
    private final SortedMap<String, GroupMember> members;

    /** The target assignment by member id (KIP-848). */
    private final Map<String, Set<TopicIdPartition>> target;

    private int epoch;

    /** Why the group epoch was last increased. */
    private String reason;

    private Map<UUID, Integer> partitionCounts;

    /** Present if the group is a streams group (KIP-1071). */
    private Optional<StreamsState> streams;

    ConsumerTransition(ConsumerGroup before) {
        this.groupId = before.id();
        this.members = new TreeMap<>(before.members());
        this.target = new TreeMap<>(before.target().byMember());
        this.epoch = before.epoch();
        this.reason = before.reason();
        this.partitionCounts = before.partitionCounts();
        this.streams = before.streams();
    }

    void apply(GroupChanged changed) {
        epoch = changed.epoch();
        reason = changed.reason();
        partitionCounts = changed.partitionCounts();
        members.replaceAll((id, member) -> member.inEpoch(changed.epoch()));
    }

    void apply(MemberChanged changed) {
        members.put(changed.member().id(), changed.member());
    }

    void apply(MemberRemoved removed) {
        members.remove(removed.memberId());
    }

    void apply(TargetChanged changed) {
        target.put(changed.memberId(), changed.partitions());
    }

    void apply(TargetRemoved removed) {
        target.remove(removed.memberId());
    }

    void apply(StreamsGroupChanged changed) {
        streams = changed.streams();
    }

    ConsumerGroup done() {
        return new ConsumerGroup(
                groupId,
                epoch,
                reason,
                partitionCounts,
                members,
                new TargetAssignment(target),
                streams);
    }
}
