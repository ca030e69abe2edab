package io.kq.metadata.placement;

import io.kq.metadata.image.MetadataImage;
import io.kq.metadata.image.PartitionImage;
import io.kq.metadata.image.TopicImage;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * How many replicas and preferred leaders each broker has. Preferred ones, not present ones: a
 * broker that is down for a minute has not become a free one. One thread.
 */
public final class BrokerLoads {

    private static final int REPLICAS = 0;
    private static final int LEADERS = 1;

    private final Map<Integer, int[]> counts = new HashMap<>();

    /** The loads of all partitions of the image, at the cost of its brokers. */
    public static BrokerLoads of(MetadataImage image) {
        BrokerLoads loads = new BrokerLoads();
        image.summary()
                .loads()
                .forEach((id, load) ->
                        loads.counts.put(id, new int[] {load.replicas(), load.preferredLeaders()}));
        return loads;
    }

    /** Counts the partitions of one topic. */
    public static BrokerLoads of(TopicImage topic) {
        BrokerLoads loads = new BrokerLoads();
        loads.add(topic);
        return loads;
    }

    private void add(TopicImage topic) {
        for (PartitionImage partition : topic.partitions()) {
            add(partition.replicas());
        }
    }

    /** Counts one more partition; its first replica is the preferred leader. */
    public void add(List<Integer> replicas) {
        count(replicas, 1);
    }

    /** Counts one partition less, as it was counted. */
    public void remove(List<Integer> replicas) {
        count(replicas, -1);
    }

    private void count(List<Integer> replicas, int by) {
        for (int i = 0; i < replicas.size(); i++) {
            int[] count = counts.computeIfAbsent(replicas.get(i), id -> new int[2]);
            count[REPLICAS] += by;
            if (i == 0) {
                count[LEADERS] += by;
            }
        }
    }

    /** A new count of these loads together with {@code other}. */
    public BrokerLoads plus(BrokerLoads other) {
        BrokerLoads sum = copy();
        other.counts.forEach((id, more) -> {
            int[] count = sum.counts.computeIfAbsent(id, absent -> new int[2]);
            count[REPLICAS] += more[REPLICAS];
            count[LEADERS] += more[LEADERS];
        });
        return sum;
    }

    /** A count that changes independently of this one. */
    public BrokerLoads copy() {
        BrokerLoads copy = new BrokerLoads();
        counts.forEach((id, count) -> copy.counts.put(id, count.clone()));
        return copy;
    }

    /** How many partitions were counted: each has one preferred leader. */
    public int partitions() {
        return counts.values().stream().mapToInt(count -> count[LEADERS]).sum();
    }

    public int replicas(int brokerId) {
        int[] count = counts.get(brokerId);
        return count == null ? 0 : count[REPLICAS];
    }

    int leaders(int brokerId) {
        int[] count = counts.get(brokerId);
        return count == null ? 0 : count[LEADERS];
    }
}
