package io.kq.broker.request.group;

import io.kq.metadata.coordinator.CommitOutcome;
import io.kq.metadata.coordinator.CoordinatorLoop;
import io.kq.metadata.coordinator.GroupDecisions.Commit;
import io.kq.metadata.group.GroupError;
import io.kq.protocol.RejectedException;
import io.kq.protocol.TopicIdPartition;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/** The partitions of one Kafka-style commit, each with its own outcome. Single use. */
final class OffsetBatch {

    private final Map<TopicIdPartition, Commit> commits = new HashMap<>();
    private final Map<TopicIdPartition, NamedPartition> names = new HashMap<>();
    private final Map<NamedPartition, RejectedException> rejected = new HashMap<>();

    /** Kafka stores a negative offset, which its clients read as none. */
    private final Set<TopicIdPartition> cleared = new HashSet<>();

    /**
     * Adds an offset, in place of an earlier one for the partition.
     *
     * @throws RejectedException INVALID_ARGUMENT
     */
    void add(TopicIdPartition partition, PartitionOffset offset) {
        if (offset.offset() < 0) {
            commits.remove(partition);
            cleared.add(partition);
        } else {
            commits.put(partition, GroupPartitions.commit(offset));
            cleared.remove(partition);
        }
        names.put(partition, offset.partition());
    }

    void reject(NamedPartition partition, RejectedException error) {
        rejected.put(partition, error);
    }

    CompletableFuture<GroupOffsets.Outcome> commit(
            CoordinatorLoop coordinator, GroupOffsets.Requester requester) {
        if (names.isEmpty()) {
            return CompletableFuture.completedFuture(
                    new GroupOffsets.Outcome(GroupError.NONE, rejected, List.of()));
        }
        String groupId = requester.groupId();
        return coordinator
                .classic()
                .commit(groupId, requester.member(), requester.epoch(), commits)
                .thenCompose(
                        result ->
                                result.error() == GroupError.NONE && !cleared.isEmpty()
                                        ? coordinator
                                                .submit(
                                                        OffsetRemovals.unconditional(
                                                                groupId, cleared))
                                                .thenApply(done -> result)
                                        : CompletableFuture.completedFuture(result))
                .thenApply(this::outcome);
    }

    /** Passes the offsets to a transaction, unless all are rejected. */
    CompletableFuture<GroupOffsets.Outcome> commit(GroupOffsets.InTransaction transaction) {
        return commits.isEmpty()
                ? CompletableFuture.completedFuture(
                        new GroupOffsets.Outcome(GroupError.NONE, rejected, List.of()))
                : transaction.commit(commits).thenApply(this::outcome);
    }

    private GroupOffsets.Outcome outcome(CommitOutcome result) {
        names.forEach(
                (partition, name) -> {
                    RejectedException error = result.rejected().get(partition);
                    if (error != null) {
                        rejected.put(name, error);
                    }
                });
        return new GroupOffsets.Outcome(result.error(), rejected, List.of());
    }
}
