package io.kq.metadata.coordinator;

import io.kq.metadata.group.MemberInfo;
import io.kq.metadata.streams.StreamsJoin;
import java.util.Optional;

/**
 * A request to join a consumer group.
 *
 * @param known the client claims to be a member already. If it was removed, the join is rejected,
 *     so that it learns that it has lost its partitions (rule 4)
 * @param resetsOffsets the client's offset reset policy also applies to new partitions, which
 *     otherwise start at offset 0 (rule 19)
 * @param streams present in the first join of a member of a streams group
 */
public record Membership(
        String groupId,
        String memberId,
        boolean known,
        MemberInfo info,
        boolean resetsOffsets,
        Optional<StreamsJoin> streams) {
    /** Creates a join without a Kafka Streams topology. */
    public Membership(
            String groupId,
            String memberId,
            boolean known,
            MemberInfo info,
            boolean resetsOffsets) {
        this(groupId, memberId, known, info, resetsOffsets, Optional.empty());
    }

    /** Creates the join of a member that reads new partitions from offset 0. */
    public Membership(String groupId, String memberId, boolean known, MemberInfo info) {
        this(groupId, memberId, known, info, false);
    }
}
