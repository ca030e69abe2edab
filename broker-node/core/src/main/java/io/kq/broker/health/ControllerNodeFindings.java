package io.kq.broker.health;

import io.kq.metadata.image.BrokerImage;
import io.kq.metadata.image.MetadataImage;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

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
        for (BrokerImage node : controllers) {
            if (!mayBeVoter(node, image)) {
                findings.add(notVoter(node.id()));
            }
        }
        return Collections.unmodifiableList(findings);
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
}
