package io.kq.broker.request.group;

import io.kq.broker.request.Operation;
import io.kq.broker.request.RequestContext;
import io.kq.broker.request.Resource;
import io.kq.metadata.coordinator.CoordinatorLoop;
import io.kq.metadata.coordinator.MemberStream;
import io.kq.metadata.heartbeat.HeartbeatReply;
import io.kq.metadata.heartbeat.MemberHeartbeat;
import io.kq.metadata.heartbeat.PollingMembers;
import io.kq.metadata.record.Capability;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.acl.AclClient;
import io.kq.protocol.acl.ResourceType;
import java.util.Collection;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/**
 * Serves the members of consumer groups, whose coordinator computes the assignment. A gRPC member
 * holds a stream ({@link StreamingMember}), and a Kafka member polls with heartbeats (KIP-848). Any
 * thread may call it.
 */
public final class GroupMembership {

    private final Coordinators coordinators;
    private final GroupPartitions partitions;

    /** Translates the negative offsets that Kafka clients can commit. */
    private final NegativeOffsets negatives;

    private final MemberIds memberIds;
    private final GroupSettings settings;
    private final PollingMembers polling;

    /** Logs why a join was rejected, for clients that cannot show the cause. */
    private final JoinWarnings warnings;

    GroupMembership(
            Coordinators coordinators,
            GroupPartitions partitions,
            NegativeOffsets negatives,
            MemberIds memberIds,
            GroupSettings settings,
            PollingMembers polling,
            JoinWarnings warnings) {
        this.coordinators = coordinators;
        this.partitions = partitions;
        this.negatives = negatives;
        this.memberIds = memberIds;
        this.settings = settings;
        this.polling = polling;
        this.warnings = warnings;
    }

    /**
     * Authorizes a member with its subscription.
     *
     * @param topicPattern empty if there is none, or if the coordinator limits it to what a {@link
     *     #patternClient} may describe
     * @throws RejectedException PERMISSION_DENIED
     */
    public static void authorize(
            RequestContext context,
            String groupId,
            Collection<String> topicNames,
            String topicPattern) {
        context.require(Operation.GROUP_MEMBERSHIP, Resource.group(groupId));
        for (String topic : topicNames) {
            context.require(Operation.GROUP_MEMBERSHIP, Resource.topic(topic));
        }
        if (topicPattern.isEmpty() || context.isUnrestricted()) {
            return;
        }
        for (TopicPrefix prefix : TopicPrefix.covering(topicPattern)) {
            if (prefix.single()) {
                context.require(Operation.GROUP_MEMBERSHIP, Resource.topic(prefix.start()));
            } else {
                context.requirePrefix(
                        Operation.GROUP_MEMBERSHIP, ResourceType.TOPIC, prefix.start());
            }
        }
    }

    /**
     * The client whose ACLs limit the topics that a member's pattern matches. It is empty if no
     * ACLs apply to the caller, or if {@code metadata.version} is too low for coordinators to store
     * it. The pattern must then be passed to {@link #authorize}.
     */
    public Optional<AclClient> patternClient(RequestContext context) {
        return coordinators.image().cluster().supports(Capability.PATTERN_AUTHORIZATION)
                ? context.aclClient()
                : Optional.empty();
    }

    /**
     * Prepares the session of a streaming member.
     *
     * @return empty if another node coordinates the group; see {@link Coordinators#forwardTarget}
     * @throws RejectedException INVALID_ARGUMENT, NOT_READY
     */
    public Optional<Function<MemberStream, StreamingMember>> session(String groupId) {
        return coordinators
                .local(coordinators.shardOf(GroupLimits.groupId(groupId)))
                .map(loop ->
                        stream ->
                                new StreamingMember(
                                        loop,
                                        partitions,
                                        memberIds,
                                        negatives.translating(stream)));
    }

