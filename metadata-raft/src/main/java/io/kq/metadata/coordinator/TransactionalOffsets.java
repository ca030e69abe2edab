package io.kq.metadata.coordinator;

import io.kq.metadata.classic.MemberIdentity;
import io.kq.protocol.TopicIdPartition;
import java.util.Map;

/**
 * Offsets that a producer sends to a group as part of its transaction.
 *
 * @param member the consumer that read the records; empty ids if the producer does not name it
 * @param generation its generation or member epoch; negative if the producer does not name it
 * @param strict whether two rules apply that Kafka lacks: a group with members accepts offsets only
 *     from a member, and an offset never decreases within a transaction
 * @param exactErrors whether the producer understands STALE_MEMBER_EPOCH and GROUP_ID_NOT_FOUND
 *     (KIP-1319)
 */
public record TransactionalOffsets(
        String transactionalId,
        long producerId,
        String groupId,
        MemberIdentity member,
        int generation,
        Map<TopicIdPartition, GroupDecisions.Commit> commits,
        boolean strict,
        boolean exactErrors) {

    public TransactionalOffsets {
        commits = Map.copyOf(commits);
    }

    /** Creates offsets with neither the strict rules nor the errors of KIP-1319. */
    public TransactionalOffsets(
            String transactionalId,
            long producerId,
            String groupId,
            MemberIdentity member,
            int generation,
            Map<TopicIdPartition, GroupDecisions.Commit> commits) {
        this(transactionalId, producerId, groupId, member, generation, commits, false, false);
    }

    /**
     * Whether the request identifies the consumer, so that the group can fence it. Clients older
     * than KIP-447 do not.
     */
    boolean namesMember() {
        return generation >= 0 || !member.memberId().isEmpty() || !member.instanceId().isEmpty();
    }
}
