package io.kq.broker.partition;

import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.TopicPartition;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Rejects a partition's writes while the object store has uploads that the metadata does not know,
 * for example after the disks were restored from a snapshot. New records would otherwise reuse the
 * offsets of the uploaded ones. It also rejects them while that is neither ruled out nor recorded
 * as possible. Any thread may call it.
 */
final class WriteBlock {
    private final PartitionTier tier;
    private final BooleanSupplier startIsUnrecorded;
    private volatile @Nullable Cause cause;

    private record Cause(long generation, String reason) {}

    WriteBlock(PartitionTier tier, BooleanSupplier startIsUnrecorded) {
        this.tier = tier;
        this.startIsUnrecorded = startIsUnrecorded;
    }

    /**
     * Sets or clears the block.
     *
     * @param generation identifies the topic's set of objects that was compared, which is new each
     *     time tiering is turned on
     * @param laterUploads describes the unknown uploads, for the error message; empty clears the
     *     block
     */
    void update(long generation, Optional<String> laterUploads) {
        cause = laterUploads.map(reason -> new Cause(generation, reason)).orElse(null);
    }

    boolean isSet() {
        return cause != null;
    }

    /**
     * Throws NOT_READY if writes are blocked. A block no longer applies once the metadata has
     * stopped pointing to the set of objects for which it was set.
     */
    void check(TopicPartition name) {
        if (startIsUnrecorded.getAsBoolean()) {
            throw new RejectedException(
                    ErrorCode.NOT_READY,
                    name
                            + " takes no writes until its disk has room for the file"
                            + " unconfirmed-start, or the object store has been checked");
        }
        Cause found = cause;
        if (found != null
                && tier.image()
                        .get()
                        .tiers()
                        .pointer(tier.id())
                        .filter(now -> now.generation() == found.generation())
                        .isPresent()) {
            throw new RejectedException(
                    ErrorCode.NOT_READY, name + " takes no writes: " + found.reason());
        }
    }
}
