package io.kq.metadata.coordinator;

import io.kq.metadata.classic.ClassicProtocol;
import io.kq.metadata.classic.MemberIdentity;
import io.kq.metadata.coordinator.GroupDecisions.Commit;
import io.kq.metadata.group.ClassicGroup;
import io.kq.metadata.group.CommitRule;
import io.kq.metadata.group.CommitRule.Verdict;
import io.kq.metadata.group.ConsumerGroup;
import io.kq.metadata.group.Group;
import io.kq.metadata.group.GroupError;
import io.kq.metadata.group.GroupMember;
import io.kq.metadata.group.ShareGroup;
import io.kq.metadata.record.Capability;
import io.kq.metadata.shard.CommittedOffset;
import io.kq.metadata.shard.GroupImage;
import io.kq.metadata.shard.ShardImage;
import io.kq.metadata.shard.ShardRecord;
import io.kq.metadata.shard.ShardRecord.ClassicGroupChanged;
import io.kq.metadata.shard.ShardRecord.OffsetsCommitted;
import io.kq.protocol.RejectedException;
import io.kq.protocol.TopicIdPartition;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Validates a Kafka client's OffsetCommit by the rules of the group's type (classic rule 13), and
 * computes its records. It has no side effects.
 */
final class KafkaCommit implements ShardOperation<CommitOutcome>, Group.Visitor<GroupError> {

    private final GroupDecisions decisions;
    private final String groupId;
    private final MemberIdentity member;
    private final int generation;
    private final Map<TopicIdPartition, Commit> commits;
    private final long retentionMillis;

    KafkaCommit(
            GroupDecisions decisions,
            String groupId,
            MemberIdentity member,
            int generation,
            Map<TopicIdPartition, Commit> commits,
            long retentionMillis) {
        this.retentionMillis = retentionMillis;
        this.decisions = decisions;
        this.groupId = groupId;
        this.member = member;
        this.generation = generation;
        this.commits = Map.copyOf(commits);
    }

    /** Creates a commit without a retention time of its own. */
    KafkaCommit(
            GroupDecisions decisions,
            String groupId,
            MemberIdentity member,
            int generation,
            Map<TopicIdPartition, Commit> commits) {
        this(decisions, groupId, member, generation, commits, 0);
    }

    @Override
    public boolean mayOvertakeMembershipChanges() {
        return true;
    }

    @Override
    public Decided<CommitOutcome> decide(ShardImage image, long nowMillis) {
        Optional<Group> group = image.group(groupId).map(GroupImage::group);
        GroupError error = check(group);
        if (error != GroupError.NONE) {
            // The error waits for a log entry that confirms the leadership. Otherwise a deposed
            // coordinator could fence a valid member.
            return new Decided<>(List.of(), new CommitOutcome(error, Map.of()), true);
        }
        OffsetMemoryCheck room = decisions.room(image, groupId);
        Map<TopicIdPartition, CommittedOffset> accepted = new HashMap<>();
        Map<TopicIdPartition, RejectedException> rejected = new HashMap<>();
        commits.forEach((partition, commit) -> {
            CommittedOffset offset = withRetention(commit.at(nowMillis));
            room.take(partition, offset)
                    .ifPresentOrElse(
                            full -> rejected.put(partition, full),
                            () -> accepted.put(partition, offset));
        });
        List<ShardRecord> records = new ArrayList<>();
        if (!accepted.isEmpty()) {
            if (group.isEmpty()) {
                records.addAll(creation(image, nowMillis));
            }
            records.add(new OffsetsCommitted(groupId, accepted));
        }
        return new Decided<>(records, new CommitOutcome(GroupError.NONE, rejected));
    }

    private CommittedOffset withRetention(CommittedOffset offset) {
        return retentionMillis > 0
                        && Capability.OFFSET_RETENTION_TIMES.isSupportedAt(
                                decisions.metadataVersion())
                ? offset.keptFor(retentionMillis)
                : offset;
    }

    /**
     * Returns the records that create the group for a commit. As in Kafka, a group that only stores
     * offsets is a classic group without a protocol type. If {@code metadata.version} has no
     * classic groups yet, no record is needed: the offsets alone create an empty consumer group.
     */
    List<ShardRecord> creation(ShardImage image, long nowMillis) {
        GroupDecisions.requireRoom(image, groupId);
        decisions.requireMemory(image);
        if (!Capability.CLASSIC_GROUPS.isSupportedAt(decisions.metadataVersion())) {
            return List.of();
        }
        ClassicGroup.Status empty = ClassicGroup.empty(groupId, 0).status();
        return List.of(new ClassicGroupChanged(groupId, empty, nowMillis));
    }

    GroupError check(Optional<Group> group) {
        if (generation < 0 && group.map(Group::isEmpty).orElse(true)) {
            return GroupError.NONE;
        }
        return group.map(known -> known.accept(this)).orElse(GroupError.ILLEGAL_GENERATION);
    }

    @Override
    public GroupError onClassic(ClassicGroup group) {
        return ClassicProtocol.checkCommit(group, member, generation);
    }

    @Override
    public GroupError onShare(ShareGroup group) {
        // Not a member error: OffsetMemoryCheck rejects the commit, because share groups have no
        // committed offsets.
        return GroupError.NONE;
    }

    /**
     * A member that sends its current epoch may commit any partition. With an older epoch, it may
     * commit only partitions that it owns.
     */
    @Override
    public GroupError onConsumer(ConsumerGroup group) {
        GroupMember known = group.members().get(member.memberId());
        if (known == null) {
            return GroupError.UNKNOWN_MEMBER_ID;
        }
        if (generation != known.epoch()) {
            for (TopicIdPartition partition : commits.keySet()) {
                if (CommitRule.judge(group, known.id(), generation, partition) != Verdict.TAKEN) {
                    return known.info().isClassic()
                            ? GroupError.ILLEGAL_GENERATION
                            : GroupError.STALE_MEMBER_EPOCH;
                }
            }
        }
        return GroupError.NONE;
    }
}
