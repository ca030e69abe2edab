package io.kq.broker.request.group;

import io.kq.broker.request.Change;
import io.kq.broker.request.Operation;
import io.kq.broker.request.RequestContext;
import io.kq.broker.request.Resource;
import io.kq.metadata.classic.MemberIdentity;
import io.kq.metadata.coordinator.CommitOutcome;
import io.kq.metadata.coordinator.CoordinatorLoop;
import io.kq.metadata.coordinator.GroupDecisions.Commit;
import io.kq.metadata.coordinator.ShardOperation;
import io.kq.metadata.group.ConsumerGroup;
import io.kq.metadata.group.GroupError;
import io.kq.metadata.heartbeat.PollingMembers;
import io.kq.metadata.shard.CommittedOffset;
import io.kq.metadata.shard.GroupImage;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.SortedCopy;
import io.kq.protocol.TopicIdPartition;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Commits, fetches and deletes the offsets of consumer groups.
 *
 * <p>The methods whose names end in {@code Each} follow Kafka: they have an outcome per partition,
 * and run only on the coordinator's node. {@link #commitIn} also has an outcome per partition. The
 * others succeed or fail as a whole, and may be forwarded. Any method may throw a {@link
 * RejectedException} instead of failing its future.
 */
public final class GroupOffsets {

    private final Coordinators coordinators;
    private final GroupPartitions partitions;

    /** Translates the negative offsets that Kafka clients can commit. */
    private final NegativeOffsets negatives;

    private final PollingMembers polling;

    /**
     * The group and member that commits or fetches offsets.
     *
     * @param epoch the generation or member epoch; negative for a caller that is not a member
     */
    public record Requester(String groupId, MemberIdentity member, int epoch) {}

    /**
     * The outcome of a request whose partitions can fail separately.
     *
     * @param error the coordinator's error for the requester, which applies to all partitions that
     *     are not in {@code rejected}
     * @param offsets the committed offsets, for a fetch
     */
    public record Outcome(
            GroupError error,
            Map<NamedPartition, RejectedException> rejected,
            List<PartitionOffset> offsets) {

        private List<String> auditResults() {
            if (error != GroupError.NONE) {
                return List.of(error.name());
            }
            return rejected.values().stream().map(Change::result).distinct().toList();
        }
    }

    /** Stores validated offsets as part of a transaction. */
    @FunctionalInterface
    public interface InTransaction {
        CompletableFuture<CommitOutcome> commit(Map<TopicIdPartition, Commit> commits);
    }

    GroupOffsets(
            Coordinators coordinators,
            GroupPartitions partitions,
            NegativeOffsets negatives,
            PollingMembers polling) {
        this.polling = polling;
        this.negatives = negatives;
        this.coordinators = coordinators;
        this.partitions = partitions;
    }

    /** Sets the offsets of a group without members, and creates the group if necessary. */
    public CompletableFuture<Void> reset(
            RequestContext context,
            String groupId,
            List<PartitionOffset> offsets,
            boolean validateOnly) {
        return reset(context, groupId, offsets, List.of(), validateOnly);
    }

    /**
     * Sets the offsets only if the group currently has the offsets {@code before}
     * (compare-and-set). Otherwise it fails with FAILED_PRECONDITION, unless the group already has
     * {@code wanted}.
     */
    public CompletableFuture<Void> reset(
            RequestContext context,
            String groupId,
            List<PartitionOffset> wanted,
            List<PartitionOffset> before,
            boolean validateOnly) {
        List<PartitionOffset> offsets = withTrustedAuthors(context, wanted);
        List<PartitionOffset> expected = withTrustedAuthors(context, before);
        TopicChecks topics = TopicChecks.afterGroup(context, Operation.COMMIT_OFFSETS, groupId);
        offsets.forEach(offset -> topics.require(offset.partition()));
        Map<TopicIdPartition, Commit> commits = new HashMap<>();
        for (PartitionOffset offset : offsets) {
            TopicIdPartition partition = partitions.resolve(offset);
            commits.put(partition, partitions.reset(partition, offset));
        }
        expected.forEach(offset -> topics.require(offset.partition()));
        OffsetCondition condition = new OffsetCondition(groupId, expected, offsets, partitions);
        Function<CoordinatorLoop, CompletableFuture<Void>> here =
                loop ->
                        loop.submit(
                                        condition.guard(
                                                loop.decisions()
                                                        .setOffsets(
                                                                groupId, commits, validateOnly)))
                                .thenAccept(changed -> {});
        return context.audited(
                topics.change(() -> "", validateOnly),
                () ->
                        coordinators.call(
                                context,
                                groupId,
                                here,
                                (remote, target) ->
                                        remote.resetOffsets(
                                                target, groupId, offsets, expected, validateOnly)));
    }

