package io.kq.metadata.placement;

import io.kq.metadata.image.BrokerImage;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * Where the replicas of a new topic go: different racks first, then the brokers with the fewest
 * replicas of this topic, then of all, then the lowest id; likewise who leads. The work of one busy
 * topic is spread, also where a broker is new and empty. {@link FollowerScatter} then varies the
 * replica sets. The same image gives the same places. Pure.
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
        return new TopicPlacer(active, spare, ofTopic, ofAll, replicationFactor, id -> true)
                .place(partitionCount);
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
