package io.kq.broker.birth;

import io.kq.broker.config.HostPort;
import io.kq.metadata.record.VoterSet;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

/**
 * What a data directory says of itself.
 *
 * @param nodeId whose disk it is
 * @param directoryId made when the directory was empty: an emptied disk is another one (KIP-853)
 * @param clusterId empty: no cluster yet
 * @param voters of the quorum as this node last heard of them; at first those of its birth. They
 *     count, and not {@code metadata.peers}, once there is a cluster
 * @param votersVersion of {@code voters}; 0: those of the cluster's birth
 * @param raftId with the node id this node's name in Raft, if it joined the quorum after the
 *     cluster's birth: a new one each time, because what left it forgets its vote. Empty: the
 *     directory's id
 * @param raftStarted this directory's Raft log exists and may hold a vote: without it the disk is
 *     damaged
 * @param directories ids and paths of all data directories that the node had when this was written;
 *     empty: this one alone
 */
public record DirectoryIdentity(
        int nodeId,
        UUID directoryId,
        String clusterId,
        List<Voter> voters,
        long votersVersion,
        Optional<UUID> raftId,
        boolean raftStarted,
        Map<UUID, Path> directories) {

    public DirectoryIdentity {
        voters = List.copyOf(voters);
        directories = Map.copyOf(directories);
    }

    /** Of an empty directory. */
    public static DirectoryIdentity fresh(int nodeId, UUID directoryId) {
        return new DirectoryIdentity(
                nodeId, directoryId, "", List.of(), 0, Optional.empty(), false, Map.of());
    }

    public boolean hasCluster() {
        return !clusterId.isEmpty();
    }

    /** With the node id this node's name in Raft, if it has one. */
    public UUID raftName() {
        return raftId.orElse(directoryId);
    }

    /** The voter that this directory is, if it is one. */
    public Optional<Voter> ownVoter() {
        return voters.stream()
                .filter(v -> v.nodeId() == nodeId && v.directoryId().equals(raftName()))
                .findFirst();
    }

    public boolean isVoter() {
        return ownVoter().isPresent();
    }

    /** Its Raft log was begun, and the quorum has not taken it in as far as it has heard. */
    public boolean isJoining() {
        return raftId.isPresent() && !isVoter();
    }

    /** The quorum counts on this node's vote, which was on a disk that is not there any more. */
    public boolean lostItsVote() {
        return !isVoter() && voters.stream().anyMatch(v -> v.nodeId() == nodeId);
    }

    /** The same as a member of a cluster. */
    public DirectoryIdentity in(String cluster, List<Voter> itsVoters, long version) {
        return new DirectoryIdentity(
                nodeId, directoryId, cluster, itsVoters, version, raftId, raftStarted, directories);
    }

    /**
     * The same with other voters. A voter keeps the addresses that it has for voters that stay: it
     * has them from those voters themselves, and the list may be from before a move.
     */
    public DirectoryIdentity withVoters(List<Voter> others, long version) {
        return in(clusterId, isVoter() ? preferring(voters, others) : others, version);
    }

    /** The same with these voters at other addresses; ignores any that is not a voter. */
    public DirectoryIdentity withAddresses(List<Voter> moved) {
        return in(clusterId, preferring(moved, voters), votersVersion);
    }

    private static List<Voter> preferring(List<Voter> preferred, List<Voter> all) {
        return all.stream()
                .map(voter ->
                        preferred.stream().filter(voter::isSameVoter).findFirst().orElse(voter))
                .toList();
    }

    /** The same with a name for a Raft log that is begun now. */
    public DirectoryIdentity joiningAs(UUID name) {
        return new DirectoryIdentity(
                nodeId,
                directoryId,
                clusterId,
                voters,
                votersVersion,
                Optional.of(name),
                false,
                directories);
    }

    /** The same without a vote. */
    public DirectoryIdentity withoutRaft() {
        return new DirectoryIdentity(
                nodeId,
                directoryId,
                clusterId,
                voters,
                votersVersion,
                Optional.empty(),
                false,
                directories);
    }

    /** The same with the mark that the Raft log exists. */
    public DirectoryIdentity withRaftStarted() {
        return new DirectoryIdentity(
                nodeId, directoryId, clusterId, voters, votersVersion, raftId, true, directories);
    }

    DirectoryIdentity withDirectories(Map<UUID, Path> known) {
        return new DirectoryIdentity(
                nodeId, directoryId, clusterId, voters, votersVersion, raftId, raftStarted, known);
    }

    /**
     * One voter.
     *
     * @param raftAddress where the other voters reach its Raft port; port 0: it has moved and has
     *     not told its new Raft address yet
     * @param nodeAddress where other nodes reach it
     */
    public record Voter(int nodeId, UUID directoryId, HostPort raftAddress, HostPort nodeAddress) {

        /** Whether both have the same name in Raft. */
        public boolean isSameVoter(Voter other) {
            return nodeId == other.nodeId && directoryId.equals(other.directoryId);
        }

        /** The same voter at other addresses. */
        public Voter at(HostPort raft, HostPort node) {
            return new Voter(nodeId, directoryId, raft, node);
        }

        /** The same voter in the form that Raft and the metadata have. */
        public VoterSet.Voter inRaft() {
            return new VoterSet.Voter(nodeId, directoryId, raftAddress.host(), raftAddress.port());
        }
    }
}
