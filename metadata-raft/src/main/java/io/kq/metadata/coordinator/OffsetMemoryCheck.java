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
 * Checks the offsets of one operation against the shard's memory limit for committed offsets. The
 * limit is needed because a client may store 4 KiB of metadata for each partition of each group. A
 * commit that needs no more memory than the offset it replaces is always accepted, so existing
 * consumers keep working (rule 14). Single thread, single use.
 */
final class OffsetMemoryCheck {

    private final GroupImage group;
    private final ShardLimits limits;
    private final Usage usage;

    /**
     * The memory limit, or -1 until it is needed. Most commits need no more memory, and skip the
     * lookup.
     */
    private long bytesMax = -1;

    private long addedBytes;

    /**
     * Earlier commits of the same batch may be missing from {@code image}. The size limit of a
     * batch bounds the resulting excess.
     */
    OffsetMemoryCheck(ShardImage image, String groupId, ShardLimits limits) {
        this.group = image.groupOrEmpty(groupId);
        // Every path that stores an offset creates this check, so share groups are rejected here.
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

    /** Reserves the memory for an offset, or returns the error if the limit would be exceeded. */
    Optional<RejectedException> take(TopicIdPartition partition, CommittedOffset next) {
        CommittedOffset known = group.offsets().get(partition);
        long growth = next.heldBytes() - (known == null ? 0 : known.heldBytes());
        if (growth > 0 && addedBytes + growth > bytesMax() - usage.used()) {
            return Optional.of(CoordinatorErrors.tooManyOffsets(bytesMax()));
        }
        addedBytes += growth;
        return Optional.empty();
    }

    /**
     * Checks that a transaction's offsets fit. They take memory in addition to the committed
     * offsets until the transaction ends, so the shard may exceed its limit by a quarter.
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
                    CoordinatorErrors.tooManyOffsets(bytesMax()).getMessage());
        }
    }
}
