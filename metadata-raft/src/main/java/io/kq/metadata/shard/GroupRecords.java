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
import io.kq.protocol.TopicIdPartition;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Computes the records that turn one state of a consumer group into another. Pure. */
public final class GroupRecords {

    private GroupRecords() {}

    /**
     * Returns only the differences, so a decision without effect writes nothing.
     *
     * @param atMillis the wall-clock time of the change
     */
    public static List<ShardRecord> between(
            ConsumerGroup before, ConsumerGroup after, long atMillis) {
        String id = after.id();
        List<ShardRecord> records = new ArrayList<>();
        if (before.epoch() != after.epoch()
                || before.isAssignmentDelayed() != after.isAssignmentDelayed()
                || !before.partitionCounts().equals(after.partitionCounts())) {
            records.add(
                    new GroupChanged(
                            id, after.epoch(), after.reason(), after.partitionCounts(), atMillis));
        }
        boolean groupChanged = !records.isEmpty();
        if (!before.streams().equals(after.streams())) {
            records.add(new StreamsGroupChanged(id, after.streams()));
        }
        before.members().keySet().stream()
                .filter(member -> !after.members().containsKey(member))
                .forEach(member -> records.add(new MemberRemoved(id, member)));
        after.members()
                .forEach((memberId, member) -> {
                    GroupMember previous = before.members().get(memberId);
                    GroupMember implied =
                            previous != null && groupChanged
                                    ? previous.inEpoch(after.epoch())
                                    : previous;
                    if (!member.equals(implied)) {
                        records.add(new MemberChanged(id, member));
                    }
                });
        addTargetChanges(id, before.target(), after.target(), records);
        return records;
    }

    /** The records that rebuild the group from nothing, or from a group of another type. */
    public static List<ShardRecord> snapshot(ConsumerGroup group, long changedAtMillis) {
        List<ShardRecord> records = new ArrayList<>();
        records.add(
                new GroupChanged(
                        group.id(),
                        group.epoch(),
                        group.reason(),
                        group.partitionCounts(),
                        changedAtMillis));
        records.addAll(between(ConsumerGroup.empty(group.id()), group, changedAtMillis));
        return records;
    }

    private static void addTargetChanges(
            String id, TargetAssignment before, TargetAssignment after, List<ShardRecord> records) {
        Map<String, Set<TopicIdPartition>> previousTarget = before.byMember();
        previousTarget.keySet().stream()
                .filter(member -> !after.byMember().containsKey(member))
                .forEach(member -> records.add(new TargetRemoved(id, member)));
        after.byMember()
                .forEach((member, partitions) -> {
                    if (!partitions.equals(previousTarget.get(member))) {
                        records.add(new TargetChanged(id, member, partitions));
                    }
                });
    }
}
