package io.kq.broker.request.group;

import io.kq.broker.request.RequestContext;
import io.kq.metadata.coordinator.CoordinatorLoop;
import io.kq.metadata.coordinator.RestoredTopic;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.tier.GroupPositions;
import io.kq.protocol.tier.KeptPositions;
import io.kq.runtime.Bugs;
import io.kq.runtime.EventLoop;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Reads all groups' positions in a topic when it is deleted, and writes them back when it is
 * restored, by calling the coordinator of each shard. A position is a committed offset or a share
 * group's progress.
 *
 * @param remote creates the client for a shard that another node coordinates
 */
public record ClusterPositions(
        GroupRequests requests,
        BiFunction<RemoteCoordinator.Target, Integer, TopicPositions> remote,
        EventLoop timers)
        implements TopicPositions {

    /** Never fails. If a shard does not respond, the result is marked as partial. */
    @Override
    public CompletableFuture<KeptPositions> read(RequestContext context, UUID topicId) {
        List<CompletableFuture<KeptPositions>> parts = new ArrayList<>();
        for (int shard = 0; shard < requests.coordinators().shardCount(); shard++) {
            parts.add(
                    call(context, shard, positions -> positions.read(context, topicId))
                            .exceptionally(
                                    Bugs.orElse(
                                            "Failed to read the positions in a topic",
                                            KeptPositions.LOST)));
        }
        return merged(parts);
    }

    static CompletableFuture<KeptPositions> merged(List<CompletableFuture<KeptPositions>> parts) {
        return CompletableFuture.allOf(parts.toArray(CompletableFuture<?>[]::new))
                .thenApply(done ->
                        KeptPositions.merged(parts.stream().map(CompletableFuture::join).toList()));
    }

    @Override
    public CompletableFuture<Void> write(
            RequestContext context, RestoredTopic topic, List<GroupPositions> groups) {
        List<CompletableFuture<Void>> writes = new ArrayList<>();
        groups.stream()
                .collect(
                        Collectors.groupingBy(
                                group -> requests.coordinators().shardOf(group.groupId())))
                .forEach((shard, groupsOfShard) ->
                        writes.add(
                                call(
                                        context,
                                        shard,
                                        positions ->
                                                positions.write(context, topic, groupsOfShard))));
        return CompletableFuture.allOf(writes.toArray(CompletableFuture<?>[]::new));
    }

    /**
     * Returns a shard that this node coordinates, to serve another node's request.
     *
     * @throws RejectedException NOT_COORDINATOR
     */
    public TopicPositions local(int shard) {
        return positionsOf(
                requests.coordinators()
                        .local(shard)
                        .orElseThrow(() ->
                                new RejectedException(
                                        ErrorCode.NOT_COORDINATOR,
                                        "This node does not coordinate shard " + shard + ".")));
    }

    private TopicPositions positionsOf(CoordinatorLoop loop) {
        return new ShardPositions(loop, requests.share().offsets(), timers);
    }

    private <A> CompletableFuture<A> call(
            RequestContext context,
            int shard,
            Function<TopicPositions, CompletableFuture<A>> request) {
        return requests.coordinators()
                .callAnywhere(
                        context,
                        shard,
                        loop -> request.apply(positionsOf(loop)),
                        (other, target) -> request.apply(remote.apply(target, shard)));
    }
}
