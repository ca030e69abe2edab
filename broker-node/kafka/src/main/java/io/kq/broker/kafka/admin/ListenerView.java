package io.kq.broker.kafka.admin;

import io.kq.broker.kafka.security.AuthorizedOperations;
import io.kq.broker.request.RequestContext;
import io.kq.broker.request.Resource;
import io.kq.metadata.image.BrokerImage;
import io.kq.metadata.image.BrokerImage.Endpoint;
import io.kq.metadata.image.MetadataImage;
import io.kq.metadata.image.PartitionImage;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The cluster as a client sees it that can reach brokers only on one named listener. */
record ListenerView(MetadataImage image, String listener) {

    /** A broker and its advertised address. */
    record Broker(int id, String host, int port, @Nullable String rack, boolean fenced) {}

    /** The brokers that have the listener, by id. */
    List<Broker> brokers(boolean includeFenced) {
        List<Broker> brokers = new ArrayList<>();
        for (BrokerImage broker : image.allBrokers()) {
            Optional<Endpoint> endpoint = broker.endpoint(listener);
            if (endpoint.isPresent() && (includeFenced || !broker.fenced())) {
                String rack = broker.rack().isEmpty() ? null : broker.rack();
                brokers.add(
                        new Broker(
                                broker.id(),
                                endpoint.get().host(),
                                endpoint.get().port(),
                                rack,
                                broker.fenced()));
            }
        }
        return brokers;
    }

    /** The ids of the live brokers that have the listener. */
    Set<Integer> reachable() {
        return brokers(false).stream()
                .map(Broker::id)
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /**
     * Where clients send admin requests. Every broker forwards them, so another one stands in when
     * the client cannot reach the active controller.
     */
    int controllerId(int activeControllerId, int nodeId) {
        Set<Integer> reachable = reachable();
        return Stream.concat(Stream.of(activeControllerId, nodeId), reachable.stream())
                .filter(reachable::contains)
                .findFirst()
                .orElse(-1);
    }

    /** The voters of the metadata quorum that have the listener, by id. */
    List<Broker> controllers(Set<Integer> voterIds) {
        // A voter that is fenced as a broker still votes, and still serves admin requests.
        return brokers(true).stream().filter(broker -> voterIds.contains(broker.id())).toList();
    }

    /** The partition's leader, or -1 if there is none among the reachable brokers. */
    static int leader(PartitionImage partition, Set<Integer> reachable) {
        return reachable.contains(partition.leader())
                ? partition.leader()
                : PartitionImage.NO_LEADER;
    }

    static List<Integer> offlineReplicas(PartitionImage partition, Set<Integer> reachable) {
        return reachable.containsAll(partition.replicas())
                ? List.of()
                : partition.replicas().stream().filter(id -> !reachable.contains(id)).toList();
    }

    /** The caller's permissions on the cluster, which it may learn only if it may describe it. */
    static int clusterOperations(RequestContext context) {
        return context.mayDescribe(Resource.CLUSTER)
                ? AuthorizedOperations.of(context, Resource.CLUSTER)
                : 0;
    }
}
