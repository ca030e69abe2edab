package io.kq.broker.request.group;

import io.kq.broker.request.Operation;
import io.kq.broker.request.RequestContext;
import io.kq.broker.request.Resource;
import io.kq.broker.share.Failures;
import io.kq.metadata.group.ShareGroup;
import io.kq.metadata.group.ShareGroupMember;
import io.kq.metadata.group.ShareStart;
import io.kq.metadata.heartbeat.MemberHeartbeat;
import io.kq.metadata.sharegroup.ShareHeartbeat;
import io.kq.metadata.sharegroup.ShareHeartbeatReply;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.SortedCopy;
import io.kq.protocol.TopicIdPartition;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;

/**
 * Authorizes, validates and routes the heartbeats and descriptions of share groups. A method may
 * throw a {@link RejectedException} instead of failing its future. Any thread.
 */
public final class ShareGroupMembership {
    private final ShareGroupRouter router;
    private final GroupPartitions partitions;
    private final MemberIds memberIds;
    private final GroupSettings settings;

    ShareGroupMembership(
            ShareGroupRouter router,
            GroupPartitions partitions,
            MemberIds memberIds,
            GroupSettings settings) {
        this.router = router;
        this.partitions = partitions;
        this.memberIds = memberIds;
        this.settings = settings;
    }

    /**
     * Applies a heartbeat, which joins, leaves, changes the subscription or keeps the session
     * alive.
     *
     * @param memberId may be empty in a join, which then gets one
     * @param epoch from the last response, {@link ShareHeartbeat#JOIN} or {@link
     *     ShareHeartbeat#LEAVE}
     * @param rackId empty if it has not changed
     * @param topicNames empty if they have not changed; required in a join
     * @return the coordinator's response, with the errors of {@link
     *     ShareGroupCoordinator#heartbeat}
     */
    public CompletableFuture<ShareHeartbeatReply> heartbeat(
            RequestContext context,
            String groupId,
            String memberId,
            int epoch,
            Optional<String> rackId,
            Optional<Set<String>> topicNames) {
        context.require(Operation.SHARE_HEARTBEAT, Resource.group(groupId));
        for (String topic : topicNames.orElse(Set.of())) {
            context.require(Operation.SHARE_HEARTBEAT, Resource.topic(topic));
        }
        if (epoch < ShareHeartbeat.LEAVE) {
            throw GroupLimits.invalid(
                    "member_epoch", "member_epoch is " + epoch + "; it must be -1 or more.");
        }
        if (epoch == ShareHeartbeat.JOIN && topicNames.orElse(Set.of()).isEmpty()) {
            throw GroupLimits.invalid("topics", "A member must name its topics to join.");
        }
        if (epoch != ShareHeartbeat.JOIN && memberId.isEmpty()) {
            throw GroupLimits.invalid("member_id", "member_id is required after joining.");
        }
        MemberHeartbeat.Client client = GroupMembership.client(context);
        ShareHeartbeat heartbeat =
                new ShareHeartbeat(
                        groupId,
                        memberId.isEmpty()
                                ? memberIds.next(client.id())
                                : GroupLimits.memberId(memberId),
                        epoch,
                        rackId.map(rack -> GroupLimits.name("rack_id", rack)),
                        topicNames.map(GroupLimits::possibleTopicNames),
                        client.id(),
                        client.host(),
                        settings.ofShareGroup().apply(groupId));
        return router.call(context, groupId, coordinator -> coordinator.heartbeat(heartbeat));
    }

    /**
     * The group, without the topics that the caller may not describe; fails with GROUP_NOT_FOUND.
     */
    public CompletableFuture<DescribedShareGroup> describe(RequestContext context, String groupId) {
        context.require(Operation.DESCRIBE_GROUPS, Resource.group(groupId));
        return router.call(context, groupId, coordinator -> coordinator.read(groupId))
                .thenApply(group -> described(context, group));
    }

    /** The ids of the group's members. Fails with GROUP_NOT_FOUND. */
    public CompletableFuture<Set<String>> memberIds(RequestContext internal, String groupId) {
        return router.call(internal, groupId, coordinator -> coordinator.read(groupId))
                .thenApply(group -> group.members().keySet());
    }

    /** Where the group starts in each of its partitions; empty if there is no such share group. */
    public CompletableFuture<Map<TopicIdPartition, ShareStart>> starts(
            RequestContext internal, String groupId) {
        return router.callAnywhere(internal, groupId, coordinator -> coordinator.read(groupId))
                .<Map<TopicIdPartition, ShareStart>>thenApply(ShareGroup::starts)
                .exceptionally(failure -> ifNotFound(failure, Map.of()));
    }

    private static <T> T ifNotFound(Throwable failure, T none) {
        RejectedException error = Failures.rejection(failure);
        if (error.code() != ErrorCode.GROUP_NOT_FOUND) {
            throw error;
        }
        return none;
    }

    /**
     * The topics that the group consumes or has offsets of; empty if there is no such share group.
     */
    public CompletableFuture<Set<String>> topics(RequestContext internal, String groupId) {
        return router.call(internal, groupId, coordinator -> coordinator.read(groupId))
                .<Set<String>>thenApply(group -> group.topics().keySet())
                .exceptionally(failure -> ifNotFound(failure, Set.of()));
    }

    private DescribedShareGroup described(RequestContext context, ShareGroup group) {
        Set<String> subscribed = group.subscribedNames();
        Set<String> visible =
                subscribed.stream()
                        .filter(topic -> context.mayDescribe(Resource.topic(topic)))
                        .collect(Collectors.toSet());
        return new DescribedShareGroup(
                group.id(),
                GroupState.of(group),
                group.epoch(),
                router.coordinators().coordinatorId(group.id()),
                group.members().values().stream()
                        .map(member -> described(member, group.epoch(), visible))
                        .toList(),
                visible.size() < subscribed.size());
    }

    private DescribedShareGroup.Member described(
            ShareGroupMember member, int epoch, Set<String> visible) {
        ShareGroupMember.Profile profile = member.profile();
        return new DescribedShareGroup.Member(
                member.id(),
                profile.rackId(),
                epoch,
                profile.clientId(),
                profile.clientHost(),
                SortedCopy.setOf(profile.topicNames().stream().filter(visible::contains).toList()),
                partitions.named(member.assigned()).stream()
                        .filter(partition -> visible.contains(partition.topic()))
                        .toList());
    }
}
