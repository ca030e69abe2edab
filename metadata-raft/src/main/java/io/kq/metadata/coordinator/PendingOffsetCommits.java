package io.kq.metadata.coordinator;

import static java.util.concurrent.CompletableFuture.completedFuture;

import io.kq.metadata.coordinator.ShardOperation.Decided;
import io.kq.metadata.group.CommitRule;
import io.kq.metadata.group.CommitRule.Verdict;
import io.kq.metadata.group.Group;
import io.kq.metadata.group.GroupError;
import io.kq.metadata.shard.CommittedOffset;
import io.kq.metadata.shard.GroupImage;
import io.kq.metadata.shard.ShardImage;
import io.kq.metadata.shard.ShardRecord;
import io.kq.metadata.transaction.Marker;
import io.kq.metadata.transaction.TransactionErrors;
import io.kq.metadata.transaction.TransactionKey;
import io.kq.protocol.TopicIdPartition;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Supplier;

/**
 * Handles transactional offset commits and their transaction markers for the groups of one shard.
 * An offset is pending from its commit request until the marker arrives. Loop thread only.
 *
 * <p>No offset can stay pending forever. A commit is registered here before the transaction
 * coordinator is asked, and that coordinator confirms through its log that the transaction is open.
 * The marker therefore arrives after the registration. If it arrives before the offsets are
 * written, the commit is rejected. If it arrives later, it commits or aborts them.
 */
final class PendingOffsetCommits {

    private record Sender(String groupId, long producerId) {}

    /** A commit request that has arrived, but whose offsets are not written yet. */
    private static final class Registration {

        /** The highest transaction number among the markers that arrived meanwhile. */
        private int ended;
    }

    private final CoordinatorPorts ports;
    private final OperationQueue queue;
    private final Map<Sender, List<Registration>> registered = new HashMap<>();

    PendingOffsetCommits(CoordinatorPorts ports, OperationQueue queue) {
        this.ports = ports;
        this.queue = queue;
    }

    /**
     * Stores the offsets as pending, once the supplier has confirmed that the group is part of the
     * producer's open transaction.
     */
    CompletableFuture<CommitOutcome> commit(
            TransactionalOffsets offsets, Supplier<CompletableFuture<TransactionKey>> enlist) {
        Sender sender = new Sender(offsets.groupId(), offsets.producerId());
        Registration registration = new Registration();
        registered.computeIfAbsent(sender, none -> new ArrayList<>()).add(registration);
        Executor loop = ports.loop()::submit;
        return completedFuture(enlist)
                .thenCompose(Supplier::get)
                .thenComposeAsync(
                        key ->
                                queue.run((image, now) ->
                                        decide(offsets, key, registration, image, now)),
                        loop)
                .whenCompleteAsync((outcome, failure) -> unregister(sender, registration), loop);
    }

    private void unregister(Sender sender, Registration registration) {
        registered.computeIfPresent(
                sender,
                (same, all) -> {
                    all.remove(registration);
                    return all.isEmpty() ? null : all;
                });
    }

    private Decided<CommitOutcome> decide(
            TransactionalOffsets offsets,
            TransactionKey transaction,
            Registration registration,
            ShardImage image,
            long nowMillis) {
        if (registration.ended >= transaction.number()) {
            throw TransactionErrors.notIncluded(offsets.transactionalId());
        }
        GroupDecisions decisions = ports.decisions();
        String groupId = offsets.groupId();
        KafkaCommit plain =
                new KafkaCommit(
                        decisions,
                        groupId,
                        offsets.member(),
                        offsets.generation(),
                        offsets.commits());
        Optional<Group> group = image.group(groupId).map(GroupImage::group);
        GroupError error = check(offsets, plain, image);
        if (error != GroupError.NONE) {
            return new Decided<>(List.of(), new CommitOutcome(error, Map.of()), true);
        }
        Map<TopicIdPartition, CommittedOffset> pending = new HashMap<>();
        offsets.commits()
                .forEach((partition, commit) -> pending.put(partition, commit.at(nowMillis)));
        if (offsets.strict()) {
            image.groupOrEmpty(groupId)
                    .pending()
                    .of(transaction)
                    .forEach((partition, earlier) ->
                            pending.computeIfPresent(
                                    partition,
                                    (same, sent) ->
                                            sent.offset() < earlier.offset() ? earlier : sent));
        }
        decisions.room(image, groupId).requirePending(pending);
        List<ShardRecord> records = new ArrayList<>();
        if (group.isEmpty()) {
            records.addAll(plain.creation(image, nowMillis));
        }
        records.add(new ShardRecord.PendingOffsetsAdded(groupId, transaction, pending));
        return new Decided<>(records, new CommitOutcome(GroupError.NONE, Map.of()));
    }