    /**
     * Applies the heartbeat of a polling member. A member that joins without an id gets one.
     *
     * @param intervalIsTimeout whether the client may use the heartbeat interval as the timeout of
     *     its next heartbeat, as librdkafka does
     * @return the response from {@link PollingMembers#heartbeat}
     * @throws RejectedException the request is denied or invalid, NOT_COORDINATOR or UNSUPPORTED
     */
    public CompletableFuture<HeartbeatReply> heartbeat(
            RequestContext context, MemberHeartbeat received, boolean intervalIsTimeout) {
        MemberHeartbeat heartbeat = received.withoutUnusedFields();
        MemberHeartbeat.Changes changes = heartbeat.changes();
        Optional<AclClient> patternClient = patternClient(context);
        authorize(
                context,
                heartbeat.groupId(),
                changes.topicNames().orElse(Set.of()),
                patternClient.isPresent() ? "" : changes.topicPattern().orElse(""));
        CoordinatorLoop coordinator = coordinators.requireLocal(heartbeat.groupId());
        // A member may still leave, so that its partitions need not wait for its session to expire.
        if (heartbeat.epoch() >= MemberHeartbeat.JOIN
                && !settings.consumersEnabled().getAsBoolean()) {
            throw new RejectedException(
                    ErrorCode.UNSUPPORTED,
                    "The consumer group protocol is disabled by group.consumer.enabled=false. Use"
                            + " group.protocol=classic.");
        }
        Optional<Set<String>> topics = changes.topicNames().map(GroupLimits::possibleTopicNames);
        try {
            changes.topicPattern().ifPresent(GroupLimits::topicPattern);
        } catch (RejectedException invalid) {
            // librdkafka does not show the response's message.
            warnings.rejected(context, heartbeat.groupId(), invalid);
            throw invalid;
        }
        changes.assignor().ifPresent(GroupLimits::assignor);
        GroupLimits.name("instance_id", heartbeat.instanceId());
        requireConsistent(heartbeat);
        require(
                heartbeat.epoch() != MemberHeartbeat.JOIN
                        || changes.topicNames().isPresent()
                        || changes.topicPattern().isPresent(),
                "topics",
                "or a topic pattern is required to join");
        String memberId =
                heartbeat.memberId().isEmpty()
                        ? memberIds.next(heartbeat.client().id())
                        : GroupLimits.memberId(heartbeat.memberId());
        return polling.heartbeat(
                coordinator,
                heartbeat
                        .withMemberId(memberId)
                        .withTopicNames(topics)
                        .withAclClient(patternClient),
                settings.consumerTiming().of(heartbeat.groupId(), intervalIsTimeout));
    }

    static void requireConsistent(MemberHeartbeat heartbeat) {
        MemberHeartbeat.Changes changes = heartbeat.changes();
        int epoch = heartbeat.epoch();
        require(epoch >= MemberHeartbeat.LEAVE_STATIC, "member_epoch", "must be -2 or more");
        require(
                changes.rebalanceTimeoutMillis().orElse(1) > 0,
                "rebalance_timeout_ms",
                "must be positive");
        if (epoch == MemberHeartbeat.JOIN) {
            require(
                    changes.rebalanceTimeoutMillis().isPresent(),
                    "rebalance_timeout_ms",
                    "is required to join");

            require(
                    heartbeat.owned().orElse(Set.of()).isEmpty(),
                    "partitions",
                    "must be given up before joining");
        } else {
            require(!heartbeat.memberId().isEmpty(), "member_id", "is required after joining");
        }
        require(
                epoch != MemberHeartbeat.LEAVE_STATIC || !heartbeat.instanceId().isEmpty(),
                "instance_id",
                "is required to leave temporarily");
    }

    static void require(boolean condition, String field, String problem) {
        if (!condition) {
            throw GroupLimits.invalid(field, field + " " + problem);
        }
    }

    /**
     * The caller's client id and host for group descriptions. The host has Kafka's form, {@code
     * /10.0.0.7}.
     */
    public static MemberHeartbeat.Client client(RequestContext context) {
        return new MemberHeartbeat.Client(
                GroupLimits.displayable(context.caller().clientId()),
                "/" + context.caller().address());
    }
}
