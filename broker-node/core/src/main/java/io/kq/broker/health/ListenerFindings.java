package io.kq.broker.health;

import io.kq.metadata.image.BrokerImage;
import io.kq.metadata.image.MetadataImage;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * Finds nodes that the Kafka clients of a listener cannot reach. Such a client is told only of the
 * nodes that have its listener, and waits without an error for the others. Pure.
 */
final class ListenerFindings {

    private ListenerFindings() {}

    static List<Finding> of(MetadataImage image) {
        Set<String> listeners = new TreeSet<>();
        for (BrokerImage broker : image.replicaHosts()) {
            broker.endpoints().forEach(endpoint -> listeners.add(endpoint.listener()));
        }
        listeners.removeAll(Set.of(BrokerImage.CLIENT_LISTENER, BrokerImage.NODE_LISTENER));
        List<Finding> findings = new ArrayList<>();
        for (BrokerImage node : image.allBrokers()) {
            List<String> missing =
                    listeners.stream().filter(name -> node.endpoint(name).isEmpty()).toList();
            if (!missing.isEmpty()) {
                findings.add(lacks(node, String.join(", ", missing)));
            }
        }
        return findings;
    }

    private static Finding lacks(BrokerImage node, String listeners) {
        boolean isController = node.controllerOnly();
        return Finding.of(
                isController
                        ? FindingKind.CONTROLLER_LACKS_LISTENER
                        : FindingKind.BROKER_LACKS_LISTENER,
                1,
                (isController ? "Controller-only node " : "Broker ")
                        + node.id()
                        + " has no listener "
                        + listeners
                        + ".",
                "Kafka clients of that listener cannot use "
                        + (isController ? "" : "the partitions that it leads, or ")
                        + "the groups and transactions that it coordinates.",
                "add it to named.listeners of node " + node.id() + ", and restart the node");
    }
}