    /**
     * Clears the field that says who wrote each offset, unless the caller is trusted. A client may
     * send back the values that it has fetched.
     */
    private static List<PartitionOffset> withTrustedAuthors(
            RequestContext context, List<PartitionOffset> offsets) {
        return context.isTrusted()
                ? offsets
                : offsets.stream().map(PartitionOffset::withoutAuthor).toList();
    }

    /** Commits for a member of a group of any type, or for a non-member if the group is empty. */
    public CompletableFuture<Outcome> commitEach(
            RequestContext context, Requester requester, List<PartitionOffset> offsets) {
        return commitEach(context, requester, offsets, 0);
    }

    /**
     * Commits with the retention time of OffsetCommit v2 to v4.
     *
     * @param retentionMillis if positive, the offsets are kept at least this long, even if {@code
     *     offsets.retention} is shorter
     */
    public CompletableFuture<Outcome> commitEach(
            RequestContext context,
            Requester requester,
            List<PartitionOffset> offsets,
            long retentionMillis) {
        String groupId = requester.groupId();
        TopicChecks topics = TopicChecks.afterGroup(context, Operation.COMMIT_OFFSETS, groupId);
        CoordinatorLoop coordinator = coordinators.requireLocal(groupId);
        OffsetBatch batch = new OffsetBatch(negatives, partitions);
        for (PartitionOffset offset : offsets) {
            try {
                topics.require(offset.partition());
                batch.add(partitions.resolve(offset), offset);
            } catch (RejectedException error) {
                batch.reject(offset.partition(), error);
            }
        }
        int epoch =
                polling.effectiveEpoch(groupId, requester.member().memberId(), requester.epoch());
        return context.audited(
                topics.change(() -> "", false),
                () ->
                        batch.commit(
                                coordinator,
                                new Requester(groupId, requester.member(), epoch),
                                retentionMillis),
                Outcome::auditResults);
    }

    /** Authorizes, validates and audits a commit like {@link #commitEach}, for a transaction. */
    public CompletableFuture<Outcome> commitIn(
            InTransaction transaction,
            RequestContext context,
            String groupId,
            List<PartitionOffset> offsets) {
        TopicChecks topics = TopicChecks.afterGroup(context, Operation.COMMIT_OFFSETS, groupId);
        GroupLimits.groupId(groupId);
        OffsetBatch batch = new OffsetBatch(negatives, partitions);
        for (PartitionOffset offset : offsets) {
            try {
                topics.require(offset.partition());
                batch.add(partitions.resolve(offset), offset);
            } catch (RejectedException error) {
                batch.reject(offset.partition(), error);
            }
        }
        return context.audited(
                topics.change(() -> "", false),
                () -> batch.commit(transaction),
                Outcome::auditResults);
    }

    /** As {@link #commitIn}, but throws the first rejection instead of committing the rest. */
    public CompletableFuture<GroupError> commitAllIn(
            InTransaction transaction,
            RequestContext context,
            String groupId,
            List<PartitionOffset> offsets) {
        TopicChecks topics = TopicChecks.afterGroup(context, Operation.COMMIT_OFFSETS, groupId);
        offsets.forEach(offset -> topics.require(offset.partition()));
        GroupLimits.groupId(groupId);
        if (offsets.isEmpty()) {
            throw GroupLimits.invalid("offsets", "at least one offset is required");
        }
        Map<TopicIdPartition, Commit> commits = new HashMap<>();
        for (PartitionOffset offset : offsets) {
            TopicIdPartition partition = partitions.resolve(offset);
            commits.put(partition, partitions.commit(partition, offset));
        }
        return context.audited(
                topics.change(() -> "", false),
                () -> transaction.commit(commits).thenApply(CommitOutcome::error),
                error -> error == GroupError.NONE ? List.of() : List.of(error.name()));
    }

    /**
     * The committed offsets of an existing group, in order. None is {@linkplain NegativeOffsets
     * negative}.
     *
     * @param wanted empty for all partitions whose topic the caller may describe
     */
    public CompletableFuture<List<PartitionOffset>> fetch(
            RequestContext context, String groupId, List<NamedPartition> wanted) {
        return fetch(context, groupId, wanted, false);
    }

