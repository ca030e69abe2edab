package io.kq.metadata.coordinator;

import io.kq.metadata.shard.CommittedOffset;
import io.kq.metadata.shard.GroupImage;
import io.kq.metadata.shard.ShardImage;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.TopicIdPartition;
import java.util.Map;
import java.util.Optional;

/**
 * What the committed offsets of a shard may still take of its voters' memory, while those of one
 * group are judged. Who commits may say 4 KiB of each partition of each group. Whoever takes no
 * more than before always goes on. Single thread, single use.
 */
final class OffsetRoom {

    private final GroupImage group;
    private final long bytesMax;
    private final long usedBytes;
    private long leftBytes;

    /** Commits of the same turn are not in {@code image} yet: they are bounded by its entry. */
    OffsetRoom(ShardImage image, String groupId, long bytesMax) {
        this.group = image.groupOrEmpty(groupId);
        this.bytesMax = bytesMax;
        this.usedBytes = image.offsetBytes();
        this.leftBytes = bytesMax - usedBytes;
    }

    /** Takes the room that it needs; answers why not, if there is none. */
    Optional<RejectedException> take(TopicIdPartition partition, CommittedOffset next) {
        CommittedOffset known = group.offsets().get(partition);
        long more = next.heldBytes() - (known == null ? 0 : known.heldBytes());
        if (more > 0 && more > leftBytes) {
            return Optional.of(CoordinatorRefusals.tooManyOffsets(bytesMax));
        }
        leftBytes -= more;
        return Optional.empty();
    }

    /**
     * Pending offsets are held beside the committed ones, so they may exceed the limit by a
     * quarter.
     *
     * @throws RejectedException LIMIT_EXCEEDED
     */
    void requirePending(Map<TopicIdPartition, CommittedOffset> offsets) {
        boolean fits = usedBytes - bytesMax < bytesMax / 4;
        for (Map.Entry<TopicIdPartition, CommittedOffset> one : offsets.entrySet()) {
            fits &= take(one.getKey(), one.getValue()).isEmpty();
        }
        if (!fits) {
            throw new RejectedException(
                    ErrorCode.LIMIT_EXCEEDED,
                    CoordinatorRefusals.tooManyOffsets(bytesMax).getMessage());
        }
    }
}
