package io.kq.broker.rpc.forward;

import io.kq.broker.request.admin.MetadataUpgrade;
import io.kq.broker.request.admin.QuorumDescription;
import io.kq.broker.rpc.Uuids;
import io.kq.v1.Quorum;
import io.kq.v1.UpgradeMetadataResponse;
import io.kq.v1.Voter;
import java.util.Optional;
import java.util.UUID;

/** The state of the metadata quorum and of its upgrade, to and from protobuf. */
public final class QuorumCodec {

    private QuorumCodec() {}

    public static Quorum toProto(QuorumDescription quorum) {
        Quorum.Builder proto =
                Quorum.newBuilder()
                        .setLeaderId(quorum.leaderId())
                        .setTerm(quorum.term())
                        .setCommittedIndex(quorum.committedIndex());
        for (QuorumDescription.Voter voter : quorum.voters()) {
            proto.addVotersBuilder()
                    .setId(voter.id())
                    .setAddress(voter.address())
                    .setDirectoryId(voter.directoryId().map(UUID::toString).orElse(""))
                    .setLag(voter.lag())
                    .setUp(voter.up());
        }
        return proto.build();
    }

    static QuorumDescription fromProto(Quorum quorum) {
        return new QuorumDescription(
                quorum.getLeaderId(),
                quorum.getTerm(),
                quorum.getCommittedIndex(),
                quorum.getVotersList().stream().map(QuorumCodec::voter).toList());
    }

    private static QuorumDescription.Voter voter(Voter voter) {
        Optional<UUID> directoryId =
                Optional.of(voter.getDirectoryId())
                        .filter(id -> !id.isEmpty())
                        .map(id -> Uuids.parse("directory_id", id));
        return new QuorumDescription.Voter(
                voter.getId(), voter.getAddress(), directoryId, voter.getLag(), voter.getUp());
    }

    public static UpgradeMetadataResponse toProto(MetadataUpgrade upgrade) {
        UpgradeMetadataResponse.Builder proto =
                UpgradeMetadataResponse.newBuilder()
                        .setBefore(upgrade.before())
                        .setAfter(upgrade.after());
        for (MetadataUpgrade.NodeSupport node : upgrade.nodes()) {
            proto.addReadersBuilder()
                    .setNodeId(node.nodeId())
                    .setSoftwareVersion(node.softwareVersion())
                    .setMetadataVersionMax(node.metadataVersionMax());
        }
        return proto.build();
    }

    static MetadataUpgrade fromProto(UpgradeMetadataResponse response) {
        return new MetadataUpgrade(
                response.getBefore(),
                response.getAfter(),
                response.getReadersList().stream()
                        .map(node ->
                                new MetadataUpgrade.NodeSupport(
                                        node.getNodeId(),
                                        node.getSoftwareVersion(),
                                        node.getMetadataVersionMax()))
                        .toList());
    }
}
