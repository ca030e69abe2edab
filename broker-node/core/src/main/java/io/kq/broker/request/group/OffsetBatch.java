package io.kq.broker.request.group;

import io.kq.metadata.coordinator.CommitOutcome;
import io.kq.metadata.coordinator.CoordinatorLoop;
import io.kq.metadata.coordinator.GroupDecisions.Commit;
import io.kq.metadata.group.GroupError;
import io.kq.metadata.shard.CommittedOffset;
import io.kq.protocol.RejectedException;
import io.kq.protocol.TopicIdPartition;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** The partitions of one Kafka-style commit, each with its own outcome. Single use. */
final class OffsetBatch {

    private final NegativeOffsets negatives;
    private final GroupPartitions partitions;

    /**
     * Whether negative offsets are stored as they are. If not, {@link CommittedOffset#EARLIEST} is
     * stored as the log start offset, and any other negative offset deletes the committed one.
     */
    private final boolean storesNegative;

    private final Map<TopicIdPartition, Commit> commits = new HashMap<>();
    private final Map<TopicIdPartition, NamedPartition> names = new HashMap<>();
    private final Map<NamedPartition, RejectedException> rejected = new HashMap<>();

    OffsetBatch(NegativeOffsets negatives, GroupPartitions partitions) {
        this.negatives = negatives;
        this.partitions = partitions;
        this.storesNegative = partitions.storesNegativeOffsets();
    }

    /**
     * Adds an offset, in place of an earlier one for the partition.
     *
     * @throws RejectedException INVALID_ARGUMENT
     */
    void add(TopicIdPartition partition, PartitionOffset offset) {
        commits.put(partition, partitions.commitOfAnyOffset(partition, offset));
        names.put(partition, offset.partition());
    }

    void reject(NamedPartition partition, RejectedException error) {
        rejected.put(partition, error);
    }

    CompletableFuture<GroupOffsets.Outcome> commit(
            CoordinatorLoop coordinator, GroupOffsets.Requester requester, long retentionMillis) {
        if (names.isEmpty()) {
            return CompletableFuture.completedFuture(
                    new GroupOffsets.Outcome(GroupError.NONE, rejected, List.of()));
        }
        return resolveNegativeOffsets()
                .thenCompose(
                        cleared -> commitAndClear(coordinator, requester, retentionMillis, cleared))
                .thenApply(this::outcome);
    }

    private CompletableFuture<CommitOutcome> commitAndClear(
            CoordinatorLoop coordinator,
            GroupOffsets.Requester requester,
            long retentionMillis,
            Set<TopicIdPartition> cleared) {
        String groupId = requester.groupId();
        return coordinator
                .classic()
                .commit(groupId, requester.member(), requester.epoch(), commits, retentionMillis)
                .thenCompose(result ->
                        result.error() == GroupError.NONE && !cleared.isEmpty()
                                ? coordinator
                                        .submit(OffsetRemovals.unconditional(groupId, cleared))
                                        .thenApply(done -> result)
                                : CompletableFuture.completedFuture(result));
    }

    /** Passes the offsets to a transaction, unless all are rejected. */
    CompletableFuture<GroupOffsets.Outcome> commit(GroupOffsets.InTransaction transaction) {
        return resolveNegativeOffsets()
                .thenCompose(cleared -> {
                    cleared.forEach(partition ->
                            reject(
                                    nameOf(partition),
                                    GroupLimits.invalid(
                                            "offset",
                                            "A transaction cannot commit a negative"
                                                    + " offset other than -2 until 'kq"
                                                    + " cluster upgrade' has run.")));
                    return commits.isEmpty()
                            ? CompletableFuture.completedFuture(
                                    new CommitOutcome(GroupError.NONE, Map.of()))
                            : transaction.commit(commits);
                })
                .thenApply(this::outcome);
    }

    /**
     * Replaces or removes the negative offsets, if they may not be stored. Completes with the
     * partitions whose committed offset must be deleted.
     */
    private CompletableFuture<Set<TopicIdPartition>> resolveNegativeOffsets() {
        if (storesNegative) {
            return CompletableFuture.completedFuture(Set.of());
        }
        Map<TopicIdPartition, Commit> earliest = new HashMap<>();
        Set<TopicIdPartition> cleared = new HashSet<>();
        commits.forEach((partition, commit) -> {
            if (commit.offset() == CommittedOffset.EARLIEST) {
                earliest.put(partition, commit);
            } else if (commit.offset() < 0) {
                cleared.add(partition);
            }
        });
        commits.values().removeIf(commit -> commit.offset() < 0);
        return negatives
                .logStarts(earliest.keySet())
                .thenApply(starts -> {
                    earliest.forEach((partition, commit) ->
                            addAtStart(partition, commit, starts.get(partition)));
                    return cleared;
                });
    }

    private void addAtStart(TopicIdPartition partition, Commit commit, @Nullable Long start) {
        if (start == null) {
            reject(nameOf(partition), NegativeOffsets.unknownStart(nameOf(partition)));
        } else {
            commits.put(partition, new Commit(start, PartitionOffset.UNKNOWN, commit.metadata()));
        }
    }

    private NamedPartition nameOf(TopicIdPartition partition) {
        return Objects.requireNonNull(names.get(partition));
    }

    private GroupOffsets.Outcome outcome(CommitOutcome result) {
        names.forEach((partition, name) -> {
            RejectedException error = result.rejected().get(partition);
            if (error != null) {
                rejected.put(name, error);
            }
        });
        return new GroupOffsets.Outcome(result.error(), rejected, List.of());
    }
}
