package io.kq.metadata.coordinator;

import io.kq.metadata.coordinator.ShardOperation.Decided;
import io.kq.metadata.group.ShareGroup;
import io.kq.metadata.shard.GroupSize;
import io.kq.metadata.shard.ShardImage;
import io.kq.metadata.shard.ShareGroupRecords;
import io.kq.metadata.sharegroup.ShareHeartbeat;
import io.kq.metadata.sharegroup.ShareHeartbeatReply;
import io.kq.metadata.sharegroup.ShareMembership;
import io.kq.metadata.sharegroup.ShareOffsetRules;
import io.kq.metadata.sharegroup.ShareReset;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;

/**
 * Applies the share group rules to a request, checks the shard's limits, and returns the resulting
 * records. It has no side effects.
 */
record ShareDecisions(GroupDecisions decisions) {

    /**
     * Returns the state epoch for start offsets that are set now, which tells partition leaders
     * that their older state is obsolete. It is the sequence number of the current batch, so it
     * never decreases, even when a group is deleted. Readers see only whole batches.
     */
    static long stateEpoch(ShardImage image) {
        return image.lastBatchSequence() + 1;
    }

    /** The group; fails with GROUP_NOT_FOUND. */
    static ShareGroup existing(ShardImage image, String groupId) {
        return image.group(groupId)
                .orElseThrow(() ->
                        new RejectedException(
                                        ErrorCode.GROUP_NOT_FOUND,
                                        "Share group '" + groupId + "' does not exist.")
                                .with("name", groupId))
                .group()
                .asShare();
    }

    Decided<ShareHeartbeatReply> heartbeat(
            ShareHeartbeat heartbeat, ShardImage image, long nowMillis) {
        ShareGroup before = image.shareGroupOrEmpty(heartbeat.groupId());
        ShareGroup after =
                ShareMembership.heartbeat(before, heartbeat, decisions.topics(), stateEpoch(image));
        // Only a join or a new subscription is checked against the limits, so existing members keep
        // running when the shard is full.
        boolean subscribes =
                !subscription(before, heartbeat).equals(subscription(after, heartbeat));
        if (subscribes && heartbeat.epoch() != ShareHeartbeat.LEAVE) {
            requireRoom(image, before, after);
        }
        return decided(before, after, nowMillis, ShareMembership.reply(after, heartbeat));
    }

    private static Optional<Set<String>> subscription(ShareGroup group, ShareHeartbeat heartbeat) {
        return group.member(heartbeat.memberId()).map(member -> member.profile().topicNames());
    }

    ShardOperation<Boolean> reset(ShareReset reset) {
        return (image, nowMillis) -> {
            ShareGroup before = image.shareGroupOrEmpty(reset.groupId());
            GroupDecisions.requireEmpty(before);
            ShareGroup after = ShareOffsetRules.reset(before, reset, stateEpoch(image));
            requireRoom(image, before, after);
            return decided(before, reset.validateOnly() ? before : after, nowMillis, true);
        };
    }

    /**
     * Deletes an empty group's start offsets in these topics. Replies with the topics that had any.
     */
    static ShardOperation<Set<String>> deleteOffsets(String groupId, Set<String> names) {
        return (image, nowMillis) -> {
            ShareGroup before = existing(image, groupId);
            GroupDecisions.requireEmpty(before);
            Set<String> stored =
                    names.stream()
                            .filter(name ->
                                    before.topics()
                                                    .getOrDefault(name, ShareGroup.AWAITED)
                                                    .partitionCount()
                                            > 0)
                            .collect(Collectors.toSet());
            return decided(before, ShareOffsetRules.delete(before, names), nowMillis, stored);
        };
    }

    static ShardOperation<Boolean> topicsDeleted(String groupId, Set<UUID> topicIds) {
        return (image, nowMillis) -> {
            ShareGroup before = image.shareGroupOrEmpty(groupId);
            return decided(
                    before, ShareOffsetRules.onTopicsDeleted(before, topicIds), nowMillis, true);
        };
    }

    ShardOperation<Boolean> topicsGrown(String groupId) {
        return (image, nowMillis) -> {
            ShareGroup before = image.shareGroupOrEmpty(groupId);
            ShareGroup after =
                    ShareOffsetRules.followUnsubscribed(
                            before, decisions.topics(), stateEpoch(image));
            requireRoom(image, before, after);
            return decided(before, after, nowMillis, true);
        };
    }

    void requireRoom(ShardImage image, ShareGroup before, ShareGroup after) {
        if (GroupSize.of(after) > GroupSize.of(before)) {
            GroupDecisions.requireRoom(image, after.id());
            decisions.requireMemory(image);
        }
    }

    static <R> Decided<R> decided(ShareGroup before, ShareGroup after, long nowMillis, R reply) {
        return new Decided<>(ShareGroupRecords.between(before, after, nowMillis), reply, true);
    }
}
