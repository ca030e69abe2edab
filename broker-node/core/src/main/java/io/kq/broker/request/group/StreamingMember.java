package io.kq.broker.request.group;

import io.kq.broker.request.Retries;
import io.kq.metadata.assignor.Assignors;
import io.kq.metadata.coordinator.CoordinatorLoop;
import io.kq.metadata.coordinator.GroupDecisions.Commit;
import io.kq.metadata.coordinator.MemberStream;
import io.kq.metadata.coordinator.Membership;
import io.kq.metadata.group.MemberInfo;
import io.kq.metadata.group.MemberInfo.Subscription;
import io.kq.metadata.group.MemberInfo.Timeouts;
import io.kq.metadata.heartbeat.MemberHeartbeat;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.TopicIdPartition;
import io.kq.runtime.Bugs;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * The session of one gRPC group member, which holds a stream to a coordinator on this node. It
 * validates the member's messages and passes them to the coordinator. The node that the client
 * connected to authorizes the member with {@link GroupMembership#authorize}.
 *
 * <p>Any thread may call {@link #disconnected}. Call the other methods on the stream's thread.
 */
public final class StreamingMember {

    private static final int SESSION_MILLIS_DEFAULT = 10_000;
    private static final int SESSION_MILLIS_MIN = 500;
    private static final int REBALANCE_MILLIS_DEFAULT = 60_000;
    private static final int TIMEOUT_MILLIS_MAX = 3_600_000;

    private final CoordinatorLoop coordinator;
    private final GroupPartitions partitions;
    private final MemberIds memberIds;
    private final MemberStream stream;

    /** Null before the first join. */
    private @Nullable Membership membership;

    /**
     * A member's request to join, not yet validated.
     *
     * @param memberId empty for a new member
     * @param uuid chosen by a new member, so that a retried join creates no second one
     * @param assignor empty for the default
     * @param sessionMillis zero for the default
     * @param rebalanceMillis zero for the default
     */
    public record Join(
            String groupId,
            String memberId,
            Optional<UUID> uuid,
            String instanceId,
            MemberHeartbeat.Client client,
            List<String> topicNames,
            String topicPattern,
            String assignor,
            long sessionMillis,
            long rebalanceMillis) {}

    /**
     * The result of a commit.
     *
     * @param rejected the partitions that were not committed
     * @param failure if present, the commit of the other partitions failed too, or its outcome is
     *     unknown
     */
    public record Committed(
            Map<NamedPartition, RejectedException> rejected, Optional<Throwable> failure) {}

    StreamingMember(
            CoordinatorLoop coordinator,
            GroupPartitions partitions,
            MemberIds memberIds,
            MemberStream stream) {
        this.coordinator = coordinator;
        this.partitions = partitions;
        this.memberIds = memberIds;
        this.stream = stream;
    }

    /**
     * Joins, reconnects or changes the subscription. The outcome arrives on the stream.
     *
     * @throws RejectedException INVALID_ARGUMENT, INVALID_TOPIC_NAME
     */
    public void join(Join join) {
        MemberInfo info = validate(join);
        Membership current = membership;
        if (current == null) {
            boolean known = !join.memberId().isEmpty();
            String id = known ? join.memberId() : newMemberId(join);
            current = new Membership(join.groupId(), id, known, info);
        } else if (!current.groupId().equals(join.groupId())) {
            throw GroupLimits.invalid(GroupLimits.GROUP, "a session can serve only one group");
        } else {
            current = new Membership(current.groupId(), current.memberId(), true, info);
        }
        membership = current;
        coordinator.join(current, stream);
    }

    private String newMemberId(Join join) {
        String name = join.client().id();
        return join.uuid()
                .map(uuid -> MemberIds.of(name, uuid))
                .orElseGet(() -> memberIds.next(name));
    }

    private static MemberInfo validate(Join join) {
        String assignor =
                GroupLimits.assignor(
                        join.assignor().isEmpty() ? Assignors.DEFAULT : join.assignor());
        String instanceId = GroupLimits.name("instance_id", join.instanceId());
        String clientId = GroupLimits.name("client_id", join.client().id());
        if (join.topicNames().isEmpty() && join.topicPattern().isEmpty()) {
            throw GroupLimits.invalid(
                    "topics", "a member must subscribe to topics or to a topic pattern");
        }
        Subscription subscription =
                new Subscription(
                        GroupLimits.topicNames(join.topicNames()),
                        GroupLimits.topicPattern(join.topicPattern()));
        long session = join.sessionMillis() == 0 ? SESSION_MILLIS_DEFAULT : join.sessionMillis();
        long rebalance =
                join.rebalanceMillis() == 0 ? REBALANCE_MILLIS_DEFAULT : join.rebalanceMillis();
        Timeouts timeouts =
                new Timeouts(
                        GroupLimits.timeout(
                                GroupLimits.SESSION_TIMEOUT,
                                session,
                                SESSION_MILLIS_MIN,
                                TIMEOUT_MILLIS_MAX),
                        GroupLimits.timeout(
                                "rebalance_timeout_ms", rebalance, 1, TIMEOUT_MILLIS_MAX));
        return new MemberInfo(
                        instanceId,
                        clientId,
                        join.client().host(),
                        subscription,
                        assignor,
                        timeouts)
                .with(join.client().acls());
    }

    /** Whether {@link #join} has accepted a join. The methods below require it. */
    public boolean hasJoined() {
        return membership != null;
    }

    private Membership joined() {
        Membership current = membership;
        if (current == null) {
            throw new IllegalStateException("the member has not joined");
        }
        return current;
    }

    /**
     * Reports that the member has stopped consuming the partitions that this assignment version
     * revoked.
     */
    public void release(int version) {
        Membership member = joined();
        coordinator.onActivity(stream);
        var _ =
                coordinator
                        .submit(
                                coordinator
                                        .decisions()
                                        .released(member.groupId(), member.memberId(), version))
                        .whenComplete((done, failure) -> {
                            if (failure != null) {
                                endAfterFailedRevocation(failure);
                            }
                        });
    }

    /**
     * Ends the stream, because a member acknowledges a revocation only once. On its next stream it
     * receives the revocation again.
     */
    private void endAfterFailedRevocation(Throwable failure) {
        Bugs.reportIfBug("Failed to revoke a member's partitions", failure);
        stream.fenced(
                Retries.rejection(failure)
                        .orElseGet(() ->
                                new RejectedException(ErrorCode.INTERNAL, failure.toString())));
        coordinator.onDisconnect(stream);
    }

    /**
     * Commits offsets. A partition that the member does not own is rejected, so that a previous
     * owner cannot overwrite the new owner's offset (group rule 11). The future never fails: errors
     * are in its result.
     */
    public CompletableFuture<Committed> commit(int memberEpoch, List<PartitionOffset> offsets) {
        Membership member = joined();
        Map<TopicIdPartition, Commit> commits = new HashMap<>();
        Map<TopicIdPartition, NamedPartition> names = new HashMap<>();
        Map<NamedPartition, RejectedException> rejected = new LinkedHashMap<>();
        for (PartitionOffset offset : offsets) {
            try {
                TopicIdPartition partition = partitions.resolve(offset);
                commits.put(partition, partitions.commitInKnownEpoch(partition, offset));
                names.put(partition, offset.partition());
            } catch (RejectedException error) {
                if (error.code().isRetriable()) {
                    active();
                    return CompletableFuture.completedFuture(
                            new Committed(Map.of(), Optional.of(error)));
                }
                rejected.put(offset.partition(), error);
            }
        }
        return coordinator
                .submit(
                        coordinator
                                .decisions()
                                .commit(member.groupId(), member.memberId(), memberEpoch, commits),
                        stream)
                .handle((outcomes, failure) -> {
                    if (outcomes != null) {
                        names.forEach((partition, name) ->
                                outcomes.getOrDefault(partition, Optional.empty())
                                        .ifPresent(why -> rejected.put(name, why)));
                    }
                    return new Committed(rejected, Optional.ofNullable(failure));
                });
    }

    /** Keeps the session alive; the coordinator responds on the stream. */
    public void heartbeat() {
        coordinator.onHeartbeat(stream);
    }

    /** Keeps the session alive, for a message that does not reach the coordinator. */
    public void active() {
        coordinator.onActivity(stream);
    }

    /**
     * Leaves the group.
     *
     * @return whether the coordinator will end the stream. For a static member it does not.
     */
    public boolean leave() {
        Membership member = joined();
        coordinator.leave(member, stream);
        return !member.info().isStatic();
    }

    /** Reports that the stream has ended. The member is removed unless it reconnects in time. */
    public void disconnected() {
        coordinator.onDisconnect(stream);
    }
}
