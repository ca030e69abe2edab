package io.kq.broker.request.group;

import io.kq.broker.request.Change;
import io.kq.broker.request.Operation;
import io.kq.broker.request.RequestContext;
import io.kq.broker.request.Resource;
import io.kq.broker.request.Retries;
import io.kq.metadata.group.ShareGroup;
import io.kq.metadata.group.ShareStart;
import io.kq.metadata.group.TopicIndex.Topic;
import io.kq.metadata.sharegroup.ShareReset;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.SharePosition;
import io.kq.protocol.TopicIdPartition;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Describes, resets and deletes the start offsets of share groups. The methods whose names end in
 * {@code Each} follow Kafka, where partitions and topics fail separately. Any method may throw a
 * {@link RejectedException} instead of failing its future. Any thread.
 */
public final class ShareGroupOffsets {
    private final ShareGroupRouter router;
    private final GroupPartitions partitions;

    /** Returns no positions until {@link #useProgress} has connected the partition leaders. */
    private volatile ShareProgress progress =
            (groupId, starts) -> CompletableFuture.completedFuture(Map.of());

    private volatile GroupAdmin.Holds holds = GroupAdmin.Holds.NONE;

    ShareGroupOffsets(ShareGroupRouter router, GroupPartitions partitions) {
        this.router = router;
        this.partitions = partitions;
    }

    /**
     * Sets the lookup of a group's progress at the partition leaders. It is created after this
     * object, because the leaders depend on {@link ShareStarts}.
     */
    public void useProgress(ShareProgress leaders) {
        progress = leaders;
    }

    public void useHolds(GroupAdmin.Holds release) {
        holds = release;
    }

    /**
     * The offsets of an existing share group, in order.
     *
     * @param wanted empty for all of the group's partitions whose topic the caller may describe
     */
    public CompletableFuture<List<ShareOffset>> describe(
            RequestContext context, String groupId, Optional<Set<NamedPartition>> wanted) {
        TopicChecks topics = TopicChecks.afterGroup(context, Operation.FETCH_OFFSETS, groupId);
        return read(context, groupId).thenCompose(group -> offsets(context, topics, group, wanted));
    }

    /**
     * Like {@link #describe}, but a group that does not exist has no offsets. Neither does a
     * partition that has never had a record, unless its offset was reset.
     */
    public CompletableFuture<List<ShareOffset>> describeEach(
            RequestContext context, String groupId, Optional<Set<NamedPartition>> wanted) {
        TopicChecks topics = TopicChecks.afterGroup(context, Operation.FETCH_OFFSETS, groupId);
        return read(context, groupId)
                .exceptionallyCompose(failure ->
                        Retries.rejection(failure)
                                        .filter(error -> error.code() == ErrorCode.GROUP_NOT_FOUND)
                                        .isPresent()
                                ? CompletableFuture.completedFuture(ShareGroup.empty(groupId))
                                : CompletableFuture.failedFuture(failure))
                .thenCompose(group ->
                        offsets(context, topics, group, wanted)
                                .thenApply(all ->
                                        all.stream().map(one -> asInKafka(group, one)).toList()));
    }

    /**
     * The positions of an existing share group in the topics that the caller may describe. One is
     * empty if its leader does not respond.
     */
    public CompletableFuture<Map<TopicIdPartition, Optional<SharePosition>>> positions(
            RequestContext context, String groupId) {
        context.require(Operation.FETCH_OFFSETS, Resource.group(groupId));
        return read(context, groupId)
                .thenCompose(group -> {
                    Map<TopicIdPartition, ShareStart> starts = new HashMap<>(group.starts());
                    starts.keySet().removeIf(id -> !isVisible(context, id));
                    return positions(groupId, starts);
                });
    }

    CompletableFuture<Map<TopicIdPartition, Optional<SharePosition>>> positions(
            String groupId, Map<TopicIdPartition, ShareStart> starts) {
        return progress.positions(groupId, starts)
                .thenApply(found -> {
                    Map<TopicIdPartition, Optional<SharePosition>> all = new TreeMap<>();
                    starts.keySet().forEach(id -> all.put(id, Optional.ofNullable(found.get(id))));
                    return all;
                });
    }

    private boolean isVisible(RequestContext context, TopicIdPartition id) {
        return partitions
                .topicName(id.topicId())
                .filter(name -> context.mayDescribe(Resource.topic(name)))
                .isPresent();
    }

    private static ShareOffset asInKafka(ShareGroup group, ShareOffset offset) {
        boolean untouched =
                offset.startOffset() == 0
                        && offset.lag() == 0
                        && offset.topicId()
                                .map(id ->
                                        group.starts()
                                                .get(
                                                        new TopicIdPartition(
                                                                id,
                                                                offset.partition().partition())))
                                .filter(start -> start.offset() == ShareStart.BY_CONFIG)
                                .isPresent();
        return untouched
                ? ShareOffset.none(offset.partition(), offset.topicId(), Optional.empty())
                : offset;
    }

