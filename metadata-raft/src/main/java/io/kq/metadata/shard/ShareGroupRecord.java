package io.kq.metadata.shard;

import io.kq.metadata.group.ShareGroup;
import io.kq.metadata.group.ShareGroupMember;
import io.kq.metadata.group.ShareStart;
import io.kq.metadata.group.TopicIndex;
import io.kq.metadata.record.Capability;
import io.kq.protocol.SortedCopy;
import io.kq.protocol.TopicIdPartition;
import java.util.Collections;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** A record about a share group. Its members are removed by {@link MemberRemoved}. */
public sealed interface ShareGroupRecord extends ShardRecord {
    @Override
    default int readableFrom() {
        return Capability.SHARE_GROUPS.level();
    }

    @Override
    default <R> R accept(ShardRecord.Visitor<R> visitor) {
        return visitor.onShareGroup(this);
    }

    /** Calls the visitor's method for this record's type. */
    <R> R match(ShareGroupVisitor<R> visitor);

    /** One method per type. */
    interface ShareGroupVisitor<R> {
        R onShareGroupChanged(ShareGroupChanged record);

        R onShareGroupMemberChanged(ShareGroupMemberChanged record);

        R onShareGroupAssignmentChanged(ShareGroupAssignmentChanged record);

        R onShareGroupTopicsChanged(ShareGroupTopicsChanged record);

        R onShareGroupStartsChanged(ShareGroupStartsChanged record);
    }

    /**
     * The group is created, or its epoch has changed.
     *
     * @param atMillis the wall-clock time of the change
     */
    record ShareGroupChanged(String groupId, int epoch, String reason, long atMillis)
            implements ShareGroupRecord {

        @Override
        public <R> R match(ShareGroupVisitor<R> visitor) {
            return visitor.onShareGroupChanged(this);
        }
    }

    /**
     * A member has joined, or its subscription or client details have changed. It keeps its
     * partitions.
     */
    record ShareGroupMemberChanged(
            String groupId, String memberId, int joinedEpoch, ShareGroupMember.Profile profile)
            implements ShareGroupRecord {

        @Override
        public <R> R match(ShareGroupVisitor<R> visitor) {
            return visitor.onShareGroupMemberChanged(this);
        }
    }

    /**
     * A member gains and loses partitions. Only the difference is written, because one new
     * partition can concern every member.
     */
    record ShareGroupAssignmentChanged(
            String groupId,
            String memberId,
            int epoch,
            Set<TopicIdPartition> added,
            Set<TopicIdPartition> removed)
            implements ShareGroupRecord {
        public ShareGroupAssignmentChanged {
            added = SortedCopy.setOf(added);
            removed = SortedCopy.setOf(removed);
        }

        @Override
        public <R> R match(ShareGroupVisitor<R> visitor) {
            return visitor.onShareGroupAssignmentChanged(this);
        }
    }

    /** Topics are added to, changed in or removed from {@link ShareGroup#topics}. */
    record ShareGroupTopicsChanged(
            String groupId, Map<String, TopicIndex.Topic> changed, Set<String> removed)
            implements ShareGroupRecord {
        public ShareGroupTopicsChanged {
            changed = SortedCopy.of(changed);
            removed = SortedCopy.setOf(removed);
        }

        @Override
        public <R> R match(ShareGroupVisitor<R> visitor) {
            return visitor.onShareGroupTopicsChanged(this);
        }
    }

    /**
     * The group's start offsets ({@link ShareGroup#starts}) are set or removed for some partitions.
     */
    record ShareGroupStartsChanged(
            String groupId,
            Map<TopicIdPartition, ShareStart> changed,
            Set<TopicIdPartition> removed)
            implements ShareGroupRecord {
        public ShareGroupStartsChanged {
            changed = Collections.unmodifiableMap(new TreeMap<>(changed));
            removed = SortedCopy.setOf(removed);
        }

        @Override
        public int readableFrom() {
            return changed.values().stream().allMatch(start -> start.finished().isEmpty())
                    ? Capability.SHARE_GROUPS.level()
                    : Capability.FINISHED_JOBS.level();
        }

        @Override
        public <R> R match(ShareGroupVisitor<R> visitor) {
            return visitor.onShareGroupStartsChanged(this);
        }
    }
}
