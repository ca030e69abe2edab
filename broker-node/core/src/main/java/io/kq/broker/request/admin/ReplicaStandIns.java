package io.kq.broker.request.admin;

import io.kq.metadata.image.BrokerImage;
import io.kq.metadata.image.MetadataImage;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/**
 * Replaces controller-only nodes in the replica assignments of one request with brokers. A broker
 * that is chosen this way is called a stand-in. Kafka clients cannot tell those nodes from brokers
 * (ADR 79), so tools pick them as replicas. Not thread-safe.
 */
public final class ReplicaStandIns {

    private final MetadataImage image;

    /** How many replicas this request has assigned to each stand-in, by broker id. */
    private final Map<Integer, Integer> added = new HashMap<>();

    public ReplicaStandIns(MetadataImage image) {
        this.image = image;
    }

    /** {@link #replace} for partitions that do not exist yet. */
    public List<List<Integer>> forNew(List<List<Integer>> assignments) {
        return assignments.stream().map(replicas -> replace(replicas, List.of())).toList();
    }

    /**
     * Returns the replicas with a broker in place of each controller-only node. If no broker is
     * left, the node stays, and the controller rejects the assignment.
     *
     * @param current the partition's replicas, which are preferred so that a repeated request moves
     *     nothing
     */
    List<Integer> replace(List<Integer> replicas, List<Integer> current) {
        // Longer lists and repeated nodes are invalid anyway.
        if (replicas.size() > image.brokers().size()
                || replicas.stream().noneMatch(image::isControllerOnly)
                || replicas.stream().distinct().count() < replicas.size()) {
            return replicas;
        }
        List<Integer> replaced = new ArrayList<>(replicas);
        for (int i = 0; i < replaced.size(); i++) {
            if (image.isControllerOnly(replaced.get(i))) {
                Optional<Integer> standIn = choose(replaced, current);
                standIn.ifPresent(id -> added.merge(id, 1, Integer::sum));
                replaced.set(i, standIn.orElse(replaced.get(i)));
            }
        }
        return replaced;
    }

    private Optional<Integer> choose(List<Integer> taken, List<Integer> current) {
        List<String> racks =
                taken.stream()
                        .map(image.brokers()::get)
                        .filter(Objects::nonNull)
                        .filter(broker -> !broker.controllerOnly())
                        .map(BrokerImage::rack)
                        .toList();
        Comparator<BrokerImage> best =
                Comparator.comparing((BrokerImage broker) -> !current.contains(broker.id()))
                        .thenComparing(broker -> !image.isActive(broker.id()))
                        .thenComparing(broker ->
                                image.balancer().policy().excluded().contains(broker.id()))
                        .thenComparing(broker -> racks.contains(broker.rack()))
                        .thenComparingInt(broker ->
                                image.summary().load(broker.id()).replicas()
                                        + added.getOrDefault(broker.id(), 0));
        return image.replicaHosts().stream()
                .filter(broker -> !taken.contains(broker.id()))
                .min(best)
                .map(BrokerImage::id);
    }
}
