package io.kq.metadata.image;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.pcollections.PSortedMap;
import org.pcollections.TreePMap;

/**
 * Facts about all partitions that would otherwise take a scan (ADR 81). A function of the image's
 * topics: never stored or sent, and updated at the cost of the topics that change.
 *
 * @param loads by broker id; absent: the broker has no replica
 * @param displaced by topic name, the partitions that their preferred leader does not lead, in
 *     order. This includes those without a leader. Absent: the topic has none.
 */
public record PartitionSummary(
        int partitionCount,
        PSortedMap<Integer, Load> loads,
        PSortedMap<String, List<Integer>> displaced) {

    public static final PartitionSummary EMPTY =
            new PartitionSummary(0, TreePMap.empty(), TreePMap.empty());

    /** What is assigned to one broker, whether or not it is up. */
    public record Load(int replicas, int preferredLeaders) {
        static final Load NONE = new Load(0, 0);
    }

    /** Scans all of {@code topics}, which are keyed by name. */
    public static PartitionSummary of(Map<String, TopicImage> topics) {
        return EMPTY.updated(topics.keySet(), Map.of(), topics);
    }

    public Load load(int brokerId) {
        return loads.getOrDefault(brokerId, Load.NONE);
    }

    /**
     * The summary of {@code after}, if this is the summary of {@code before}.
     *
     * @param names includes every topic that differs between them
     */
    PartitionSummary updated(
            Collection<String> names,
            Map<String, TopicImage> before,
            Map<String, TopicImage> after) {
        int nextCount = partitionCount;
        LoadChanges changes = new LoadChanges();
        PSortedMap<String, List<Integer>> nextDisplaced = displaced;
        for (String name : names) {
            List<PartitionImage> old = partitions(before.get(name));
            List<PartitionImage> now = partitions(after.get(name));
            nextCount += now.size() - old.size();
            changes.add(old, now);
            List<Integer> indexes = displacedAmong(now);
            nextDisplaced =
                    indexes.isEmpty()
                            ? nextDisplaced.minus(name)
                            : nextDisplaced.plus(name, indexes);
        }
        return new PartitionSummary(nextCount, changes.applyTo(loads), nextDisplaced);
    }

    private static List<PartitionImage> partitions(@Nullable TopicImage topic) {
        return topic == null ? List.of() : topic.partitions();
    }

    private static List<Integer> displacedAmong(List<PartitionImage> partitions) {
        List<Integer> indexes = new ArrayList<>();
        for (int i = 0; i < partitions.size(); i++) {
            PartitionImage partition = partitions.get(i);
            // Apply is total, so it also takes a record without replicas.
            if (partition.replicas().isEmpty()
                    || partition.leader() != partition.preferredLeader()) {
                indexes.add(i);
            }
        }
        return List.copyOf(indexes);
    }

    /** Sums the changes of a batch, so that the persistent map is updated once per broker. */
    private static final class LoadChanges {
        private static final int REPLICAS = 0;
        private static final int LEADERS = 1;

        private final Map<Integer, int[]> byBroker = new HashMap<>();

        void add(List<PartitionImage> old, List<PartitionImage> now) {
            for (int i = 0; i < Math.max(old.size(), now.size()); i++) {
                List<Integer> from = i < old.size() ? old.get(i).replicas() : List.of();
                List<Integer> to = i < now.size() ? now.get(i).replicas() : List.of();
                if (!from.equals(to)) {
                    count(from, -1);
                    count(to, 1);
                }
            }
        }

        private void count(List<Integer> replicas, int by) {
            for (int rank = 0; rank < replicas.size(); rank++) {
                int[] change = byBroker.computeIfAbsent(replicas.get(rank), id -> new int[2]);
                change[REPLICAS] += by;
                change[LEADERS] += rank == 0 ? by : 0;
            }
        }

        PSortedMap<Integer, Load> applyTo(PSortedMap<Integer, Load> loads) {
            PSortedMap<Integer, Load> next = loads;
            for (Map.Entry<Integer, int[]> change : byBroker.entrySet()) {
                Load old = loads.getOrDefault(change.getKey(), Load.NONE);
                Load now =
                        new Load(
                                old.replicas() + change.getValue()[REPLICAS],
                                old.preferredLeaders() + change.getValue()[LEADERS]);
                next =
                        now.equals(Load.NONE)
                                ? next.minus(change.getKey())
                                : next.plus(change.getKey(), now);
            }
            return next;
        }
    }
}
