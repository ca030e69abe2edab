package io.kq.broker.request.group;

import io.kq.broker.request.Change;
import io.kq.broker.request.Operation;
import io.kq.broker.request.RequestContext;
import io.kq.broker.request.Resource;
import io.kq.metadata.classic.ConsumerProtocol;
import io.kq.metadata.classic.MemberIdentity;
import io.kq.metadata.coordinator.CoordinatorLoop;
import io.kq.metadata.coordinator.ShardOperation;
import io.kq.metadata.group.ClassicGroup;
import io.kq.metadata.group.ClassicMember;
import io.kq.metadata.group.ConsumerGroup;
import io.kq.metadata.group.Group;
import io.kq.metadata.group.GroupError;
import io.kq.metadata.group.GroupMember;
import io.kq.metadata.group.MemberInfo;
import io.kq.metadata.group.MemberInfo.Subscription;
import io.kq.metadata.group.OpaqueBytes;
import io.kq.metadata.group.ShareGroup;
import io.kq.metadata.group.ShareGroupMember;
import io.kq.metadata.heartbeat.MemberHeartbeat;
import io.kq.metadata.shard.GroupImage;
import io.kq.metadata.shard.ShardImage;
import io.kq.metadata.sharegroup.ShareAssignor;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.TopicIdPartition;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Describes and deletes groups of any type, deletes their offsets and removes static members. A
 * method may throw a {@link RejectedException} instead of failing its future. Any thread may call
 * it.
 */
public final class GroupAdmin {

    private static final int REMOVED_MEMBERS_MAX = 1000;

    /**
     * Keeps a share group's hold on its unfinished records in step with its offsets. Deleting them
     * releases the hold, so that retention may remove the records.
     */
    public interface Holds {
        Holds NONE =
                new Holds() {
                    @Override
                    public <T> CompletableFuture<T> releaseWith(
                            RequestContext context,
                            String groupId,
                            Predicate<String> topics,
                            Supplier<CompletableFuture<T>> deletion) {
                        return deletion.get();
                    }
                };

        /**
         * Runs the deletion and, if it succeeds, releases the group's hold in the selected topics.
         */
        <T> CompletableFuture<T> releaseWith(
                RequestContext context,
                String groupId,
                Predicate<String> topics,
                Supplier<CompletableFuture<T>> deletion);

        /**
         * Records the group's hold after a change that may have given it jobs, so that a restore of
         * older metadata finds the hold on the brokers' disks. It does not fail, because the change
         * has been made, and the brokers repeat the attempt.
         */
        default CompletableFuture<Void> onNewJobs(RequestContext context, String groupId) {
            return CompletableFuture.completedFuture(null);
        }
    }

    private volatile Holds holds = Holds.NONE;
    private final Coordinators coordinators;
    private final GroupPartitions partitions;

    /** Translates the negative offsets that Kafka clients can commit. */
    private final NegativeOffsets negatives;

    GroupAdmin(Coordinators coordinators, GroupPartitions partitions, NegativeOffsets negatives) {
        this.negatives = negatives;
        this.coordinators = coordinators;
        this.partitions = partitions;
    }

    public void useHolds(Holds release) {
        holds = release;
    }

    /** The group, without the topics that the caller may not describe. */
    public CompletableFuture<DescribedGroup> describe(RequestContext context, String groupId) {
        context.require(Operation.DESCRIBE_GROUPS, Resource.group(groupId));
        Predicate<String> visible = topic -> context.mayDescribe(Resource.topic(topic));
        return coordinators
                .call(
                        context,
                        groupId,
                        loop -> read(loop, groupId).thenCompose(this::describe),
                        (remote, target) -> remote.describe(target, groupId))
                .thenApply(group -> context.isUnrestricted() ? group : group.showing(visible));
    }

    /** Deletes a group without members, and its offsets. */
    public CompletableFuture<Void> delete(RequestContext context, String groupId) {
        Resource group = Resource.group(groupId);
        context.require(Operation.DELETE_GROUPS, group);
        return context.audited(
                Change.of(Operation.DELETE_GROUPS, List.of(group)),
                () ->
                        holds.releaseWith(
                                context,
                                groupId,
                                topic -> true,
                                () -> deleteAtCoordinator(context, groupId)));
    }

    private CompletableFuture<Void> deleteAtCoordinator(RequestContext context, String groupId) {
        return coordinators.call(
                context,
                groupId,
                loop -> loop.submit(loop.decisions().delete(groupId)).thenAccept(deleted -> {}),
                (remote, target) -> remote.delete(target, groupId));
    }

    /**
     * Deletes offsets, all or none, of topics that no member subscribes to.
     *
     * @return the partitions that had an offset
     */
    public CompletableFuture<List<NamedPartition>> deleteUnsubscribedOffsets(
            RequestContext context, String groupId, List<NamedPartition> named) {
        TopicChecks topics = TopicChecks.afterGroup(context, Operation.DELETE_OFFSETS, groupId);
        named.forEach(topics::require);
        Map<NamedPartition, TopicIdPartition> resolved = new HashMap<>();
        named.forEach(partition -> resolved.put(partition, partitions.resolve(partition)));
        Function<CoordinatorLoop, CompletableFuture<List<NamedPartition>>> here =
                loop ->
                        loop.submit(OffsetRemovals.allUnsubscribed(groupId, resolved))
                                .thenApply(partitions::named);
        return context.audited(
                topics.change(named::toString, false),
                () ->
                        coordinators.call(
                                context,
                                groupId,
                                here,
                                (remote, target) ->
                                        remote.deleteUnsubscribedOffsets(target, groupId, named)));
    }

