package io.kq.broker.request.group;

import io.kq.broker.request.Operation;
import io.kq.broker.request.RequestContext;
import io.kq.broker.request.ReservedTopics;
import io.kq.broker.request.Resource;
import io.kq.metadata.coordinator.CoordinatorLoop;
import io.kq.metadata.group.ConsumerGroup;
import io.kq.metadata.heartbeat.MemberHeartbeat;
import io.kq.metadata.heartbeat.PollingMembers;
import io.kq.metadata.heartbeat.StreamsHeartbeat;
import io.kq.metadata.heartbeat.StreamsMembers;
import io.kq.metadata.heartbeat.StreamsReply;
import io.kq.metadata.record.Capability;
import io.kq.metadata.streams.StreamsProfile;
import io.kq.metadata.streams.StreamsState;
import io.kq.metadata.streams.Tasks;
import io.kq.metadata.streams.TopicLayout;
import io.kq.metadata.streams.Topology;
import io.kq.metadata.streams.TopologyRules;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.TopicName;
import io.kq.runtime.Bugs;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * Serves streams groups (KIP-1071) at their coordinator. Only Kafka Streams has tasks, so there are
 * no gRPC members. A method may throw a {@link RejectedException}. Any thread may call it.
 */
public final class StreamsGroups {
    private static final int CLIENT_TAGS_MAX = 20;

    /**
     * A streams group, with the task and partition counts that its topology has in this node's
     * metadata.
     */
    public record Described(ConsumerGroup group, Topology topology, TopicLayout layout) {}

    private final Coordinators coordinators;
    private final GroupPartitions partitions;
    private final GroupSettings settings;
    private final StreamsMembers members;
    private final StreamsTopics topics;

    StreamsGroups(
            Coordinators coordinators,
            GroupPartitions partitions,
            GroupSettings settings,
            PollingMembers polling,
            StreamsTopics topics) {
        this.coordinators = coordinators;
        this.partitions = partitions;
        this.settings = settings;
        this.members = new StreamsMembers(polling, partitions::partitionCount);
        this.topics = topics;
    }

    /** Authorizes a heartbeat before its topology is parsed. */
    public static void authorize(RequestContext context, String groupId) {
        context.require(Operation.STREAMS_HEARTBEAT, Resource.group(groupId));
    }

    /** Applies a heartbeat, and starts to create the group's missing internal topics. */
    public CompletableFuture<StreamsReply> heartbeat(
            RequestContext context, StreamsHeartbeat heartbeat) {
        MemberHeartbeat member = heartbeat.member();
        authorize(context, member.groupId());
        heartbeat.joining().ifPresent(joining -> authorize(context, joining.topology()));
        CoordinatorLoop coordinator = coordinators.requireLocal(member.groupId());
        Capability.STREAMS_GROUPS.require(
                coordinators.image().cluster().metadataVersion(), "A streams group");
        requireValid(heartbeat);
        return members.heartbeat(
                        coordinator, heartbeat, settings.ofStreamsGroup().apply(member.groupId()))
                .thenApply(reply -> {
                    if (reply.problem().isPresent()) {
                        createTopics(context, coordinator, member);
                    }
                    return reply;
                });
    }

    private static void authorize(RequestContext context, Topology topology) {
        for (String name : topology.allTopics()) {
            Optional<String> problem = TopicName.problem(name);
            if (problem.isPresent()) {
                throw TopologyRules.invalid(problem.get());
            }
            if (ReservedTopics.contains(name)) {
                throw TopologyRules.invalid("It uses the internal topic " + name + ".");
            }
            context.require(Operation.STREAMS_HEARTBEAT, Resource.topic(name));
        }
    }

