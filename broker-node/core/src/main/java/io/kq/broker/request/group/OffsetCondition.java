package io.kq.broker.request.group;

import io.kq.metadata.coordinator.ShardOperation;
import io.kq.metadata.shard.CommittedOffset;
import io.kq.metadata.shard.OffsetAuthor;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.TopicIdPartition;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The precondition of a compare-and-set commit: the offsets and metadata that the group must have.
 * It is also met if the group already has the new offsets, so that a retry succeeds.
 */
final class OffsetCondition {

    private final String groupId;
    private final Map<TopicIdPartition, PartitionOffset> before = new HashMap<>();
    private final Map<TopicIdPartition, PartitionOffset> after = new HashMap<>();

    OffsetCondition(
            String groupId,
            List<PartitionOffset> expected,
            List<PartitionOffset> offsets,
            GroupPartitions partitions) {
        this.groupId = groupId;
        expected.forEach(one -> before.put(partitions.resolve(one), one));
        offsets.forEach(one -> after.put(partitions.resolve(one), one));
    }

    <R> ShardOperation<R> guard(ShardOperation<R> commit) {
        return (image, nowMillis) -> {
            Map<TopicIdPartition, CommittedOffset> stored = image.groupOrEmpty(groupId).offsets();
            if (!hasAll(stored, before) && !hasAll(stored, after)) {
                throw new RejectedException(
                        ErrorCode.FAILED_PRECONDITION,
                        "Group '" + groupId + "' does not have the expected offsets.");
            }
            return commit.decide(image, nowMillis);
        };
    }

    private static boolean hasAll(
            Map<TopicIdPartition, CommittedOffset> stored,
            Map<TopicIdPartition, PartitionOffset> wanted) {
        return wanted.entrySet().stream()
                .allMatch(one -> matches(stored.get(one.getKey()), one.getValue()));
    }

    /**
     * Compares a stored offset with one that a client has seen. A client sees a stored EARLIEST as
     * the log start offset, so that matches any offset, and it sees other negative offsets as
     * absent.
     */
    private static boolean matches(@Nullable CommittedOffset stored, PartitionOffset wanted) {
        if (stored == null || !stored.isPosition()) {
            return wanted.offset() == PartitionOffset.UNKNOWN;
        }
        return stored.metadata().equals(wanted.metadata())
                && (wanted.author() == OffsetAuthor.UNKNOWN
                        || stored.author() == OffsetAuthor.UNKNOWN
                        || wanted.author() == stored.author())
                && (stored.offset() == wanted.offset()
                        || stored.offset() == CommittedOffset.EARLIEST);
    }
}
