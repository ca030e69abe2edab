package io.kq.metadata.sharegroup;

import io.kq.metadata.group.ShareGroup;
import io.kq.metadata.group.ShareGroupMember;
import io.kq.metadata.group.ShareGroupMember.Profile;
import io.kq.metadata.group.TopicIndex;
import io.kq.metadata.group.TopicIndex.Topic;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Decides the heartbeats of a share group's members. Pure.
 *
 * <p>No partition has an owner, so a member never confirms an assignment. A response carries the
 * group's epoch, and the assignment if that changed after the epoch in the request. A lost response
 * therefore needs no state, and a heartbeat that changes nothing needs no record.
 */
public final class ShareMembership {
    /** The metadata key of the error for a full group. */
    public static final String MEMBERS_MAX = "members_max";

    /** Of the topics that a group's members subscribe to. It keeps a rebalance within one entry. */
    static final int PARTITIONS_MAX = 10_000;

    private ShareMembership() {}

    /** Whether the heartbeat is that of a member, and changes nothing. */
    public static boolean isRoutine(ShareGroup group, ShareHeartbeat heartbeat, TopicIndex topics) {
        ShareGroupMember member = group.members().get(heartbeat.memberId());
        return member != null
                && isValidEpoch(group, member, heartbeat.epoch())
                && heartbeat.profile(Optional.of(member.profile())).equals(member.profile())
                && newTopics(group, member.profile(), topics).isEmpty();
    }

    private static boolean isValidEpoch(ShareGroup group, ShareGroupMember member, int epoch) {
        return member.joinedEpoch() <= epoch && epoch <= group.epoch();
    }

    private static Map<String, Topic> newTopics(
            ShareGroup group, Profile profile, TopicIndex topics) {
        Map<String, Topic> changed = new HashMap<>();
        for (String name : profile.topicNames()) {
            Topic current = topics.byName().getOrDefault(name, ShareGroup.AWAITED);
            if (ShareOffsetRules.isBehind(group, name, current)) {
                changed.put(name, current);
            }
        }
        return changed;
    }

    /**
     * The group after a heartbeat. A repeated join or leave has no further effect.
     *
     * @param stateEpoch for partitions that the group did not have
     * @throws RejectedException UNKNOWN_MEMBER, FENCED_MEMBER_EPOCH, LIMIT_EXCEEDED
     */
    public static ShareGroup heartbeat(
            ShareGroup group, ShareHeartbeat heartbeat, TopicIndex topics, long stateEpoch) {
        String memberId = heartbeat.memberId();
        if (heartbeat.epoch() == ShareHeartbeat.LEAVE) {
            return remove(group, memberId, "left");
        }
        Optional<ShareGroupMember> known = group.member(memberId);
        if (heartbeat.epoch() != ShareHeartbeat.JOIN) {
            requireMember(group, heartbeat);
        } else if (known.isEmpty()) {
            requireRoom(group, heartbeat.settings().membersMax());
        }
        Profile profile = heartbeat.profile(known.map(ShareGroupMember::profile));
        ShareGroup after =
                group.with(
                        known.map(member -> member.with(profile))
                                .orElseGet(() ->
                                        ShareGroupMember.joined(
                                                memberId, group.epoch() + 1, profile)));
        Map<String, Topic> newTopics = newTopics(group, profile, topics);
        String reason;
        if (known.isEmpty()) {
            reason = memberId + " joined";
        } else if (!known.get().profile().topicNames().equals(profile.topicNames())) {
            reason = memberId + " changed its subscription";
        } else if (!newTopics.isEmpty()) {
            reason = "a topic was created or has grown";
        } else {
            return after;
        }
        requireFewPartitions(after.withTopics(newTopics, Set.of()));
        return rebalanced(ShareOffsetRules.follow(after, newTopics, stateEpoch), reason);
    }

    /**
     * The group without a member, if it has it.
     *
     * @param cause follows the member's id in the group's reason
     */
    public static ShareGroup remove(ShareGroup group, String memberId, String cause) {
        return group.members().containsKey(memberId)
                ? rebalanced(group.without(memberId), memberId + " " + cause)
                : group;
    }

    static ShareGroup rebalanced(ShareGroup group, String reason) {
        return ShareAssignor.assign(group.inEpoch(group.epoch() + 1, reason));
    }

    /** The response to a heartbeat that {@code group} includes. */
    public static ShareHeartbeatReply reply(ShareGroup group, ShareHeartbeat heartbeat) {
        ShareGroupMember member = group.members().get(heartbeat.memberId());
        if (member == null) {
            return new ShareHeartbeatReply(
                    heartbeat.memberId(), ShareHeartbeat.LEAVE, 0, Optional.empty());
        }
        // After an error a client repeats its subscription, and expects a full response.
        boolean full =
                heartbeat.epoch() < member.assignedEpoch() || heartbeat.topicNames().isPresent();
        return new ShareHeartbeatReply(
                member.id(),
                group.epoch(),
                heartbeat.settings().intervalMillis(),
                full ? Optional.of(member.assigned()) : Optional.empty());
    }

    private static void requireMember(ShareGroup group, ShareHeartbeat heartbeat) {
        ShareGroupMember member = group.members().get(heartbeat.memberId());
        if (member == null) {
            throw new RejectedException(
                    ErrorCode.UNKNOWN_MEMBER,
                    "Share group '"
                            + group.id()
                            + "' has no member '"
                            + heartbeat.memberId()
                            + "'.");
        }
        if (!isValidEpoch(group, member, heartbeat.epoch())) {
            throw new RejectedException(
                    ErrorCode.FENCED_MEMBER_EPOCH,
                    "Member '"
                            + member.id()
                            + "' sent epoch "
                            + heartbeat.epoch()
                            + ", but its epochs are "
                            + member.joinedEpoch()
                            + " to "
                            + group.epoch()
                            + ". It must join again.");
        }
    }

    private static void requireRoom(ShareGroup group, int membersMax) {
        if (group.memberCount() >= membersMax) {
            throw new RejectedException(
                            ErrorCode.LIMIT_EXCEEDED,
                            "Share group '"
                                    + group.id()
                                    + "' has "
                                    + group.memberCount()
                                    + " members; group.share.max.size is "
                                    + membersMax
                                    + ".")
                    .with(MEMBERS_MAX, Integer.toString(membersMax));
        }
    }

    private static void requireFewPartitions(ShareGroup group) {
        long count =
                group.subscribedNames().stream()
                        .mapToLong(name ->
                                group.topics()
                                        .getOrDefault(name, ShareGroup.AWAITED)
                                        .partitionCount())
                        .sum();
        if (count > PARTITIONS_MAX) {
            throw new RejectedException(
                    ErrorCode.LIMIT_EXCEEDED,
                    "The topics of share group '"
                            + group.id()
                            + "' would have "
                            + count
                            + " partitions; the maximum is "
                            + PARTITIONS_MAX
                            + ". Divide them among several groups.");
        }
    }
}
