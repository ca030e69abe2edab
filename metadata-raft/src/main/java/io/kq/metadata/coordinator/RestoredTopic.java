package io.kq.metadata.coordinator;

import io.kq.metadata.group.ShareGroup;
import io.kq.metadata.group.ShareStart;
import io.kq.metadata.group.TopicIndex;
import io.kq.metadata.shard.CommittedOffset;
import io.kq.metadata.shard.ShardImage;
import io.kq.metadata.shard.ShardRecord;
import io.kq.metadata.shard.ShareGroupRecords;
import io.kq.metadata.sharegroup.ShareOffsetRules;
import io.kq.protocol.RejectedException;
import io.kq.protocol.TopicIdPartition;
import io.kq.protocol.tier.GroupPositions;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;

/**
 * A deleted topic that is about to be restored, and the code that restores its groups' offsets. The
 * offsets are written before the topic is created, because a consumer that found the topic without
 * its offsets would repeat or skip records.
 *
 * @param leaderEpoch the last leader epoch of the restored records
 */
public record RestoredTopic(String name, UUID id, int partitionCount, int leaderEpoch) {

    /** Writes the positions of one shard's groups, also of those with members. Idempotent. */
    public CompletableFuture<Void> write(List<GroupPositions> groups, CoordinatorLoop loop) {
        CompletableFuture<Boolean> written =
                loop.<Boolean>enqueued((coordinator, reply) -> {
                    coordinator.topicSweep().expect(id);
                    reply.complete(true);
                });
        return written.thenCompose(expected ->
                CompletableFuture.allOf(
                        groups.stream()
                                .map(group -> loop.submit(operation(group, loop.decisions())))
                                .toArray(CompletableFuture<?>[]::new)));
    }

    private ShardOperation<Boolean> operation(GroupPositions group, GroupDecisions decisions) {
        return (image, nowMillis) -> {
            boolean isQueue = !group.queues().isEmpty();
            // Since the deletion, the group id may have been reused for the other kind of group
            // (share or consumer).
            if (image.group(group.groupId())
                    .filter(known -> known.ifShare().isPresent() != isQueue)
                    .isPresent()) {
                return new ShardOperation.Decided<>(List.of(), false, true);
            }
            List<ShardRecord> records =
                    isQueue
                            ? starts(group, decisions, image, nowMillis)
                            : offsets(group, decisions, image, nowMillis);
            return new ShardOperation.Decided<>(records, true, true);
        };
    }

    private List<ShardRecord> starts(
            GroupPositions group, GroupDecisions decisions, ShardImage image, long nowMillis) {
        ShareGroup before = image.shareGroupOrEmpty(group.groupId());
        Map<TopicIdPartition, ShareStart> starts = new HashMap<>();
        group.queues()
                .forEach((partition, at) ->
                        starts.put(
                                new TopicIdPartition(id, partition),
                                ShareStart.of(at, leaderEpoch)));
        starts.keySet().removeIf(before.starts()::containsKey);
        if (starts.isEmpty()) {
            return List.of();
        }
        ShareGroup after =
                ShareOffsetRules.restore(
                        before,
                        name,
                        new TopicIndex.Topic(id, partitionCount),
                        starts,
                        ShareDecisions.stateEpoch(image));
        new ShareDecisions(decisions).requireRoom(image, before, after);
        return ShareGroupRecords.between(before, after, nowMillis);
    }

    private List<ShardRecord> offsets(
            GroupPositions group, GroupDecisions decisions, ShardImage image, long nowMillis) {
        Map<TopicIdPartition, CommittedOffset> offsets = new HashMap<>();
        group.offsets()
                .forEach((partition, at) ->
                        offsets.put(
                                new TopicIdPartition(id, partition),
                                new CommittedOffset(
                                        at.offset(), at.leaderEpoch(), at.metadata(), nowMillis)));
        offsets.keySet().removeAll(image.groupOrEmpty(group.groupId()).partitionsWithOffsets());
        if (offsets.isEmpty()) {
            return List.of();
        }
        GroupDecisions.requireRoom(image, group.groupId());
        OffsetMemoryCheck room = decisions.room(image, group.groupId());
        for (Map.Entry<TopicIdPartition, CommittedOffset> one : offsets.entrySet()) {
            Optional<RejectedException> full = room.take(one.getKey(), one.getValue());
            if (full.isPresent()) {
                throw full.get();
            }
        }
        return List.of(new ShardRecord.OffsetsCommitted(group.groupId(), offsets));
    }
}
