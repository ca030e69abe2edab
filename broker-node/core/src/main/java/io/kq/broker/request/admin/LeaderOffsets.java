package io.kq.broker.request.admin;

import io.kq.broker.request.group.NamedPartition;
import io.kq.metadata.image.MetadataImage;
import io.kq.metadata.image.PartitionImage;
import io.kq.protocol.TopicIdPartition;
import io.kq.runtime.Bugs;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiConsumer;

/**
 * Looks up one offset of each partition at its leader. {@link Leaders} determines whether that is
 * the start or the end offset. Any thread may call it, and it never blocks.
 */
public record LeaderOffsets(Leaders leaders) {

    private static final int PARTITIONS_PER_REQUEST = 1_000;

    /** Sends one request to one leader. */
    @FunctionalInterface
    public interface Leaders {
        /** Returns the offsets, without the partitions that the broker does not lead. */
        CompletableFuture<Map<NamedPartition, Long>> find(
                int leaderId, List<NamedPartition> partitions);
    }

    /** Returns the offsets, without the partitions whose leader does not respond. */
    public CompletableFuture<Map<TopicIdPartition, Long>> of(
            List<TopicIdPartition> partitions, MetadataImage image) {
        Map<NamedPartition, TopicIdPartition> ids = new HashMap<>();
        Map<Integer, List<NamedPartition>> byLeader = new HashMap<>();
        for (TopicIdPartition id : partitions) {
            int leader =
                    image.partition(id)
                            .map(PartitionImage::leader)
                            .orElse(PartitionImage.NO_LEADER);
            if (leader != PartitionImage.NO_LEADER) {
                NamedPartition name =
                        new NamedPartition(
                                image.topic(id.topicId()).orElseThrow().name(), id.partition());
                ids.put(name, id);
                byLeader.computeIfAbsent(leader, any -> new ArrayList<>()).add(name);
            }
        }
        Map<TopicIdPartition, Long> offsets = new ConcurrentHashMap<>();
        BiConsumer<NamedPartition, Long> collect =
                (name, end) -> offsets.put(Objects.requireNonNull(ids.get(name)), end);
        List<CompletableFuture<Void>> replies = new ArrayList<>();
        for (Map.Entry<Integer, List<NamedPartition>> led : byLeader.entrySet()) {
            List<NamedPartition> names = led.getValue();
            for (int from = 0; from < names.size(); from += PARTITIONS_PER_REQUEST) {
                int to = Math.min(names.size(), from + PARTITIONS_PER_REQUEST);
                replies.add(
                        leaders.find(led.getKey(), names.subList(from, to))
                                .exceptionally(LeaderOffsets::emptyOnFailure)
                                .thenAccept(found -> found.forEach(collect)));
            }
        }
        return CompletableFuture.allOf(replies.toArray(CompletableFuture<?>[]::new))
                .thenApply(done -> offsets);
    }

    private static Map<NamedPartition, Long> emptyOnFailure(Throwable failure) {
        Bugs.reportIfBug("Failed to read offsets for a backup", failure);
        return Map.of();
    }
}
