package io.kq.broker.rpc.admin;

import io.kq.broker.request.admin.QuorumDescriber;
import io.kq.broker.rpc.forward.QuorumCodec;
import io.kq.metadata.MetadataQuorum;
import io.kq.v1.Quorum;
import io.kq.v1.Voter;

/** The metadata quorum as this node sees it; a node that is no voter sees less. Any thread. */
public final class QuorumView {

    private final QuorumDescriber describer;

    public QuorumView(QuorumDescriber describer) {
        this.describer = describer;
    }

    /** Voters by id. */
    Quorum now() {
        return QuorumCodec.toProto(describer.describe());
    }

    /** The same without what changes all the time: two that are equal need not be told apart. */
    static Quorum lasting(Quorum quorum) {
        Quorum.Builder lasting = quorum.toBuilder().clearCommittedIndex();
        lasting.getVotersBuilderList().forEach(Voter.Builder::clearLag);
        return lasting.build();
    }

    Quorum ofVoter(MetadataQuorum voter) {
        return QuorumCodec.toProto(describer.describe(voter));
    }
}
