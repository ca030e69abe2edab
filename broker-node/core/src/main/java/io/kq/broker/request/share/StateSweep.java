package io.kq.broker.request.share;

import static java.util.concurrent.CompletableFuture.completedFuture;

import io.kq.broker.share.codec.SnapshotCodec;
import io.kq.broker.share.codec.StoredState;
import io.kq.broker.share.state.ShareKey;
import io.kq.broker.share.state.StateCommand;
import io.kq.broker.share.state.StatePartition;
import io.kq.metadata.group.ShareStart;
import io.kq.metadata.image.TopicImage;
import io.kq.protocol.ShareStateTopic;
import io.kq.protocol.TopicIdPartition;
import io.kq.runtime.Bugs;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/**
 * One pass over the stored share partition states in the state topic partitions that this node
 * leads. It deletes the states of deleted topics, groups and offsets. It also describes the share
 * partitions whose records wait for their dead letters, which makes their leaders resume the dead
 * letters that a leader change interrupted.
 */
record StateSweep(ShareHost host, LocalShares local) {

    /** Runs the pass. A step that fails is skipped, and the next pass repeats it. */
    CompletableFuture<Void> run() {
        int partitionCount =
                host.metadata()
                        .image()
                        .topic(ShareStateTopic.NAME)
                        .filter(TopicImage::internal)
                        .map(topic -> topic.partitions().size())
                        .orElse(0);
        Map<String, Map<TopicIdPartition, StoredState>> byGroup = new HashMap<>();
        CompletableFuture<Void> collected = completedFuture(null);
        for (int i = 0; i < partitionCount; i++) {
            int partition = i;
            collected = then(collected, () -> collect(partition, byGroup));
        }
        return collected.thenCompose(all -> {
            CompletableFuture<Void> swept = completedFuture(null);
            for (Map.Entry<String, Map<TopicIdPartition, StoredState>> group : byGroup.entrySet()) {
                swept = then(swept, () -> sweep(group.getKey(), group.getValue()));
            }
            return swept;
        });
    }

    /**
     * Chains a step after the previous one, so that the pass does not load the coordinators in a
     * burst.
     */
    private CompletableFuture<Void> then(
            CompletableFuture<Void> before, Supplier<CompletableFuture<Void>> step) {
        return before.thenComposeAsync(done -> step.get(), host.timers()::submit)
                .exceptionally(Bugs.orSkip("Failed to sweep the share state"));
    }

    private CompletableFuture<Void> collect(
            int partition, Map<String, Map<TopicIdPartition, StoredState>> byGroup) {
        return local.states()
                .of(host.leader(ShareStateTopic.NAME, partition, null))
                .thenCompose(StatePartition::states)
                .thenAccept(states ->
                        states.forEach((key, state) ->
                                byGroup.computeIfAbsent(key.groupId(), group -> new HashMap<>())
                                        .put(key.partition(), state)));
    }

    private CompletableFuture<Void> sweep(
            String groupId, Map<TopicIdPartition, StoredState> states) {
        return host.starts()
                .find(groupId, states.keySet())
                .thenCompose(starts -> sweep(groupId, states, starts));
    }

    private CompletableFuture<Void> sweep(
            String groupId,
            Map<TopicIdPartition, StoredState> states,
            Map<TopicIdPartition, ShareStart> starts) {
        List<CompletableFuture<?>> work = new ArrayList<>();
        Map<TopicIdPartition, ShareStart> archiving = new HashMap<>();
        states.forEach((id, state) -> {
            ShareStart start = starts.get(id);
            if (start == null
                    || start.stateEpoch() > state.owner().stateEpoch()
                    || host.metadata().image().topic(id.topicId()).isEmpty()) {
                work.add(
                        local.router()
                                .apply(
                                        StateCommand.delete(
                                                new ShareKey(groupId, id), state.owner())));
            } else if (isArchiving(state)) {
                archiving.put(id, start);
            }
        });
        work.add(local.router().describe(groupId, archiving));
        return CompletableFuture.allOf(work.toArray(CompletableFuture[]::new));
    }

    private static boolean isArchiving(StoredState state) {
        return state.isStarted()
                && SnapshotCodec.snapshot(state.snapshot()).ranges().stream()
                        .anyMatch(range -> range.state().isArchiving());
    }
}
