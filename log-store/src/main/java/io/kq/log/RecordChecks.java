package io.kq.log;

import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.config.TopicConfig;
import io.kq.protocol.record.BatchViolation;
import io.kq.protocol.record.CompressionCodec;
import io.kq.protocol.record.RecordBatchHeader;
import io.kq.protocol.record.RecordScanner;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/** Validates the individual records of a producer's batch. Stateless. */
final class RecordChecks {

    /** With more invalid records than this, the error lists none and applies to all. */
    private static final int LISTED_RECORDS_MAX = 100;

    static final int UNLIMITED_BYTES =
            Integer.parseInt(TopicConfig.MAX_DECOMPRESSED_MESSAGE_BYTES.defaultValue());

    /**
     * A summary of a valid batch's records.
     *
     * @param maxTimestamp the largest create time, at least -1
     * @param inSequence whether the offset deltas count from 0
     * @param scheduled whether one of them has a delivery time
     */
    record Summary(long maxTimestamp, boolean inSequence, boolean scheduled) {}

    private RecordChecks() {}

    /**
     * Whether the topic's limit on record size applies to this batch. As in Kafka, it applies only
     * to compressed batches.
     */
    static boolean limitsSize(RecordBatchHeader header, LogConfig config) {
        return config.recordBytesMax() < UNLIMITED_BYTES
                && header.codecId() != CompressionCodec.NONE.id();
    }

    /**
     * Checks the uncompressed records of a batch.
     *
     * @throws RejectedException CORRUPT_BATCH; INVALID_ARGUMENT for a missing key, an oversized
     *     record or a timestamp out of bounds, with the indexes of all such records
     */
    static Summary check(
            RecordBatchHeader header, ByteBuffer records, LogConfig config, long nowMillis) {
        boolean bounded = config.timestampType() == LogConfig.TimestampType.CREATE_TIME;
        TimestampBounds bounds = config.timestampBounds();
        long maxTimestamp = TimestampBounds.NO_TIMESTAMP;
        boolean inSequence = true;
        int bytesMax = limitsSize(header, config) ? config.recordBytesMax() : Integer.MAX_VALUE;
        RejectedException first = null;
        List<String> invalid = new ArrayList<>();
        RecordScanner scanner = new RecordScanner(header, records);
        while (scanner.advance()) {
            long timestamp = scanner.timestampMillis();
            maxTimestamp = Math.max(maxTimestamp, timestamp);
            inSequence &= scanner.isInSequence();
            boolean lacksKey = config.compacted() && !scanner.hasKey();
            boolean oversized = scanner.sizeBytes() > bytesMax;
            if (!lacksKey && !oversized && (!bounded || bounds.allows(timestamp, nowMillis))) {
                continue;
            }
            int index = scanner.index();
            if (first == null && oversized) {
                first = oversized(index, scanner.sizeBytes(), bytesMax);
            } else if (first == null) {
                first =
                        lacksKey
                                ? AppendChecks.keyMissing(index)
                                : bounds.violated(
                                        "record " + index + " of the batch", timestamp, nowMillis);
            }
            if (invalid.size() == LISTED_RECORDS_MAX) {
                throw first;
            }
            invalid.add(Integer.toString(index));
        }
        if (first != null) {
            throw first.with(BatchViolation.RECORD_INDEXES, String.join(",", invalid));
        }
        return new Summary(maxTimestamp, inSequence, scanner.sawDeliveryTime());
    }

    private static RejectedException oversized(int index, int bytes, int bytesMax) {
        return new RejectedException(
                ErrorCode.INVALID_ARGUMENT,
                "record "
                        + index
                        + " of the batch has "
                        + bytes
                        + " bytes when decompressed, and max.decompressed.message.bytes is "
                        + bytesMax);
    }
}