    private static void requireValid(StreamsHeartbeat heartbeat) {
        MemberHeartbeat member = heartbeat.member();
        GroupMembership.require(!member.memberId().isEmpty(), "member_id", "must not be empty");
        GroupLimits.memberId(member.memberId());
        GroupLimits.name("instance_id", member.instanceId());
        GroupMembership.requireConsistent(member);
        boolean joins = member.epoch() == MemberHeartbeat.JOIN;
        GroupMembership.require(
                joins == heartbeat.joining().isPresent(),
                "subtopologies",
                "are required to join, and not allowed later");
        GroupMembership.require(
                !joins || heartbeat.owned().orElse(Tasks.NONE).isEmpty(),
                "tasks",
                "must be given up before joining");
        heartbeat
                .joining()
                .ifPresent(joining -> {
                    TopologyRules.requireValid(joining.topology());
                    requireValid(joining.profile());
                });
    }

    private static void requireValid(StreamsProfile profile) {
        GroupMembership.require(
                !profile.processId().isEmpty(), "process_id", "is required to join");
        GroupLimits.name("process_id", profile.processId());
        GroupLimits.name("rack_id", profile.rackId());
        profile.endpoint().ifPresent(endpoint -> GroupLimits.name("endpoint", endpoint.host()));
        GroupMembership.require(
                profile.clientTags().size() <= CLIENT_TAGS_MAX,
                "client_tags",
                "must be at most " + CLIENT_TAGS_MAX);
        profile.clientTags()
                .forEach((key, value) -> {
                    GroupLimits.name("client_tags", key);
                    GroupLimits.name("client_tags", value);
                });
    }

    /**
     * Creates the group's missing internal topics in the background. A failure is stored in the
     * group's status, where members and operators see it.
     */
    private void createTopics(
            RequestContext context, CoordinatorLoop coordinator, MemberHeartbeat member) {
        Optional<Topology> topology =
                coordinator
                        .committed()
                        .groupOrEmpty(member.groupId())
                        .ifConsumer()
                        .flatMap(ConsumerGroup::streams)
                        .filter(StreamsState::lacksInternalTopics)
                        .map(StreamsState::topology);
        if (topology.isEmpty()) {
            return;
        }
        var _ =
                topics.create(
                                context,
                                member.groupId(),
                                () -> layout(topology.get()).missingTopics())
                        .thenCompose(error ->
                                error.map(text -> store(text, coordinator, member))
                                        .orElse(CompletableFuture.completedFuture(false)))
                        .whenComplete((stored, failure) -> {
                            if (failure != null) {
                                Bugs.reportIfBug("Failed to create internal topics", failure);
                            }
                        });
    }

    private static CompletableFuture<Boolean> store(
            String creationError, CoordinatorLoop coordinator, MemberHeartbeat member) {
        return coordinator.submit(
                coordinator
                        .decisions()
                        .changeStreams(
                                member.groupId(),
                                member.memberId(),
                                state -> state.withCreationError(creationError)));
    }

    private TopicLayout layout(Topology topology) {
        return TopicLayout.of(topology, partitions::partitionCount);
    }

    /**
     * Describes a streams group. As in Kafka, the caller must be allowed to describe all of its
     * topics. A denial does not name the topic.
     */
    public CompletableFuture<Described> describe(RequestContext context, String groupId) {
        context.require(Operation.DESCRIBE_GROUPS, Resource.group(groupId));
        return GroupAdmin.read(coordinators.requireLocal(groupId), groupId)
                .thenApply(image -> {
                    ConsumerGroup group =
                            image.ifConsumer()
                                    .filter(one -> one.streams().isPresent())
                                    .orElseThrow(() -> notAStreamsGroup(groupId));
                    Topology topology = group.streams().orElseThrow().topology();
                    requireVisible(context, topology);
                    return new Described(group, topology, layout(topology));
                });
    }

    private static void requireVisible(RequestContext context, Topology topology) {
        if (!topology.allTopics().stream().map(Resource::topic).allMatch(context::mayDescribe)) {
            throw new RejectedException(
                            ErrorCode.PERMISSION_DENIED,
                            "The group uses topics that the caller may not describe.")
                    .with("resource_type", "topic");
        }
    }

    private static RejectedException notAStreamsGroup(String groupId) {
        return new RejectedException(
                ErrorCode.GROUP_NOT_FOUND, "Group " + groupId + " is not a streams group.");
    }
}
