package io.kq.broker.move;

import io.kq.broker.birth.DirectoryIdentity.Voter;
import io.kq.broker.birth.VoterDirectory.Self;
import io.kq.broker.config.HostPort;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;

/** Asks a node port which node is there. Any thread. */
public interface NodeProbe {

    /**
     * Fails if nothing responds within a few seconds.
     *
     * @param caller this node's own addresses, if it is a voter and the other node is to note them
     */
    CompletableFuture<Sighting> probe(HostPort address, Optional<Announcement> caller);

    /** Where a voter of a cluster says it is. */
    record Announcement(String clusterId, Voter voter) {}

    /**
     * The node that responded.
     *
     * @param incarnationId of its process
     */
    record Sighting(Self node, UUID incarnationId) {

        boolean is(String clusterId, int nodeId) {
            return node.clusterId().equals(clusterId) && node.nodeId() == nodeId;
        }
    }
}
