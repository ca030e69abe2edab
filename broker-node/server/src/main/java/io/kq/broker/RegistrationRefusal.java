package io.kq.broker;

import io.kq.broker.config.StartRefusedException;
import io.kq.metadata.image.MetadataImage;
import io.kq.metadata.record.Capability;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;

/** Tells the operator why the controller rejected a starting node, and what to do. */
final class RegistrationRefusal {

    private RegistrationRefusal() {}

    static StartRefusedException explain(
            RejectedException refusal, NodeConfig config, MetadataImage image) {
        if (refusal.code() == ErrorCode.CLUSTER_MISMATCH) {
            return StartRefusedException.failed(
                    refusal.code().name(),
                    "the data directory "
                            + config.dataDirectory()
                            + " belongs to another cluster: "
                            + refusal.getMessage(),
                    "correct data.dirs or metadata.peers; to add this disk to the cluster,"
                            + " empty it");
        }
        if (refusal.code() == ErrorCode.BROKER_IN_USE) {
            return StartRefusedException.failed(
                    "NODE_HAS_REPLICAS",
                    refusal.getMessage(),
                    "start it with its previous process.roles, and move its replicas first: kq node"
                            + " decommission "
                            + config.nodeId());
        }
        // A controller of an older version does not know the role, and reports an invalid request.
        boolean tooOld =
                config.controllerOnly()
                        && !image.cluster().supports(Capability.CONTROLLER_ONLY_NODES);
        if (tooOld || refusal.code() == ErrorCode.UPGRADE_NEEDED) {
            return StartRefusedException.failed(
                    ErrorCode.UPGRADE_NEEDED.name(),
                    "process.roles=controller needs metadata.version "
                            + Capability.CONTROLLER_ONLY_NODES.level()
                            + ", which the cluster has not reached",
                    "upgrade all nodes with their previous process.roles, then run kq cluster"
                            + " upgrade");
        }
        return StartRefusedException.failed(
                "NODE_ID_IN_USE",
                refusal.getMessage(),
                "give each node its own node.id and data directory");
    }
}
