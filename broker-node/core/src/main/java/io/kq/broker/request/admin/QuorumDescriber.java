package io.kq.broker.request.admin;

import io.kq.broker.config.HostPort.Peer;
import io.kq.broker.request.admin.QuorumDescription.Voter;
import io.kq.metadata.MetadataQuorum;
import io.kq.metadata.MetadataSource;
import io.kq.metadata.image.MetadataImage;
import io.kq.metadata.record.VoterSet;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** Describes the metadata quorum from what this node knows, without asking another. Any thread. */
public final class QuorumDescriber {

    private final MetadataSource metadata;
    private final Supplier<Optional<MetadataQuorum>> quorum;
    private final List<Peer> peers;

    /**
     * Describes the quorum of this node's cluster.
     *
     * @param quorum empty while this node is not a voter
     * @param peers the configured voters, used until the metadata lists the voters
     */
    public QuorumDescriber(
            MetadataSource metadata, Supplier<Optional<MetadataQuorum>> quorum, List<Peer> peers) {
        this.metadata = metadata;
        this.quorum = quorum;
        this.peers = peers.stream().sorted(Comparator.comparingInt(Peer::nodeId)).toList();
    }

    /**
     * Returns the current state of the quorum. If this node is not a voter, the voters' lag is
     * unknown.
     */
    public QuorumDescription describe() {
        return quorum.get().map(this::describe).orElseGet(this::fromMetadata);
    }

    /**
     * The quorum as a voter sees it. Only the leader hears from every voter, so a follower also
     * counts a voter as up if it has a broker session.
     */
    public QuorumDescription describe(MetadataQuorum local) {
        MetadataQuorum.Status status = local.status();
        boolean leads = local.isActiveController();
        MetadataImage image = metadata.image();
        List<Voter> voters =
                status.voters().stream()
                        .sorted(Comparator.comparingInt(MetadataQuorum.VoterStatus::nodeId))
                        .map(voter ->
                                new Voter(
                                        voter.nodeId(),
                                        voter.address(),
                                        Optional.of(voter.voter().directoryId()),
                                        voter.lag(),
                                        voter.up() || (!leads && image.isUp(voter.nodeId()))))
                        .toList();
        return new QuorumDescription(
                status.leaderId(), status.term(), status.committedIndex(), voters);
    }

    private QuorumDescription fromMetadata() {
        MetadataSource.Controller controller = metadata.controller();
        MetadataImage image = metadata.image();
        List<Voter> voters = new ArrayList<>();
        for (VoterSet.Voter voter : image.voters().voters()) {
            int id = voter.nodeId();
            voters.add(
                    new Voter(
                            id,
                            voter.host() + ":" + voter.port(),
                            Optional.of(voter.directoryId()),
                            -1,
                            image.isUp(id)));
        }
        if (voters.isEmpty()) {
            for (Peer peer : peers) {
                int id = peer.nodeId();
                voters.add(
                        new Voter(
                                id,
                                peer.address().toString(),
                                Optional.empty(),
                                -1,
                                image.isUp(id)));
            }
        }
        return new QuorumDescription(controller.nodeId(), controller.term(), image.index(), voters);
    }
}
