package io.kq.broker.health;

import io.kq.metadata.image.BrokerImage;
import io.kq.metadata.image.MetadataImage;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * Findings about controller-only nodes. All are notes: each describes a normal intermediate step of
 * an installation or a rolling change, which must not wait for it to pass. Pure.
 */
final class ControllerNodeFindings {

    private ControllerNodeFindings() {}

    static List<Finding> of(MetadataImage image) {
        List<BrokerImage> controllers =
                image.allBrokers().stream().filter(BrokerImage::controllerOnly).toList();
        if (controllers.isEmpty()) {
            return List.of();
        }
        List<Finding> findings = new ArrayList<>();
        List<BrokerImage> brokers = image.replicaHosts();
        if (brokers.isEmpty()) {
            findings.add(
                    Finding.of(
                            FindingKind.NO_BROKERS,
                            1,
                            "No broker has registered.",
                            "Controller-only nodes host no replicas, so topics cannot be created.",
                            "start a node with process.roles=broker"));
        }
        Set<String> listeners = new TreeSet<>();
        brokers.forEach(broker -> broker.endpoints().forEach(one -> listeners.add(one.listener())));
        for (BrokerImage node : controllers) {
            if (!mayBeVoter(node, image)) {
                findings.add(notVoter(node.id()));
            }
            List<String> missing =
                    listeners.stream().filter(name -> node.endpoint(name).isEmpty()).toList();
            if (!missing.isEmpty()) {
                findings.add(lacksListeners(node.id(), missing));
            }
        }
        return findings;
    }

    /** The metadata lists no voters for a moment after bootstrap. */
    private static boolean mayBeVoter(BrokerImage node, MetadataImage image) {
        return image.voters().voters().isEmpty()
                || image.voters().voters().stream().anyMatch(voter -> voter.nodeId() == node.id());
    }

    private static Finding notVoter(int id) {
        return Finding.of(
                FindingKind.CONTROLLER_NOT_VOTER,
                1,
                "Controller-only node " + id + " is not a voter.",
                "It neither votes nor hosts replicas.",
                "kq cluster add-voter " + id);
    }

    private static Finding lacksListeners(int id, List<String> missing) {
        return Finding.of(
                FindingKind.CONTROLLER_LACKS_LISTENER,
                1,
                "Controller-only node "
                        + id
                        + " has no listener "
                        + String.join(", ", missing)
                        + ".",
                "Kafka clients of that listener cannot use the groups and transactions that it"
                        + " coordinates.",
                "add it to named.listeners of node " + id + ", and restart the node");
    }
}
