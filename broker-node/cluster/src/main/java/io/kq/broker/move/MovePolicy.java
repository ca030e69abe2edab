package io.kq.broker.move;

import io.kq.broker.birth.DirectoryIdentity;
import io.kq.broker.birth.DirectoryIdentity.Voter;
import io.kq.broker.config.HostPort;
import io.kq.broker.config.HostPort.Peer;
import io.kq.broker.config.StartRefusedException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Compares the addresses on a node's disk with those in its configuration. Pure.
 *
 * <p>A {@code metadata.peers} entry that differs from the disk is usually just out of date. It is
 * taken as a move if this voter's own Raft address has changed too, or, on a broker-only node, if
 * all entries differ. The old addresses are then dropped: if the disk is a copy, the original
 * cluster is still there. If only its own entry shows a new node port, the Raft addresses stay.
 *
 * @param raft where other voters reach this node's Raft port
 * @param nodeListener the address that the node port is bound to
 * @param advertisedNode where other nodes reach the node port
 * @param peers {@code metadata.peers}
 */
public record MovePolicy(
        HostPort raft, HostPort nodeListener, HostPort advertisedNode, List<Peer> peers) {

    /**
     * What has moved.
     *
     * @param self this voter at its new addresses; empty on a broker-only node
     * @param others the other voters that have moved, with port 0 as their Raft port if it is
     *     unknown
     */
    record Move(Optional<Voter> self, List<Voter> others) {

        List<Voter> all() {
            List<Voter> all = new ArrayList<>(others);
            self.ifPresent(all::add);
            return all;
        }
    }

    public MovePolicy {
        peers = List.copyOf(peers);
    }

    /**
     * Empty if nothing has moved.
     *
     * @throws StartRefusedException this voter has moved and {@code metadata.peers} does not fit
     */
    Optional<Move> decide(DirectoryIdentity disk) {
        List<Voter> others =
                disk.voters().stream().filter(v -> v.nodeId() != disk.nodeId()).toList();
        List<Voter> moved = others.stream().flatMap(voter -> moved(voter).stream()).toList();
        List<Integer> unlisted =
                others.stream().map(Voter::nodeId).filter(id -> configured(id).isEmpty()).toList();
        Optional<Voter> own = disk.ownVoter();
        if (own.isEmpty()) {
            boolean all = !moved.isEmpty() && moved.size() == others.size();
            return all ? Optional.of(new Move(Optional.empty(), moved)) : Optional.empty();
        }
        if (own.get().raftAddress().equals(raft)) {
            return nodePortsOnly(own.get(), others);
        }
        if (raft.port() == 0) {
            throw StartRefusedException.failed(
                    "METADATA_LISTENER_MOVED",
                    "metadata.listener has port 0, but the other voters need a fixed port",
                    "set metadata.listener to "
                            + own.get().raftAddress()
                            + " or another fixed address");
        }
        Optional<HostPort> ownEntry = configured(disk.nodeId());
        if (!others.isEmpty() && ownEntry.isPresent() && !leadsHere(ownEntry.get())) {
            throw refusal(
                    own.get(),
                    "has node "
                            + disk.nodeId()
                            + " at "
                            + ownEntry.get()
                            + " while its node port is "
                            + advertisedNode);
        }
        if (!moved.isEmpty() && !unlisted.isEmpty()) {
            throw refusal(own.get(), "has no address for voters " + unlisted);
        }
        Voter self = own.get().at(raft, ownEntry.orElse(advertisedNode));
        return Optional.of(new Move(Optional.of(self), moved));
    }

    private Optional<Move> nodePortsOnly(Voter own, List<Voter> others) {
        return atConfiguredNodePort(own)
                .filter(self -> leadsHere(self.nodeAddress()))
                .map(self ->
                        new Move(
                                Optional.of(self),
                                others.stream()
                                        .flatMap(voter -> atConfiguredNodePort(voter).stream())
                                        .toList()));
    }

    private Optional<Voter> atConfiguredNodePort(Voter voter) {
        return moved(voter).map(there -> voter.at(voter.raftAddress(), there.nodeAddress()));
    }

    private Optional<Voter> moved(Voter voter) {
        return configured(voter.nodeId())
                .filter(address -> !address.equals(voter.nodeAddress()))
                .map(address -> voter.at(address.withPort(0), address));
    }

    /** The voter's entry in {@code metadata.peers}. */
    Optional<HostPort> configured(int nodeId) {
        return peers.stream().filter(p -> p.nodeId() == nodeId).map(Peer::address).findFirst();
    }

    /** False only where the text alone shows it: no name is resolved. */
    private boolean leadsHere(HostPort entry) {
        if (entry.equals(advertisedNode)) {
            return true;
        }
        boolean otherHost =
                !nodeListener.isWildcard()
                        && isIpAddress(nodeListener.host())
                        && isIpAddress(entry.host())
                        && !entry.host().equals(nodeListener.host());
        return !otherHost
                && (entry.port() == nodeListener.port() || entry.port() == advertisedNode.port());
    }

    private static boolean isIpAddress(String host) {
        return host.matches("[0-9.]+|.*:.*");
    }

    private StartRefusedException refusal(Voter recorded, String problem) {
        return StartRefusedException.failed(
                "METADATA_LISTENER_MOVED",
                "this voter's metadata listener has moved from "
                        + recorded.raftAddress()
                        + " to "
                        + raft
                        + ", but metadata.peers "
                        + problem,
                "list every voter at its current node address in metadata.peers, or set the"
                        + " listeners back");
    }
}
