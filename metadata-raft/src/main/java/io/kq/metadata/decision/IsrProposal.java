package io.kq.metadata.decision;

import java.util.List;
import java.util.UUID;

/**
 * The complete new ISR that a partition's leader proposes (rule 19).
 *
 * @param partitionEpoch the epoch of the partition state on which the proposal is based
 * @param members never empty. A leader that can no longer write omits itself, so that another is
 *     elected (rule 31)
 * @param commitsLate the leader is about to commit records of an older epoch, and waits until the
 *     metadata records this late commit (rule 47)
 */
public record IsrProposal(
        UUID topicId,
        int partition,
        int leaderEpoch,
        int partitionEpoch,
        List<Member> members,
        boolean commitsLate) {

    public IsrProposal {
        members = List.copyOf(members);
    }

    /** Creates a proposal that changes only the ISR. */
    public IsrProposal(
            UUID topicId,
            int partition,
            int leaderEpoch,
            int partitionEpoch,
            List<Member> members) {
        this(topicId, partition, leaderEpoch, partitionEpoch, members, false);
    }

    /** A replica, with the broker epoch of the incarnation that the leader knows. */
    public record Member(int brokerId, long brokerEpoch) {}
}