    /**
     * Fetches the committed offsets for a consumer that is about to resume.
     *
     * @param requireStable fails with UNSTABLE_OFFSET_COMMIT if one of the offsets is pending
     */
    public CompletableFuture<List<PartitionOffset>> fetch(
            RequestContext context,
            String groupId,
            List<NamedPartition> wanted,
            boolean requireStable) {
        TopicChecks topics = TopicChecks.afterGroup(context, Operation.FETCH_OFFSETS, groupId);
        wanted.forEach(topics::require);
        wanted.forEach(partitions::resolve);
        Optional<Set<NamedPartition>> filter =
                wanted.isEmpty() ? Optional.empty() : Optional.of(SortedCopy.setOf(wanted));
        return coordinators
                .call(
                        context,
                        groupId,
                        loop ->
                                GroupAdmin.read(loop, groupId)
                                        .thenApply(group ->
                                                requireStable
                                                        ? selectStable(context, group, filter)
                                                        : select(group, filter))
                                        .thenCompose(negatives::toResumeFrom),
                        (remote, target) ->
                                remote.fetchOffsets(target, groupId, wanted, requireStable))
                .thenApply(offsets -> visible(context, offsets));
    }

    /**
     * The committed offsets, in order. A group, topic or partition that does not exist has none.
     *
     * @param wanted empty for all partitions whose topic the caller may describe
     * @return fails with NOT_READY if this node's metadata may hide a wanted offset
     */
    public CompletableFuture<Outcome> fetchEach(
            RequestContext context, Requester requester, Optional<Set<NamedPartition>> wanted) {
        return fetchEach(context, requester, wanted, false);
    }

    /**
     * Fetches offsets per partition for a consumer that must not resume from an offset that a
     * transaction is about to replace (KIP-447).
     *
     * @param requireStable rejects partitions with pending offsets with UNSTABLE_OFFSET_COMMIT
     */
    public CompletableFuture<Outcome> fetchEach(
            RequestContext context,
            Requester requester,
            Optional<Set<NamedPartition>> wanted,
            boolean requireStable) {
        String groupId = requester.groupId();
        TopicChecks topics = TopicChecks.afterGroup(context, Operation.FETCH_OFFSETS, groupId);
        Map<NamedPartition, RejectedException> denied = new HashMap<>();
        for (NamedPartition partition : wanted.orElse(Set.of())) {
            topics.check(partition).ifPresent(denial -> denied.put(partition, denial));
        }
        return coordinators
                .requireLocal(groupId)
                .submit(ShardOperation.read(image -> image.groupOrEmpty(groupId)))
                .thenApply(group -> {
                    GroupError error =
                            group.ifConsumer()
                                    .map(consumers -> checkMemberEpoch(consumers, requester))
                                    .orElse(GroupError.NONE);
                    if (error != GroupError.NONE) {
                        return new Outcome(error, denied, List.of());
                    }
                    // Check this before selecting the offsets. In the other order, a topic
                    // could be unknown during the selection and known by the time of the
                    // check.
                    boolean knowsTopics = knowsTopicsOf(group);
                    List<PartitionOffset> offsets = select(group, wanted);
                    if (!knowsTopics && offsets.size() < wanted.map(Set::size).orElse(0)) {
                        throw unknownTopic(groupId);
                    }
                    Outcome outcome = new Outcome(error, denied, visible(context, offsets));
                    return requireStable ? rejectPending(context, outcome, group, wanted) : outcome;
                });
    }

    private List<PartitionOffset> selectStable(
            RequestContext context, GroupImage group, Optional<Set<NamedPartition>> wanted) {
        Outcome all = new Outcome(GroupError.NONE, Map.of(), select(group, wanted));
        Map<NamedPartition, RejectedException> pending =
                rejectPending(context, all, group, wanted).rejected();
        if (!pending.isEmpty()) {
            throw pending.values().iterator().next();
        }
        return all.offsets();
    }

    private Outcome rejectPending(
            RequestContext context,
            Outcome all,
            GroupImage group,
            Optional<Set<NamedPartition>> wanted) {
        Map<NamedPartition, RejectedException> rejected = new HashMap<>(all.rejected());
        for (NamedPartition partition : partitions.named(group.pending().partitions())) {
            if (wanted.map(named -> named.contains(partition)).orElse(true)
                    && context.mayDescribe(Resource.topic(partition.topic()))) {
                rejected.put(
                        partition,
                        new RejectedException(
                                ErrorCode.UNSTABLE_OFFSET_COMMIT,
                                "A transaction with an offset for "
                                        + partition
                                        + " has not completed."));
            }
        }
        return new Outcome(
                all.error(),
                rejected,
                all.offsets().stream()
                        .filter(one -> !rejected.containsKey(one.partition()))
                        .toList());
    }

    private boolean knowsTopicsOf(GroupImage group) {
        return group.partitionsWithOffsets().stream()
                .map(TopicIdPartition::topicId)
                .distinct()
                .allMatch(id -> partitions.topicName(id).isPresent());
    }

