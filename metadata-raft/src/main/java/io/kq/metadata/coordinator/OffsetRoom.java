package io.kq.metadata.coordinator;

import io.kq.metadata.shard.CommittedOffset;
import io.kq.metadata.shard.GroupImage;
import io.kq.metadata.shard.ShardImage;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.TopicIdPartition;
import io.kq.runtime.Usage;
import java.util.Map;
import java.util.Optional;

/**
 * What the committed offsets of a shard may still take of its voters' memory, while those of one
 * group are judged. Who commits may say 4 KiB of each partition of each group. Whoever takes no
 * more than before always goes on. Single thread, single use.
 */
final class OffsetRoom {

    private final GroupImage group;
    private final ShardLimits limits;
    private final Usage usage;

    /** Looked up at the first growth, which most commits do not cause; -1 until then. */
    private long bytesMax = -1;

    private long addedBytes;

    /** Commits of the same turn are not in {@code image} yet: they are bounded by its entry. */
    OffsetRoom(ShardImage image, String groupId, ShardLimits limits) {
        this.group = image.groupOrEmpty(groupId);
        // Every path that stores an offset asks for room first.
        group.requireCommittedOffsets();
        this.limits = limits;
        this.usage = limits.offsets(image);
    }

    private long bytesMax() {
        if (bytesMax < 0) {
            bytesMax = limits.limit(usage);
        }
        return bytesMax;
    }

    /** Takes the room that it needs; answers why not, if there is none. */
    Optional<RejectedException> take(TopicIdPartition partition, CommittedOffset next) {
        CommittedOffset known = group.offsets().get(partition);
        long more = next.heldBytes() - (known == null ? 0 : known.heldBytes());
        if (more > 0 && addedBytes + more > bytesMax() - usage.used()) {
            return Optional.of(CoordinatorRefusals.tooManyOffsets(bytesMax()));
        }
        addedBytes += more;
        return Optional.empty();
    }

    /**
     * Pending offsets are held beside the committed ones, so they may exceed the limit by a
     * quarter.
     *
     * @throws RejectedException LIMIT_EXCEEDED
     */
    void requirePending(Map<TopicIdPartition, CommittedOffset> offsets) {
        boolean fits = usage.used() < limits.limitWithReserve(usage, 4);
        for (Map.Entry<TopicIdPartition, CommittedOffset> one : offsets.entrySet()) {
            fits &= take(one.getKey(), one.getValue()).isEmpty();
        }
        if (!fits) {
            throw new RejectedException(
                    ErrorCode.LIMIT_EXCEEDED,
                    CoordinatorRefusals.tooManyOffsets(bytesMax()).getMessage());
        }
    }
}
