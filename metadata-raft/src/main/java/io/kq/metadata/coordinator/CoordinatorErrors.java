package io.kq.metadata.coordinator;

import io.kq.metadata.classic.GroupMigration;
import io.kq.metadata.group.ClassicGroup;
import io.kq.metadata.group.ClassicMember;
import io.kq.metadata.group.ConsumerGroup;
import io.kq.metadata.group.Group;
import io.kq.metadata.group.GroupMember;
import io.kq.metadata.group.MemberInfo;
import io.kq.metadata.group.ShareGroup;
import io.kq.metadata.group.ShareGroupMember;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;

/** The errors with which a coordinator rejects requests. */
final class CoordinatorErrors {

    private CoordinatorErrors() {}

    static RejectedException notCoordinator(int shard) {
        return new RejectedException(
                ErrorCode.NOT_COORDINATOR, "this node is not the coordinator of shard " + shard);
    }

    static RejectedException unknownMember(String groupId, String memberId) {
        return new RejectedException(
                ErrorCode.UNKNOWN_MEMBER,
                "group '" + groupId + "' has no member '" + memberId + "'");
    }

    static RejectedException tooManyGroups(int max) {
        return new RejectedException(
                ErrorCode.FAILED_PRECONDITION,
                "The limit of "
                        + max
                        + " consumer groups is reached. Delete unused groups, or lower"
                        + " offsets.retention.");
    }

    static RejectedException tooManyOffsets(long bytesMax) {
        return new RejectedException(
                ErrorCode.OVERLOADED,
                "The committed offsets of this and other groups have reached their limit of "
                        + (bytesMax >> 20)
                        + " MiB of the metadata voters' memory. Delete unused groups, lower"
                        + " offsets.retention, commit less metadata, or give the voters more"
                        + " heap.");
    }

    static RejectedException groupsTooLarge(long bytesMax) {
        return new RejectedException(
                        ErrorCode.LIMIT_EXCEEDED,
                        "The groups, members and assignments of this coordination shard have"
                                + " reached their limit of "
                                + (bytesMax >> 10)
                                + " KiB of heap. Delete unused groups, lower offsets.retention, or"
                                + " give the voters more heap (KQ_HEAP_OPTS).")
                .with("limit", Long.toString(bytesMax));
    }

    /** Why a classic group with members was not upgraded for a member of another protocol. */
    static RejectedException classicGroup(ClassicGroup group) {
        if (GroupMigration.hasConsumers(group) && group.state() != ClassicGroup.State.STABLE) {
            return new RejectedException(
                    ErrorCode.NOT_READY,
                    "Classic group '"
                            + group.id()
                            + "' is rebalancing, and can be joined when it is stable.");
        }
        return new RejectedException(
                        ErrorCode.FAILED_PRECONDITION,
                        "Group '"
                                + group.id()
                                + "' has "
                                + group.memberCount()
                                + " active member(s) that use Kafka's classic protocol, and cannot"
                                + " be converted while they run: they are not plain consumers, they"
                                + " use a custom assignor, or the group is too large. Stop them"
                                + " first; the group keeps its offsets.")
                .with("group_type", "classic");
    }

    /**
     * The error for a group that still has members. It names one, so that the operator can find it.
     */
    static RejectedException notEmpty(Group group) {
        String example =
                group.accept(
                        new Group.Visitor<String>() {
                            @Override
                            public String onConsumer(ConsumerGroup consumer) {
                                MemberInfo one =
                                        consumer.members().values().iterator().next().info();
                                return one.clientId() + " on " + one.clientHost();
                            }

                            @Override
                            public String onClassic(ClassicGroup classic) {
                                ClassicMember one = classic.members().values().iterator().next();
                                return one.clientId() + " on " + one.clientHost();
                            }

                            @Override
                            public String onShare(ShareGroup share) {
                                ShareGroupMember.Profile one =
                                        share.members().values().iterator().next().profile();
                                return one.clientId() + " on " + one.clientHost();
                            }
                        });
        return new RejectedException(
                        ErrorCode.GROUP_NOT_EMPTY,
                        "Group '"
                                + group.id()
                                + "' has "
                                + group.memberCount()
                                + " active member(s), such as "
                                + example
                                + ".")
                .with("members", Integer.toString(group.memberCount()));
    }

    static RejectedException groupNotFound(String groupId) {
        return new RejectedException(
                ErrorCode.GROUP_NOT_FOUND, "Consumer group '" + groupId + "' does not exist.");
    }

    /**
     * The error for a member that is no longer in {@code group}. If another process has taken its
     * instance id, it is fenced, so that it does not rejoin and replace that process in turn (rule
     * 5). Otherwise it is an unknown member.
     */
    static RejectedException gone(ConsumerGroup group, String memberId, String instanceId) {
        for (GroupMember other : group.members().values()) {
            if (!instanceId.isEmpty() && other.info().instanceId().equals(instanceId)) {
                return new RejectedException(
                        ErrorCode.FENCED_MEMBER_EPOCH,
                        "another process joined as '"
                                + instanceId
                                + "' and replaced member '"
                                + memberId
                                + "'");
            }
        }
        return unknownMember(group.id(), memberId);
    }

    /** The error for a member's old stream after the member has reconnected on a new one. */
    static RejectedException replaced(String memberId) {
        return new RejectedException(
                ErrorCode.FENCED_MEMBER_EPOCH,
                "member '" + memberId + "' has reconnected on another stream");
    }
}
