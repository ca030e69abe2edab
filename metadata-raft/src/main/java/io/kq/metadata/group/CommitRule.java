package io.kq.metadata.group;

import io.kq.protocol.TopicIdPartition;

/** Whether a member may commit an offset of a partition (rules 4 and 11; KIP-1251). */
public final class CommitRule {

    private CommitRule() {}

    /** What a commit comes to. */
    public enum Verdict {
        TAKEN,
        /** No such member: it left, was removed, or was replaced. */
        UNKNOWN_MEMBER,
        /** Said in an epoch of before it got the partition, or that has not begun. */
        OTHER_EPOCH,
        /** The partition is not its own. */
        NOT_OWNED
    }

    /**
     * Accepts the commit if the member has owned the partition without a break since the request's
     * epoch, because no other member can then have read it meanwhile.
     */
    public static Verdict judge(
            ConsumerGroup group, String memberId, int epoch, TopicIdPartition partition) {
        GroupMember member = group.members().get(memberId);
        if (member == null) {
            return Verdict.UNKNOWN_MEMBER;
        }
        Integer since = member.ownedSince(partition);
        if (since == null) {
            return Verdict.NOT_OWNED;
        }
        return since <= epoch && epoch <= member.epoch() ? Verdict.TAKEN : Verdict.OTHER_EPOCH;
    }
}
