package io.kq.broker.move;

import io.kq.broker.birth.DirectoryIdentity;
import io.kq.broker.birth.DirectoryIdentity.Voter;
import io.kq.broker.birth.NodeIdentity;
import io.kq.broker.birth.VoterDirectory.Self;
import io.kq.broker.config.HostPort;
import io.kq.broker.config.StartRefusedException;
import io.kq.broker.move.MovePolicy.Move;
import io.kq.broker.move.NodeProbe.Sighting;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Records at the start that voters have moved, before the node dials any address from its disk.
 * Blocking.
 */
public final class MoveCheck {

    private static final Logger LOG = LoggerFactory.getLogger(MoveCheck.class);

    private final MovePolicy policy;
    private final NodeProbe network;

    public MoveCheck(MovePolicy policy, NodeProbe network) {
        this.policy = policy;
        this.network = network;
    }

    /**
     * Updates both if the configuration shows a move.
     *
     * @throws StartRefusedException the new configuration is wrong; nothing was written
     */
    public void run(NodeIdentity identity, StaleEndpoints stale) {
        DirectoryIdentity disk = identity.now();
        policy.decide(disk).ifPresent(move -> record(move, identity, stale));
        // A mistyped address that no voter has ever responded at can be corrected.
        List<Voter> unlocated =
                identity.now().voters().stream()
                        .filter(voter -> voter.raftAddress().port() == 0)
                        .flatMap(voter ->
                                policy
                                        .configured(voter.nodeId())
                                        .map(node -> voter.at(node.withPort(0), node))
                                        .stream())
                        .toList();
        identity.change(now -> now.withAddresses(unlocated));
    }

    private void record(Move move, NodeIdentity identity, StaleEndpoints stale) {
        DirectoryIdentity disk = identity.now();
        move.others().forEach(voter -> requireNoOtherNodeAt(voter, disk.clusterId()));
        // With all voters at new addresses this is a cluster of its own, even beside the original.
        if (move.others().size() < disk.voters().size() - 1) {
            disk.ownVoter().ifPresent(own -> requireStopped(own, disk.clusterId()));
        }
        if (move.others().stream().anyMatch(voter -> voter.raftAddress().port() == 0)) {
            // First: after a crash in between, the next start finds the same move.
            stale.add(move.all().stream().map(Voter::nodeId).toList());
        }
        identity.change(now -> now.withAddresses(move.all()));
        LOG.info(
                "Recorded new voter addresses from the configuration voters={}",
                move.all().stream().map(v -> v.nodeId() + "@" + v.nodeAddress()).toList());
    }

    /** A node with an empty disk has no cluster id yet, and may be about to join. */
    private void requireNoOtherNodeAt(Voter voter, String clusterId) {
        Self there = probe(voter.nodeAddress()).map(Sighting::node).orElse(null);
        if (there == null) {
            return;
        }
        String entry = "metadata.peers has node " + voter.nodeId() + " at " + voter.nodeAddress();

        if (!there.clusterId().isEmpty() && !there.clusterId().equals(clusterId)) {
            throw StartRefusedException.failed(
                    "CLUSTER_MISMATCH",
                    entry
                            + ", which belongs to cluster "
                            + there.clusterId()
                            + ", but this node's data directory belongs to cluster "
                            + clusterId,
                    "correct data.dirs or metadata.peers; to add this disk to that cluster, empty"
                            + " it");
        }
        if (there.nodeId() != voter.nodeId()) {
            throw StartRefusedException.failed(
                    "PEERS_MISMATCH",
                    entry + ", but node " + there.nodeId() + " is there",
                    "correct the addresses in metadata.peers");
        }
    }

    /** If only the Raft port has moved, this process itself responds, with the new Raft address. */
    private void requireStopped(Voter recorded, String clusterId) {
        boolean running =
                probe(recorded.nodeAddress())
                        .filter(there -> there.is(clusterId, recorded.nodeId()))
                        .flatMap(there -> there.node().raftAddress())
                        .filter(raft -> !raft.equals(policy.raft()))
                        .isPresent();
        if (running) {
            throw StartRefusedException.failed(
                    "NODE_ID_IN_USE",
                    "voter "
                            + recorded.nodeId()
                            + " is still running at "
                            + recorded.nodeAddress()
                            + ", and metadata.peers still points to its cluster",
                    "to move the voter, stop it and take its data directory as it is then; to run a"
                        + " copy of the cluster, give every voter a new address in metadata.peers");
        }
    }

    private Optional<Sighting> probe(HostPort address) {
        return network.probe(address, Optional.empty())
                .handle((there, failure) -> Optional.ofNullable(there))
                .join();
    }
}
