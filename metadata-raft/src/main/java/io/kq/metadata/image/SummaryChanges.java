package io.kq.metadata.image;

import io.kq.metadata.image.PartitionSummary.Load;
import io.kq.runtime.heap.HeapCost;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeSet;
import org.pcollections.PSortedMap;

/**
 * Updates a {@link PartitionSummary} in time proportional to the changed partitions. It collects
 * the changes of one batch, so that each entry of the persistent maps is replaced only once.
 */
final class SummaryChanges {

    private final PartitionSummary before;
    private int partitionCount;
    private long configBytes;
    private final Map<Integer, LoadChange> loadChanges = new HashMap<>();

    /**
     * For each topic in which they change, the new set of displaced partitions: those that their
     * preferred leader does not lead.
     */
    private final Map<String, SortedSet<Integer>> displaced = new HashMap<>();

    private static final class LoadChange {
        private int replicas;
        private int preferredLeaders;
    }

    SummaryChanges(PartitionSummary before) {
        this.before = before;
        this.partitionCount = before.partitionCount();
        this.configBytes = before.configBytes();
    }

    /** Adds a topic's new partitions, numbered from {@code firstIndex}. */
    void add(String topic, int firstIndex, List<PartitionImage> partitions) {
        partitionCount += partitions.size();
        for (int i = 0; i < partitions.size(); i++) {
            PartitionImage partition = partitions.get(i);
            count(partition.replicas(), 1);
            if (isDisplaced(partition)) {
                displacedOf(topic).add(firstIndex + i);
            }
        }
    }

    void replace(String topic, int index, PartitionImage old, PartitionImage now) {
        if (!old.replicas().equals(now.replicas())) {
            count(old.replicas(), -1);
            count(now.replicas(), 1);
        }
        if (isDisplaced(now) && !isDisplaced(old)) {
            displacedOf(topic).add(index);
        } else if (isDisplaced(old) && !isDisplaced(now)) {
            displacedOf(topic).remove(index);
        }
    }

    /** Removes a deleted topic, given all of its partitions. */
    void removeTopic(String topic, List<PartitionImage> partitions) {
        partitionCount -= partitions.size();
        partitions.forEach(partition -> count(partition.replicas(), -1));
        displaced.put(topic, new TreeSet<>());
    }

    void replaceConfigs(Map<String, String> old, Map<String, String> now) {
        configBytes += heapBytes(now) - heapBytes(old);
    }

    private static long heapBytes(Map<String, String> configs) {
        long bytes = 0;
        for (String value : configs.values()) {
            bytes += HeapCost.TOPIC_CONFIG + 2L * value.length();
        }
        return bytes;
    }

    PartitionSummary result() {
        return new PartitionSummary(partitionCount, configBytes, nextLoads(), nextDisplaced());
    }

    /** Tolerates a partition without replicas, because applying a record must never throw. */
    private static boolean isDisplaced(PartitionImage partition) {
        return partition.replicas().isEmpty() || partition.leader() != partition.preferredLeader();
    }

    private SortedSet<Integer> displacedOf(String topic) {
        return displaced.computeIfAbsent(
                topic, name -> new TreeSet<>(before.displaced().getOrDefault(name, List.of())));
    }

    private void count(List<Integer> replicas, int by) {
        for (int rank = 0; rank < replicas.size(); rank++) {
            LoadChange change =
                    loadChanges.computeIfAbsent(replicas.get(rank), id -> new LoadChange());
            change.replicas += by;
            change.preferredLeaders += rank == 0 ? by : 0;
        }
    }

    private PSortedMap<Integer, Load> nextLoads() {
        PSortedMap<Integer, Load> next = before.loads();
        for (Map.Entry<Integer, LoadChange> entry : loadChanges.entrySet()) {
            Load old = before.load(entry.getKey());
            LoadChange change = entry.getValue();
            Load now =
                    new Load(
                            old.replicas() + change.replicas,
                            old.preferredLeaders() + change.preferredLeaders);
            next =
                    now.equals(Load.NONE)
                            ? next.minus(entry.getKey())
                            : next.plus(entry.getKey(), now);
        }
        return next;
    }

    private PSortedMap<String, List<Integer>> nextDisplaced() {
        PSortedMap<String, List<Integer>> next = before.displaced();
        for (Map.Entry<String, SortedSet<Integer>> entry : displaced.entrySet()) {
            next =
                    entry.getValue().isEmpty()
                            ? next.minus(entry.getKey())
                            : next.plus(entry.getKey(), List.copyOf(entry.getValue()));
        }
        return next;
    }
}
