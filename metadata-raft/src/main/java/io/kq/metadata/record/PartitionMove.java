package io.kq.metadata.record;

import io.kq.protocol.TopicIdPartition;
import io.kq.protocol.balance.MoveReason;
import java.util.List;

/**
 * A change of one partition's replicas that keeps their number.
 *
 * @param explanation the facts behind the reason, for people
 * @param partitionBytes the size of one replica when the move was planned
 */
public record PartitionMove(
        TopicIdPartition partition,
        List<Integer> before,
        List<Integer> after,
        MoveReason reason,
        String explanation,
        long partitionBytes) {

    public PartitionMove {
        before = List.copyOf(before);
        after = List.copyOf(after);
    }

    /** The brokers that get a copy; none if only the preferred leader changes. */
    public List<Integer> targets() {
        return after.stream().filter(id -> !before.contains(id)).toList();
    }

    public long copiedBytes() {
        return partitionBytes * targets().size();
    }

    /** The same move from other replicas. */
    public PartitionMove from(List<Integer> replicas) {
        return new PartitionMove(partition, replicas, after, reason, explanation, partitionBytes);
    }
}