    /**
     * Removes static members.
     *
     * @return the instance ids that were members
     */
    public CompletableFuture<List<String>> removeMembers(
            RequestContext context, String groupId, List<String> instanceIds) {
        Resource group = Resource.group(groupId);
        context.require(Operation.REMOVE_MEMBERS, group);
        if (instanceIds.isEmpty()
                || instanceIds.size() > REMOVED_MEMBERS_MAX
                || instanceIds.contains("")) {
            throw GroupLimits.invalid(
                    "instance_ids",
                    "specify 1 to " + REMOVED_MEMBERS_MAX + " instance ids, none of them empty");
        }
        List<String> distinct =
                instanceIds.stream()
                        .distinct()
                        .map(id -> GroupLimits.name("instance_id", id))
                        .toList();
        return context.audited(
                new Change(Operation.REMOVE_MEMBERS, List.of(group), distinct::toString, false),
                () ->
                        coordinators.call(
                                context,
                                groupId,
                                loop -> remove(loop, groupId, distinct),
                                (remote, target) ->
                                        remote.removeMembers(target, groupId, distinct)));
    }

    private static CompletableFuture<List<String>> remove(
            CoordinatorLoop coordinator, String groupId, List<String> instanceIds) {
        List<MemberIdentity> members =
                instanceIds.stream().map(id -> new MemberIdentity("", id)).toList();
        return read(coordinator, groupId)
                .thenCompose(exists -> coordinator.classic().leave(groupId, members))
                .thenApply(outcomes ->
                        IntStream.range(0, outcomes.size())
                                .filter(i -> outcomes.get(i) == GroupError.NONE)
                                .mapToObj(instanceIds::get)
                                .toList());
    }

    /** The committed state of a group; fails with GROUP_NOT_FOUND. */
    static CompletableFuture<GroupImage> read(CoordinatorLoop coordinator, String groupId) {
        // Look the group up after the read has completed, so that a deposed coordinator cannot
        // report a new group as missing.
        return coordinator
                .submit(ShardOperation.read(Function.<ShardImage>identity()))
                .thenApply(image -> existing(image, groupId));
    }

    static GroupImage existing(ShardImage image, String groupId) {
        return image.group(groupId)
                .orElseThrow(() ->
                        new RejectedException(
                                        ErrorCode.GROUP_NOT_FOUND,
                                        "Consumer group '" + groupId + "' does not exist.")
                                .with("name", groupId));
    }

    private CompletableFuture<DescribedGroup> describe(GroupImage image) {
        return negatives
                .toShow(partitions.named(image.offsets()))
                .thenApply(offsets -> describe(image.group(), offsets));
    }

    private DescribedGroup describe(Group group, List<PartitionOffset> offsets) {
        return group.accept(
                new Group.Visitor<>() {
                    @Override
                    public DescribedGroup onConsumer(ConsumerGroup consumer) {
                        return with(
                                consumer.assignor(),
                                consumer.members().values().stream()
                                        .map(member -> member(consumer, member)));
                    }

                    @Override
                    public DescribedGroup onClassic(ClassicGroup classic) {
                        return with(
                                classic.status().protocolName(),
                                classic.members().values().stream()
                                        .map(member -> member(classic, member)));
                    }

                    @Override
                    public DescribedGroup onShare(ShareGroup share) {
                        return with(
                                ShareAssignor.NAME,
                                share.members().values().stream()
                                        .map(member -> member(share, member)));
                    }

                    private DescribedGroup with(
                            String assignor, Stream<DescribedGroup.Member> members) {
                        return new DescribedGroup(
                                ListedGroup.of(group, coordinators.nodeId()),
                                group.epoch(),
                                group.reason(),
                                assignor,
                                members.toList(),
                                offsets,
                                DescribedStreams.of(group, partitions::partitionCount));
                    }
                });
    }

    private DescribedGroup.Member member(ConsumerGroup group, GroupMember member) {
        MemberInfo info = member.info();
        return new DescribedGroup.Member(
                member.id(),
                info.instanceId(),
                new MemberHeartbeat.Client(info.clientId(), info.clientHost()),
                member.epoch(),
                info.isClassic(),
                info.subscription(),
                new DescribedGroup.Partitions(
                        partitions.named(member.assigned().keySet()),
                        partitions.named(member.revoking().keySet()),
                        partitions.named(group.target().of(member.id()))),
                DescribedGroup.Payloads.NONE);
    }

    private DescribedGroup.Member member(ShareGroup group, ShareGroupMember member) {
        ShareGroupMember.Profile profile = member.profile();
        List<NamedPartition> assigned = partitions.named(member.assigned());
        return new DescribedGroup.Member(
                member.id(),
                "",
                new MemberHeartbeat.Client(profile.clientId(), profile.clientHost()),
                group.epoch(),
                false,
                new Subscription(profile.topicNames(), ""),
                new DescribedGroup.Partitions(assigned, List.of(), assigned),
                DescribedGroup.Payloads.NONE);
    }

    private static DescribedGroup.Member member(ClassicGroup group, ClassicMember member) {
        OpaqueBytes assignment = group.assignment(member.id());
        boolean consumes =
                group.status().protocolType().equals(ClassicGroup.CONSUMER_PROTOCOL_TYPE);
        Set<String> topics = consumes ? ConsumerProtocol.topics(member).orElse(Set.of()) : Set.of();
        List<NamedPartition> assigned =
                consumes ? ConsumerPayloads.partitions(assignment) : List.of();
        return new DescribedGroup.Member(
                member.id(),
                member.instanceId(),
                new MemberHeartbeat.Client(member.clientId(), member.clientHost()),
                group.epoch(),
                true,
                new Subscription(topics, ""),
                new DescribedGroup.Partitions(assigned, List.of(), assigned),
                new DescribedGroup.Payloads(
                        member.metadata(group.status().protocolName()), assignment));
    }
}
