package io.kq.mirror.sync;

import io.kq.metadata.image.PartitionImage;
import io.kq.metadata.image.TopicImage;
import io.kq.protocol.TopicPartition;
import io.kq.protocol.mirror.MirrorPartition;
import io.kq.protocol.mirror.MirrorTask;
import io.kq.runtime.Bugs;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;

/**
 * The nodes that lead mirror partitions. Any thread; futures fail within seconds if a node does not
 * respond.
 */
public interface Leaders {

    /**
     * The partitions of the topics that the node leads, once its metadata have reached the index.
     */
    CompletableFuture<List<MirrorPartition>> describe(
            int nodeId, List<String> topics, long metadataIndex);

    /** Starts or polls the comparison of each partition up to its source's end. */
    CompletableFuture<MirrorTask> compare(
            int nodeId, UUID taskId, String mirror, List<MirrorPartition> partitions);

    /**
     * All partitions of the topics, in order. It does not fail: one without a report is
     * UNAVAILABLE.
     */
    default CompletableFuture<List<MirrorPartition>> describeAll(
            List<TopicImage> topics, long metadataIndex) {
        Map<Integer, Set<String>> byLeader = new HashMap<>();
        for (TopicImage topic : topics) {
            topic.partitions().stream()
                    .filter(PartitionImage::hasLeader)
                    .forEach(partition ->
                            byLeader.computeIfAbsent(partition.leader(), id -> new TreeSet<>())
                                    .add(topic.name()));
        }
        Map<TopicPartition, MirrorPartition> reports = new ConcurrentHashMap<>();
        Consumer<MirrorPartition> collect = report -> reports.put(report.partition(), report);
        CompletableFuture<?>[] calls =
                byLeader.entrySet().stream()
                        .map(led ->
                                describe(led.getKey(), List.copyOf(led.getValue()), metadataIndex))
                        .map(call -> call.thenAccept(some -> some.forEach(collect)))
                        .map(call -> call.exceptionally(Bugs.orSkip("Failed to ask a leader")))
                        .toArray(CompletableFuture<?>[]::new);
        return CompletableFuture.allOf(calls)
                .thenApply(all ->
                        Target.partitionsOf(topics).stream()
                                .map(partition ->
                                        reports.getOrDefault(
                                                partition,
                                                MirrorPartition.unavailable(
                                                        partition,
                                                        "No leader has reported."
                                                                + " See 'kq cluster"
                                                                + " health'.")))
                                .toList());
    }
}