    /**
     * Ends the backoffs of the group's records, so that they can be delivered now. Completes with
     * their approximate number.
     *
     * @param atLeaders ends the backoffs at the leaders of the group's partitions
     */
    public CompletableFuture<Long> endBackoffs(
            RequestContext context,
            String groupId,
            Function<Map<TopicIdPartition, ShareStart>, CompletableFuture<Long>> atLeaders) {
        Resource resource = Resource.group(GroupLimits.groupId(groupId));
        context.require(Operation.END_BACKOFFS, resource);
        return context.audited(
                Change.of(Operation.END_BACKOFFS, List.of(resource)),
                () -> read(context, groupId).thenCompose(group -> atLeaders.apply(group.starts())));
    }

    private CompletableFuture<ShareGroup> read(RequestContext context, String groupId) {
        return router.call(context, groupId, coordinator -> coordinator.read(groupId));
    }

    private CompletableFuture<List<ShareOffset>> offsets(
            RequestContext context,
            TopicChecks topics,
            ShareGroup group,
            Optional<Set<NamedPartition>> wanted) {
        List<NamedPartition> named =
                wanted.map(some -> some.stream().sorted().toList())
                        .orElseGet(() ->
                                partitions.named(group.starts().keySet()).stream()
                                        .filter(one ->
                                                context.mayDescribe(Resource.topic(one.topic())))
                                        .toList());
        Map<NamedPartition, ShareOffset> offsets = new TreeMap<>();
        Map<TopicIdPartition, NamedPartition> started = new HashMap<>();
        Map<TopicIdPartition, ShareStart> starts = new HashMap<>();
        for (NamedPartition name : named) {
            Optional<RejectedException> denial = topics.check(name);
            Optional<UUID> topicId =
                    denial.isEmpty() ? partitions.topicId(name.topic()) : Optional.empty();
            offsets.put(name, ShareOffset.none(name, topicId, denial));
            if (topicId.isPresent() && name.partition() >= 0) {
                TopicIdPartition partition = new TopicIdPartition(topicId.get(), name.partition());
                ShareStart start = group.starts().get(partition);
                if (start != null) {
                    started.put(partition, name);
                    starts.put(partition, start);
                }
            }
        }
        if (starts.isEmpty()) {
            return CompletableFuture.completedFuture(List.copyOf(offsets.values()));
        }
        return progress.find(group.id(), starts)
                .thenApply(positions -> {
                    started.forEach((partition, name) ->
                            offsets.put(
                                    name,
                                    offset(name, partition.topicId(), positions.get(partition))));
                    return List.copyOf(offsets.values());
                });
    }

    /** The error for a partition whose leader did not respond. */
    public static RejectedException unreported(NamedPartition name) {
        return new RejectedException(
                ErrorCode.NO_LEADER,
                "The leader of partition " + name + " did not report the group's offset.");
    }

    private static ShareOffset offset(
            NamedPartition name, UUID topicId, ShareProgress.@Nullable Position position) {
        if (position == null) {
            return ShareOffset.none(name, Optional.of(topicId), Optional.of(unreported(name)));
        }
        return new ShareOffset(
                name,
                Optional.of(topicId),
                position.startOffset(),
                position.leaderEpoch(),
                position.lag(),
                Optional.empty());
    }

    /**
     * Sets start offsets of a group without members, all or none, and creates the group if
     * necessary. The group forgets which later records it has finished.
     */
    public CompletableFuture<Void> reset(
            RequestContext context,
            String groupId,
            Map<NamedPartition, Long> offsets,
            boolean validateOnly) {
        TopicChecks topics =
                TopicChecks.afterGroup(context, Operation.RESET_SHARE_OFFSETS, groupId);
        offsets.keySet().forEach(topics::require);
        ShareReset reset = new ShareReset(groupId, new HashMap<>(), new HashMap<>(), validateOnly);
        offsets.forEach((partition, offset) -> add(partition, SharePosition.at(offset), reset));
        return context.audited(
                topics.change(offsets::toString, validateOnly), () -> apply(context, reset));
    }

    /**
     * Like {@link #reset}, but with positions that the group has reached in another copy of the
     * partitions, including the records that it has finished after each start offset.
     */
    public CompletableFuture<Void> resume(
            RequestContext context, String groupId, Map<NamedPartition, SharePosition> positions) {
        TopicChecks topics =
                TopicChecks.afterGroup(context, Operation.RESET_SHARE_OFFSETS, groupId);
        positions.keySet().forEach(topics::require);
        ShareReset reset = new ShareReset(groupId, new HashMap<>(), new HashMap<>(), false);
        positions.forEach((partition, position) -> add(partition, position, reset));
        return context.audited(
                topics.change(positions::toString, false), () -> apply(context, reset));
    }

