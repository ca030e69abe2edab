package io.kq.metadata.decision;

import io.kq.metadata.image.MetadataImage;
import io.kq.metadata.record.Capability;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;

/**
 * Checks whether a node may register as controller-only, which requires that it has no replicas
 * (ADR 79). Pure.
 */
final class ControllerRole {

    private ControllerRole() {}

    /**
     * Checks that the node may register as controller-only. Replicas are counted even for a node
     * that is not registered, because a cluster restored from a backup has assignments before it
     * has brokers.
     *
     * @throws RejectedException UPGRADE_NEEDED, or BROKER_IN_USE if replicas are assigned to it
     */
    static void checkRegistration(int nodeId, MetadataImage image) {
        Capability.CONTROLLER_ONLY_NODES.require(
                image.cluster().metadataVersion(), "A controller-only node");
        int replicas = image.summary().load(nodeId).replicas();
        if (replicas > 0) {
            throw new RejectedException(
                            ErrorCode.BROKER_IN_USE,
                            "Node "
                                    + nodeId
                                    + " cannot be controller-only: it has "
                                    + replicas
                                    + " partition replica(s).")
                    .with("replicas", Integer.toString(replicas));
        }
    }
}
