package io.kq.broker.request.transaction;

import static java.util.concurrent.CompletableFuture.completedFuture;
import static java.util.concurrent.CompletableFuture.failedFuture;

import io.kq.metadata.image.MetadataImage;
import io.kq.metadata.image.PartitionImage;
import io.kq.metadata.image.TopicImage;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.TopicIdPartition;
import io.kq.protocol.record.TransactionMarker;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;

/** Searches every partition of the cluster for the last commits of some producers. */
public record CommitSearch(Nodes nodes) {

    private static final int PARTITIONS_PER_CALL = 1000;

    /** Calls {@link io.kq.broker.request.log.LastCommits#find} on a node. Never blocks. */
    @FunctionalInterface
    public interface Nodes {
        CompletableFuture<Set<TransactionMarker>> findCommits(
                int nodeId, List<TopicIdPartition> partitions, Set<Long> producerIds);
    }

    /** Fails unless every partition's leader responds: any of them may have the only marker. */
    CompletableFuture<Set<TransactionMarker>> run(MetadataImage image, Set<Long> producerIds) {
        Map<Integer, List<TopicIdPartition>> byLeader = new TreeMap<>();
        for (TopicImage topic : image.topics().values()) {
            for (int index = 0; index < topic.partitions().size(); index++) {
                int leader = topic.partitions().get(index).leader();
                if (leader == PartitionImage.NO_LEADER) {
                    return failedFuture(
                            new RejectedException(
                                    ErrorCode.NO_LEADER,
                                    topic.name() + "-" + index + " has no leader"));
                }
                byLeader.computeIfAbsent(leader, first -> new ArrayList<>())
                        .add(new TopicIdPartition(topic.id(), index));
            }
        }
        CompletableFuture<Set<TransactionMarker>> all = completedFuture(Set.of());
        for (Map.Entry<Integer, List<TopicIdPartition>> leader : byLeader.entrySet()) {
            List<TopicIdPartition> led = leader.getValue();
            for (int from = 0; from < led.size(); from += PARTITIONS_PER_CALL) {
                List<TopicIdPartition> some =
                        led.subList(from, Math.min(led.size(), from + PARTITIONS_PER_CALL));
                all =
                        all.thenCompose(before ->
                                nodes.findCommits(leader.getKey(), some, producerIds)
                                        .thenApply(found -> union(before, found)));
            }
        }
        return all;
    }

    private static Set<TransactionMarker> union(
            Set<TransactionMarker> a, Set<TransactionMarker> b) {
        Set<TransactionMarker> both = new HashSet<>(a);
        both.addAll(b);
        return both;
    }
}