    /**
     * The error for offsets of a topic that is not in this node's metadata. A shard and the
     * metadata are replicated separately, so a new coordinator can hold offsets of a topic that it
     * does not know yet. A consumer that was told "no offset" would reset its position, and skip or
     * repeat records. If the topic is in fact deleted, its offsets are deleted soon.
     */
    private static RejectedException unknownTopic(String groupId) {
        return new RejectedException(
                ErrorCode.NOT_READY,
                "Group '"
                        + groupId
                        + "' has offsets of a topic that its coordinator does not know yet.");
    }

    /**
     * Checks the member epoch of an offset fetch. An older epoch is valid, because the coordinator
     * advances epochs between a member's heartbeats.
     */
    private static GroupError checkMemberEpoch(ConsumerGroup group, Requester requester) {
        if (requester.epoch() < 0 || group.isEmpty()) {
            return GroupError.NONE;
        }
        return group.member(requester.member().memberId())
                .map(member ->
                        requester.epoch() <= member.epoch()
                                ? GroupError.NONE
                                : GroupError.STALE_MEMBER_EPOCH)
                .orElse(GroupError.UNKNOWN_MEMBER_ID);
    }

    private List<PartitionOffset> select(GroupImage group, Optional<Set<NamedPartition>> wanted) {
        if (wanted.isEmpty()) {
            return partitions.named(group.offsets());
        }
        Map<TopicIdPartition, CommittedOffset> selected = new HashMap<>();
        for (NamedPartition name : wanted.get()) {
            partitions
                    .topicId(name.topic())
                    .filter(id -> name.partition() >= 0)
                    .map(id -> new TopicIdPartition(id, name.partition()))
                    .filter(group.offsets()::containsKey)
                    .ifPresent(found -> selected.put(found, group.offsets().get(found)));
        }
        return partitions.named(selected);
    }

    private static List<PartitionOffset> visible(
            RequestContext context, List<PartitionOffset> offsets) {
        return offsets.stream()
                .filter(one -> context.mayDescribe(Resource.topic(one.partition().topic())))
                .toList();
    }

    /**
     * Deletes offsets of a group without members.
     *
     * @return the partitions that had an offset
     */
    public CompletableFuture<List<NamedPartition>> delete(
            RequestContext context, String groupId, List<NamedPartition> named) {
        TopicChecks topics = TopicChecks.afterGroup(context, Operation.DELETE_OFFSETS, groupId);
        named.forEach(topics::require);
        Set<TopicIdPartition> resolved =
                named.stream().map(partitions::resolve).collect(Collectors.toSet());
        Function<CoordinatorLoop, CompletableFuture<List<NamedPartition>>> here =
                loop ->
                        loop.submit(loop.decisions().deleteOffsets(groupId, resolved))
                                .thenApply(partitions::named);
        return context.audited(
                topics.change(named::toString, false),
                () ->
                        coordinators.call(
                                context,
                                groupId,
                                here,
                                (remote, target) -> remote.deleteOffsets(target, groupId, named)));
    }

    /**
     * Deletes offsets of topics that no member subscribes to. The partitions of other topics are
     * rejected with GROUP_NOT_EMPTY.
     */
    public CompletableFuture<Outcome> deleteEach(
            RequestContext context, String groupId, List<NamedPartition> named) {
        TopicChecks topics = TopicChecks.afterGroup(context, Operation.DELETE_OFFSETS, groupId);
        CoordinatorLoop coordinator = coordinators.requireLocal(groupId);
        Map<NamedPartition, TopicIdPartition> resolved = new HashMap<>();
        Map<NamedPartition, RejectedException> rejected = new HashMap<>();
        for (NamedPartition partition : named) {
            try {
                topics.require(partition);
                resolved.put(partition, partitions.resolve(partition));
            } catch (RejectedException error) {
                rejected.put(partition, error);
            }
        }
        return context.audited(
                topics.change(named::toString, false),
                () ->
                        coordinator
                                .submit(OffsetRemovals.unsubscribed(groupId, resolved))
                                .thenApply(kept -> withSubscribed(rejected, kept)),
                Outcome::auditResults);
    }

    private static Outcome withSubscribed(
            Map<NamedPartition, RejectedException> rejected, Set<NamedPartition> subscribed) {
        Map<NamedPartition, RejectedException> all = new HashMap<>(rejected);
        RejectedException inUse =
                new RejectedException(
                        ErrorCode.GROUP_NOT_EMPTY, "A member subscribes to the topic.");
        subscribed.forEach(partition -> all.put(partition, inUse));
        return new Outcome(GroupError.NONE, all, List.of());
    }
}
