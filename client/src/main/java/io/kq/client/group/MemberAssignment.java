package io.kq.client.group;

import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.TopicPartition;
import java.util.Map;
import java.util.Optional;

/**
 * All that a member may read.
 *
 * @param incarnation of the member: grows each time it has to begin anew, and then all that it had
 *     before is lost
 * @param sequence of what the coordinator said: also the same again has another one
 * @param version to be named when partitions that are not in it are released
 * @param partitions each with the offset that the group has committed, if there is one
 * @param awaitsRelease the coordinator waits for a release
 */
public record MemberAssignment(
        int incarnation,
        long sequence,
        int version,
        Map<TopicPartition, Optional<GroupOffset>> partitions,
        boolean awaitsRelease) {

    /** Before the first one. */
    static final MemberAssignment NONE = new MemberAssignment(0, 0, 0, Map.of(), false);

    public MemberAssignment {
        partitions = Map.copyOf(partitions);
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
