package io.kq.broker.partition.simulation;

import io.kq.broker.partition.core.leader.IsrProposal;
import io.kq.broker.partition.core.leader.IsrProposal.Outcome;
import io.kq.metadata.decision.IsrProposal.Member;
import io.kq.protocol.RejectedException;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** What a leader makes of the answers to its proposals of an ISR. */
final class ProposalAnswers {

    private ProposalAnswers() {}

    /** A leader's proposal as the controller gets it. */
    static io.kq.metadata.decision.IsrProposal forController(
            UUID topicId, int partition, IsrProposal proposal) {
        List<Member> members =
                proposal.members().stream()
                        .map(m -> new Member(m.replica(), m.brokerEpoch()))
                        .toList();
        return new io.kq.metadata.decision.IsrProposal(
                topicId, partition, proposal.leaderEpoch(), proposal.partitionEpoch(), members);
    }

    /** An outcome that nobody knows stays open until the partition epoch moves. */
    static void judged(PartitionTruth truth, IsrProposal proposal, @Nullable Throwable failure) {
        if (!(failure instanceof RejectedException refusal) || refusal.definite()) {
            truth.judged(proposal);
        }
    }

    static Outcome outcome(
            @Nullable List<Optional<RejectedException>> answers,
            @Nullable RejectedException failure) {
        RejectedException refusal = failure;
        if (answers != null) {
            if (answers.get(0).isEmpty()) {
                return Outcome.TAKEN;
            }
            refusal = answers.get(0).get();
        }
        return refusal != null && refusal.definite() ? Outcome.REFUSED : Outcome.UNKNOWN;
    }
}
