package io.kq.metadata.shard;

import io.kq.metadata.group.ShareGroup;
import io.kq.metadata.group.ShareGroupMember;
import io.kq.metadata.shard.ShareGroupRecord.ShareGroupAssignmentChanged;
import io.kq.metadata.shard.ShareGroupRecord.ShareGroupChanged;
import io.kq.metadata.shard.ShareGroupRecord.ShareGroupMemberChanged;
import io.kq.metadata.shard.ShareGroupRecord.ShareGroupStartsChanged;
import io.kq.metadata.shard.ShareGroupRecord.ShareGroupTopicsChanged;
import io.kq.protocol.TopicIdPartition;
import java.util.Set;
import java.util.TreeSet;

/**
 * Applies a record to a share group. It never fails: the assignment of an unknown member is
 * ignored.
 */
record ShareGroupTransition(ShareGroup group)
        implements ShareGroupRecord.ShareGroupVisitor<ShareGroup> {
    @Override
    public ShareGroup onShareGroupChanged(ShareGroupChanged record) {
        return group.inEpoch(record.epoch(), record.reason());
    }

    @Override
    public ShareGroup onShareGroupMemberChanged(ShareGroupMemberChanged record) {
        return group.with(
                group.member(record.memberId())
                        .map(known -> known.with(record.profile()))
                        .orElseGet(() ->
                                ShareGroupMember.joined(
                                        record.memberId(),
                                        record.joinedEpoch(),
                                        record.profile())));
    }

    @Override
    public ShareGroup onShareGroupAssignmentChanged(ShareGroupAssignmentChanged record) {
        ShareGroupMember member = group.members().get(record.memberId());
        if (member == null) {
            return group;
        }
        Set<TopicIdPartition> assigned = new TreeSet<>(member.assigned());
        assigned.removeAll(record.removed());
        assigned.addAll(record.added());
        return group.with(member.assigned(record.epoch(), assigned));
    }

    @Override
    public ShareGroup onShareGroupTopicsChanged(ShareGroupTopicsChanged record) {
        return group.withTopics(record.changed(), record.removed());
    }

    @Override
    public ShareGroup onShareGroupStartsChanged(ShareGroupStartsChanged record) {
        return group.withStarts(record.changed(), record.removed());
    }
}