    /**
     * Like {@link #reset}, but applies the valid partitions and completes with the errors of the
     * others.
     */
    public CompletableFuture<Map<NamedPartition, RejectedException>> resetEach(
            RequestContext context, String groupId, Map<NamedPartition, Long> offsets) {
        TopicChecks topics =
                TopicChecks.afterGroup(context, Operation.RESET_SHARE_OFFSETS, groupId);
        ShareReset reset = new ShareReset(groupId, new HashMap<>(), new HashMap<>(), false);
        Map<NamedPartition, RejectedException> rejected = new HashMap<>();
        offsets.forEach((partition, offset) -> {
            try {
                topics.require(partition);
                add(partition, SharePosition.at(offset), reset);
            } catch (RejectedException error) {
                rejected.put(partition, error);
            }
        });
        return context.audited(
                topics.change(offsets::toString, false),
                () -> apply(context, reset).thenApply(_ -> rejected),
                ShareGroupOffsets::auditResults);
    }

    private CompletableFuture<Void> apply(RequestContext context, ShareReset reset) {
        CompletableFuture<Void> applied =
                router.call(context, reset.groupId(), coordinator -> coordinator.reset(reset));
        return reset.validateOnly()
                ? applied
                : applied.thenCompose(_ -> holds.onNewJobs(context, reset.groupId()));
    }

    private void add(NamedPartition name, SharePosition position, ShareReset reset) {
        long offset = position.startOffset();
        TopicIdPartition partition = partitions.resolve(name);
        if (offset < 0) {
            throw GroupLimits.invalid(
                    "offset",
                    "The offset for " + name + " is " + offset + "; it must be 0 or more.");
        }
        reset.topics()
                .put(
                        name.topic(),
                        new Topic(
                                partition.topicId(),
                                partitions.partitionCount(partition.topicId())));
        int leaderEpoch =
                position.finished().isEmpty()
                        ? ShareStart.ANY_EPOCH
                        : partitions.leaderEpoch(partition);
        reset.starts().put(partition, ShareStart.of(position, leaderEpoch));
    }

    /** Deletes the offsets of these topics, all or none, from a group without members. */
    public CompletableFuture<Void> delete(
            RequestContext context, String groupId, Set<String> topicNames) {
        TopicChecks topics = TopicChecks.afterGroup(context, Operation.DELETE_OFFSETS, groupId);
        topicNames.forEach(topic -> requireDeletable(topics, topic));
        return context.audited(
                topics.change(topicNames::toString, false),
                () -> deleteAtCoordinator(context, groupId, topicNames).thenAccept(deleted -> {}));
    }

    private CompletableFuture<Set<String>> deleteAtCoordinator(
            RequestContext context, String groupId, Set<String> topicNames) {
        return holds.releaseWith(
                context,
                groupId,
                topicNames::contains,
                () ->
                        router.call(
                                context,
                                groupId,
                                coordinator -> coordinator.deleteOffsets(groupId, topicNames)));
    }

    /**
     * Like {@link #delete}, but applies the valid topics. Completes with the errors of the others,
     * and of topics without offsets.
     */
    public CompletableFuture<Map<String, RejectedException>> deleteEach(
            RequestContext context, String groupId, Set<String> topicNames) {
        TopicChecks topics = TopicChecks.afterGroup(context, Operation.DELETE_OFFSETS, groupId);
        Map<String, RejectedException> rejected = new HashMap<>();
        Set<String> valid = new TreeSet<>();
        for (String topic : topicNames) {
            try {
                requireDeletable(topics, topic);
                valid.add(topic);
            } catch (RejectedException error) {
                rejected.put(topic, error);
            }
        }
        return context.audited(
                topics.change(topicNames::toString, false),
                () ->
                        deleteAtCoordinator(context, groupId, valid)
                                .thenApply(deleted -> {
                                    valid.stream()
                                            .filter(topic -> !deleted.contains(topic))
                                            .forEach(topic ->
                                                    rejected.put(topic, noOffsets(groupId, topic)));
                                    return rejected;
                                }),
                ShareGroupOffsets::auditResults);
    }

    private void requireDeletable(TopicChecks topics, String topic) {
        NamedPartition first = new NamedPartition(topic, 0);
        topics.require(first);
        var _ = partitions.resolve(first);
    }

    private static RejectedException noOffsets(String groupId, String topic) {
        return new RejectedException(
                ErrorCode.TOPIC_NOT_FOUND,
                "Share group '" + groupId + "' has no offsets of topic '" + topic + "'.");
    }

    private static List<String> auditResults(Map<?, RejectedException> rejected) {
        return rejected.values().stream().map(Change::result).distinct().toList();
    }
}
