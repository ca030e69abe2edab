package io.kq.client.metadata;

import io.kq.client.admin.TierOffset;
import io.kq.protocol.TopicPartition;

/**
 * Asks for an offset of a partition.
 *
 * @param timestampMillis for {@link Kind#TIMESTAMP} only
 */
public record OffsetQuery(TopicPartition partition, Kind kind, long timestampMillis) {

    /** Which offset is meant. */
    public enum Kind {
        /** The first one that still exists. */
        EARLIEST,
        /** The high watermark. */
        LATEST,
        /** The first record that is not older than a timestamp. */
        TIMESTAMP,
        /** The first record with the largest timestamp. */
        MAX_TIMESTAMP,
        EARLIEST_LOCAL,
        LATEST_TIERED,
        EARLIEST_PENDING_UPLOAD;

        public static Kind of(TierOffset offset) {
            return switch (offset) {
                case EARLIEST_LOCAL -> EARLIEST_LOCAL;
                case LATEST_TIERED -> LATEST_TIERED;
                case EARLIEST_PENDING_UPLOAD -> EARLIEST_PENDING_UPLOAD;
            };
        }
    }
}
