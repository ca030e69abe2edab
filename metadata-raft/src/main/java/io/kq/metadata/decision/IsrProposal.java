package io.kq.metadata.decision;

import java.util.List;
import java.util.UUID;

/**
 * The complete new ISR that a partition's leader proposes to the controller, like one partition of
 * Kafka's AlterPartition request. The rule numbers refer to docs/internals/replication.md.
 *
 * @param partitionEpoch the epoch of the partition state on which the proposal is based (rule 19)
 * @param members never empty. A leader that can no longer write omits itself, so that another is
 *     elected (rule 31)
 * @param commitsLate whether the controller must also record a <i>late commit</i>: the leader is
 *     about to advance the high watermark over records from before the previous leader epoch. It
 *     waits until the metadata says so, because a later election by log comparison must know that
 *     those records may be committed (rule 47)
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
