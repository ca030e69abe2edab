package io.kq.metadata.placement;

import io.kq.metadata.image.BrokerImage;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * Where the replicas of a new topic go: different racks first, then the brokers with the fewest
 * replicas of this topic, then of all, then the lowest id; likewise who leads. The work of one busy
 * topic is spread, also where a broker is new and empty. No chance: the same image gives the same
 * places. Pure.
 */
public final class ReplicaPlacementPolicy {

    private ReplicaPlacementPolicy() {}

    /**
     * Places partitions one after the other, counting each in {@code ofTopic} and {@code ofAll}.
     *
     * @param active brokers that may get replicas and lead, at least one
     * @param spare brokers that are down or about to stop: they get replicas if there are too few
     *     active ones, and catch up when they are back
     * @return brokers per partition, the first is the preferred leader
     */
    public static List<List<Integer>> place(
            Collection<BrokerImage> active,
            Collection<BrokerImage> spare,
            BrokerLoads ofTopic,
            BrokerLoads ofAll,
            int partitionCount,
            int replicationFactor) {
        if (active.isEmpty() || active.size() + spare.size() < replicationFactor) {
            throw new IllegalArgumentException(
                    replicationFactor
                            + " replicas on "
                            + active.size()
                            + " brokers and "
                            + spare.size()
                            + " that are not active");
        }
        List<List<Integer>> assignments = new ArrayList<>(partitionCount);
        for (int i = 0; i < partitionCount; i++) {
            List<Integer> replicas = placeOne(active, spare, ofTopic, ofAll, replicationFactor);
            ofTopic.add(replicas);
            ofAll.add(replicas);
            assignments.add(replicas);
        }
        return assignments;
    }

    private static List<Integer> placeOne(
            Collection<BrokerImage> active,
            Collection<BrokerImage> spare,
            BrokerLoads ofTopic,
            BrokerLoads ofAll,
            int replicationFactor) {
        Comparator<Integer> byLeaders =
                Comparator.comparingInt(ofTopic::leaders).thenComparingInt(ofAll::leaders);
        Comparator<Integer> byReplicas =
                Comparator.comparingInt(ofTopic::replicas).thenComparingInt(ofAll::replicas);
        List<Integer> chosen = new ArrayList<>(replicationFactor);
        Map<String, Integer> rackUse = new HashMap<>();
        // With more replicas the choice of the leader evens leaders out, and that works best when
        // replicas go round in the order of ids.
        Comparator<Integer> byLoad =
                replicationFactor == 1 ? byReplicas.thenComparing(byLeaders) : byReplicas;
        while (chosen.size() < replicationFactor) {
            BrokerImage best =
                    next(chosen.size() < active.size() ? active : spare, chosen, rackUse, byLoad);
            chosen.add(best.id());
            rackUse.merge(rack(best), 1, Integer::sum);
        }
        // The one with the fewest leaders leads; among equals the order of choice stays.
        int leader =
                Collections.min(
                        chosen.subList(0, Math.min(chosen.size(), active.size())), byLeaders);
        chosen.remove((Integer) leader);
        chosen.add(0, leader);
        return List.copyOf(chosen);
    }

    /** The best of those that were not chosen yet. */
    static BrokerImage next(
            Collection<BrokerImage> from,
            List<Integer> chosen,
            Map<String, Integer> rackUse,
            Comparator<Integer> byLoad) {
        BrokerImage best = null;
        for (BrokerImage broker : from) {
            if (!chosen.contains(broker.id())
                    && (best == null || isBetter(broker, best, rackUse, byLoad))) {
                best = broker;
            }
        }
        return Objects.requireNonNull(best, "all brokers are chosen");
    }

    private static boolean isBetter(
            BrokerImage one,
            BrokerImage other,
            Map<String, Integer> rackUse,
            Comparator<Integer> byLoad) {
        int order = rackUse.getOrDefault(rack(one), 0) - rackUse.getOrDefault(rack(other), 0);
        if (order == 0) {
            order = byLoad.compare(one.id(), other.id());
        }
        return order == 0 ? one.id() < other.id() : order < 0;
    }

    /** A broker without a rack is a rack of its own. */
    static String rack(BrokerImage broker) {
        return broker.rack().isEmpty() ? "broker " + broker.id() : "rack " + broker.rack();
    }
}
