package io.kq.metadata.shard;

import io.kq.metadata.assignor.Shares;
import io.kq.metadata.group.ConsumerGroup;
import io.kq.metadata.group.GroupMember;
import io.kq.metadata.shard.ShardRecord.GroupChanged;
import io.kq.metadata.shard.ShardRecord.MemberChanged;
import io.kq.metadata.shard.ShardRecord.MemberRemoved;
import io.kq.metadata.shard.ShardRecord.ShareChanged;
import io.kq.metadata.shard.ShardRecord.ShareRemoved;
import io.kq.protocol.TopicIdPartition;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** What has to be written down so that one group becomes another one. Pure. */
public final class GroupRecords {

    private GroupRecords() {}

    /**
     * Nothing if both are the same: a decision without effect writes nothing.
     *
     * @param atMillis when it becomes another one, wall clock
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
        boolean epochGrows = !records.isEmpty();
        before.members().keySet().stream()
                .filter(member -> !after.members().containsKey(member))
                .forEach(member -> records.add(new MemberRemoved(id, member)));
        after.members()
                .forEach(
                        (memberId, member) -> {
                            GroupMember known = before.members().get(memberId);
                            GroupMember moved =
                                    known != null && epochGrows
                                            ? known.inEpoch(after.epoch())
                                            : known;
                            if (!member.equals(moved)) {
                                records.add(new MemberChanged(id, member));
                            }
                        });
        shares(id, before.target(), after.target(), records);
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

    private static void shares(String id, Shares before, Shares after, List<ShardRecord> records) {
        Map<String, Set<TopicIdPartition>> former = before.byMember();
        former.keySet().stream()
                .filter(member -> !after.byMember().containsKey(member))
                .forEach(member -> records.add(new ShareRemoved(id, member)));
        after.byMember()
                .forEach(
                        (member, share) -> {
                            if (!share.equals(former.get(member))) {
                                records.add(new ShareChanged(id, member, share));
                            }
                        });
    }
}
