package io.kq.client.group;

import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.TopicPartition;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * All that a member may read.
 *
 * @param incarnation of the member: grows each time it has to begin anew, and then all that it had
 *     before is lost
 * @param sequence of what the coordinator said: also the same again has another one
 * @param version to be named when partitions that are not in it are released
 * @param partitions each with the offset that the group has committed, if there is one
 * @param awaitsRelease the coordinator waits for a release
 * @param pending the partitions that must not be started yet, because a transaction may replace
 *     their committed offset
 * @param memberId empty while it is not a member
 */
public record MemberAssignment(
        int incarnation,
        long sequence,
        int version,
        Map<TopicPartition, Optional<GroupOffset>> partitions,
        boolean awaitsRelease,
        Set<TopicPartition> pending,
        String memberId,
        int memberEpoch) {

    /** Before the first one. */
    static final MemberAssignment NONE = empty(0, 0);

    public MemberAssignment {
        partitions = Map.copyOf(partitions);
        pending = Set.copyOf(pending);
    }

    /** Of a consumer that is not a member. */
    static MemberAssignment empty(int incarnation, long sequence) {
        return new MemberAssignment(incarnation, sequence, 0, Map.of(), false, Set.of(), "", 0);
    }

    static MemberAssignment of(
            int incarnation, long sequence, String memberId, SessionLink.Assigned sent) {
        return new MemberAssignment(
                incarnation,
                sequence,
                sent.version(),
                sent.partitions(),
                sent.awaitsRelease(),
                sent.pending(),
                memberId,
                sent.epoch());
    }

    /** Why nothing that was read under it counts for a later incarnation. */
    RejectedException outdated() {
        return new RejectedException(
                ErrorCode.UNKNOWN_MEMBER,
                incarnation == NONE.incarnation
                        ? "this consumer has no partition assignment yet"
                        : "the member that read these records was evicted from the group: its"
                                + " partitions may have been reassigned");
    }
}
