package io.kq.metadata.raft;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.kq.metadata.record.VoterSet.Voter;
import java.util.UUID;
import org.apache.ratis.protocol.RaftGroup;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;

/** Maps kq's voters, clusters and shards to Ratis' peers and group ids. */
final class RaftNames {

    private RaftNames() {}

    /**
     * Combines the node id and the directory id (KIP-853). A voter that lost its disk has forgotten
     * its vote, and must not return under its old identity.
     */
    static RaftPeerId peerId(int nodeId, UUID directoryId) {
        return RaftPeerId.valueOf(nodeId + "-" + directoryId);
    }

    static int nodeId(RaftPeerId peer) {
        String name = peer.toString();
        return Integer.parseInt(name.substring(0, name.indexOf('-')));
    }

    /** The inverse of {@link #peer}. */
    static Voter voter(RaftPeer peer) {
        String name = peer.getId().toString();
        String address = peer.getAddress();
        int colon = address.lastIndexOf(':');
        return new Voter(
                nodeId(peer.getId()),
                UUID.fromString(name.substring(name.indexOf('-') + 1)),
                address.substring(0, colon),
                Integer.parseInt(address.substring(colon + 1)));
    }

    /**
     * The id of the metadata group. It derives from the cluster id, so that two clusters on reused
     * addresses never accept each other's requests.
     */
    static RaftGroupId groupId(String clusterId) {
        return RaftGroupId.valueOf(
                UUID.nameUUIDFromBytes(("kq:" + clusterId + ":meta").getBytes(UTF_8)));
    }

    /** The id of a coordination shard's group. */
    static RaftGroupId shardId(String clusterId, int shard) {
        return RaftGroupId.valueOf(
                UUID.nameUUIDFromBytes(("kq:" + clusterId + ":shard:" + shard).getBytes(UTF_8)));
    }

    /**
     * The metadata group with all bootstrap voters, including those whose names do not resolve now.
     * A joining node has no voters, because with a list it could elect itself.
     */
    static RaftGroup group(String clusterId, RaftConfig config) {
        return RaftGroup.valueOf(
                groupId(clusterId), config.voters().stream().map(RaftNames::peer).toList());
    }

    /** Keeps the host name unresolved, so that each new connection finds a pod that has moved. */
    static RaftPeer peer(Voter voter) {
        return RaftPeer.newBuilder()
                .setId(peerId(voter.nodeId(), voter.directoryId()))
                .setAddress(voter.host() + ":" + voter.port())
                .setPriority(0)
                .build();
    }
}
