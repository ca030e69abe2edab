package io.kq.system.operations;

import io.kq.client.KqAdmin;
import io.kq.client.admin.TopicDescription;
import io.kq.client.admin.TopicDescription.PartitionDescription;
import io.kq.protocol.TopicPartition;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.IntStream;

/**
 * Counts the data that one phase moves, by watching the assignments rather than by asking the
 * balancer. Partitions count with their size at the start of the phase.
 */
public final class CopyLog {

    private final KqAdmin admin;
    private final List<String> topics;
    private final Map<TopicPartition, Long> sizes = new HashMap<>();
    private Map<TopicPartition, List<Integer>> replicas;
    private long copiedBytes;

    public CopyLog(KqAdmin admin, List<String> topics, int brokers) {
        this.admin = admin;
        this.topics = topics;
        for (int id = 0; id < brokers; id++) {
            admin.listReplicas(id, topics)
                    .join()
                    .forEach(replica ->
                            sizes.merge(replica.partition(), replica.sizeBytes(), Math::max));
        }
        this.replicas = describe();
    }

    /** Counts each replica that has appeared since the last look, also if it goes again. */
    public void look() {
        Map<TopicPartition, List<Integer>> now = describe();
        now.forEach((partition, brokers) -> {
            List<Integer> before = replicas.getOrDefault(partition, List.of());
            copiedBytes +=
                    size(partition) * brokers.stream().filter(id -> !before.contains(id)).count();
        });
        replicas = now;
    }

    public long copiedBytes() {
        return copiedBytes;
    }

    /** What the brokers from {@code first} to {@code last} hold. */
    public long bytesOn(int first, int last) {
        return replicas.entrySet().stream()
                .mapToLong(partition ->
                        size(partition.getKey())
                                * partition.getValue().stream()
                                        .filter(id -> id >= first && id <= last)
                                        .count())
                .sum();
    }

    public List<Integer> replicaCounts(int brokers) {
        return IntStream.range(0, brokers)
                .mapToObj(id ->
                        (int) replicas.values().stream().filter(ids -> ids.contains(id)).count())
                .toList();
    }

    private long size(TopicPartition partition) {
        return Objects.requireNonNull(sizes.get(partition), partition::toString);
    }

    private Map<TopicPartition, List<Integer>> describe() {
        Map<TopicPartition, List<Integer>> found = new HashMap<>();
        for (TopicDescription topic : admin.describeTopics(topics).join().values()) {
            for (PartitionDescription partition : topic.partitions()) {
                found.put(
                        new TopicPartition(topic.name(), partition.index()), partition.replicas());
            }
        }
        return found;
    }
}