    private static GroupError check(
            TransactionalOffsets offsets, KafkaCommit plain, ShardImage image) {
        if (offsets.strict()) {
            return checkOwner(
                    offsets, offsets.commits().keySet(), image.groupOrEmpty(offsets.groupId()));
        }
        if (!offsets.namesMember()) {
            return GroupError.NONE;
        }
        GroupImage known = image.groupOrEmpty(offsets.groupId());
        GroupError error = plain.check(image.group(offsets.groupId()).map(GroupImage::group));
        // Kafka accepts any partition from a member with the current epoch. That is not enough,
        // because a client in that epoch can still have polled records of a partition that it has
        // lost.
        if (error == GroupError.NONE && !known.consumerGroup().isEmpty()) {
            // A topic that the group does not subscribe to has no owner to protect.
            Set<UUID> consumed = known.consumerGroup().partitionCounts().keySet();
            List<TopicIdPartition> contested =
                    offsets.commits().keySet().stream()
                            .filter(partition -> consumed.contains(partition.topicId()))
                            .toList();
            error = checkOwner(offsets, contested, known);
        }
        if (error != GroupError.NONE
                && offsets.exactErrors()
                && image.group(offsets.groupId()).isEmpty()) {
            return GroupError.GROUP_ID_NOT_FOUND;
        }
        return forProducer(error, offsets.exactErrors());
    }

    private static GroupError checkOwner(
            TransactionalOffsets offsets,
            Collection<TopicIdPartition> partitions,
            GroupImage group) {
        if (!offsets.namesMember()) {
            return group.group().isEmpty() ? GroupError.NONE : GroupError.UNKNOWN_MEMBER_ID;
        }
        String memberId = offsets.member().memberId();
        for (TopicIdPartition partition : partitions) {
            Verdict verdict =
                    CommitRule.judge(
                            group.consumerGroup(), memberId, offsets.generation(), partition);
            if (verdict != Verdict.TAKEN) {
                return verdict == Verdict.UNKNOWN_MEMBER
                        ? GroupError.UNKNOWN_MEMBER_ID
                        : GroupError.STALE_MEMBER_EPOCH;
            }
        }
        return GroupError.NONE;
    }

    /**
     * Maps a group error to one that a producer can handle. A producer takes no part in a
     * rebalance, and treats unexpected errors as fatal.
     */
    private static GroupError forProducer(GroupError error, boolean exactErrors) {
        if (error == GroupError.REBALANCE_IN_PROGRESS) {
            return GroupError.NONE;
        }
        return error == GroupError.STALE_MEMBER_EPOCH && !exactErrors
                ? GroupError.ILLEGAL_GENERATION
                : error;
    }

    /**
     * Applies a transaction marker, and completes with whether the transaction had pending offsets.
     * Even if it had none, the response waits for a log entry that confirms the leadership, because
     * a deposed coordinator might not have the offsets.
     */
    CompletableFuture<Boolean> resolve(String groupId, Marker marker) {
        TransactionKey transaction = marker.transaction();
        for (Registration one :
                registered.getOrDefault(new Sender(groupId, transaction.producerId()), List.of())) {
            one.ended = Math.max(one.ended, transaction.number());
        }
        return queue.run((image, nowMillis) -> {
            boolean pending = !image.groupOrEmpty(groupId).pending().of(transaction).isEmpty();
            ShardRecord resolved =
                    new ShardRecord.PendingOffsetsResolved(groupId, transaction, marker.commit());
            return new Decided<>(pending ? List.of(resolved) : List.of(), pending, true);
        });
    }
}
