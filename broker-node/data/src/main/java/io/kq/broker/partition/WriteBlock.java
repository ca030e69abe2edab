package io.kq.broker.partition;

import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.TopicPartition;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Stops a partition's writes while the object store has later uploads than the metadata, because
 * new records would get their offsets. Any thread.
 */
final class WriteBlock {
    private final PartitionTier tier;
    private volatile @Nullable Cause cause;

    private record Cause(long generation, String reason) {}

    WriteBlock(PartitionTier tier) {
        this.tier = tier;
    }

    /** {@code laterUploads} describes what the store has; empty ends the block. */
    void update(long generation, Optional<String> laterUploads) {
        cause = laterUploads.map(reason -> new Cause(generation, reason)).orElse(null);
    }

    boolean isSet() {
        return cause != null;
    }

    /** Throws NOT_READY until the tier that has the later uploads ends. */
    void check(TopicPartition name) {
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
