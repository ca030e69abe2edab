package io.kq.broker.request.group;

import static java.util.concurrent.CompletableFuture.completedFuture;

import io.kq.broker.request.RequestContext;
import io.kq.metadata.coordinator.CoordinatorLoop;
import io.kq.metadata.coordinator.RestoredTopic;
import io.kq.metadata.coordinator.ShardOperation;
import io.kq.metadata.group.ShareGroup;
import io.kq.metadata.group.ShareStart;
import io.kq.metadata.shard.GroupImage;
import io.kq.metadata.shard.ShardImage;
import io.kq.protocol.SharePosition;
import io.kq.protocol.TopicIdPartition;
import io.kq.protocol.tier.GroupPositions;
import io.kq.protocol.tier.KeptPositions;
import io.kq.runtime.EventLoop;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/**
 * Reads the groups' positions in a topic when it is deleted, and writes them back when it is
 * restored, for one shard that this node coordinates. A position is a committed offset or a share
 * group's progress.
 */
record ShardPositions(CoordinatorLoop loop, ShareGroupOffsets queues, EventLoop timers)
        implements TopicPositions {
    private static final Duration TIMEOUT_MAX = Duration.ofSeconds(10);

    @Override
    public CompletableFuture<KeptPositions> read(RequestContext context, UUID topicId) {
        // Wait only half the time for partition leaders, so that one that hangs leaves time to
        // report the other groups.
        Duration timeout = context.timeLeft(TIMEOUT_MAX).dividedBy(2);
        return loop.submit(ShardOperation.read(Function.<ShardImage>identity()))
                .thenCompose(image -> read(image, topicId, timeout));
    }

    private CompletableFuture<KeptPositions> read(
            ShardImage image, UUID topicId, Duration timeout) {
        List<GroupPositions> consumers = new ArrayList<>();
        List<CompletableFuture<KeptPositions>> parts = new ArrayList<>();
        for (GroupImage group : image.groups().values()) {
            group.ifShare()
                    .ifPresentOrElse(
                            share -> parts.add(sharePositions(share, topicId, timeout)),
                            () -> consumers.add(committedOffsets(group, topicId)));
        }
        parts.add(completedFuture(KeptPositions.of(consumers, false)));
        return ClusterPositions.merged(parts);
    }

    private static GroupPositions committedOffsets(GroupImage group, UUID topicId) {
        Map<Integer, GroupPositions.Offset> offsets = new HashMap<>();
        group.offsets()
                .forEach((id, at) -> {
                    if (id.topicId().equals(topicId)) {
                        offsets.put(
                                id.partition(),
                                new GroupPositions.Offset(
                                        at.offset(), at.leaderEpoch(), at.metadata()));
                    }
                });
        return new GroupPositions(group.group().id(), offsets, Map.of());
    }

    private CompletableFuture<KeptPositions> sharePositions(
            ShareGroup group, UUID topicId, Duration timeout) {
        Map<TopicIdPartition, ShareStart> starts =
                group.starts()
                        .subMap(
                                new TopicIdPartition(topicId, 0),
                                new TopicIdPartition(topicId, Integer.MAX_VALUE));
        if (starts.isEmpty()) {
            return completedFuture(KeptPositions.NONE);
        }
        CompletableFuture<Map<TopicIdPartition, Optional<SharePosition>>> read =
                queues.positions(group.id(), starts);
        timers.schedule(timeout, () -> read.complete(Map.of()));
        return read.thenApply(found -> {
            Map<Integer, SharePosition> positions = new HashMap<>();
            found.forEach((id, at) -> at.ifPresent(known -> positions.put(id.partition(), known)));
            boolean partial = positions.size() < starts.size();
            // If a leader does not respond, start at 0: repeating records is safer than
            // skipping them.
            starts.keySet()
                    .forEach(id -> positions.putIfAbsent(id.partition(), SharePosition.at(0)));
            return KeptPositions.of(
                    List.of(new GroupPositions(group.id(), Map.of(), positions)), partial);
        });
    }

    @Override
    public CompletableFuture<Void> write(
            RequestContext context, RestoredTopic topic, List<GroupPositions> groups) {
        return topic.write(groups, loop);
    }
}
