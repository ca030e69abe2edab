package io.kq.log.segment;

import io.kq.protocol.record.RecordBatchHeader;
import java.time.Duration;

/**
 * Decides when a log rolls a new segment. Pure.
 *
 * @param segmentBytes the size limit of a segment, which only a single oversized batch exceeds
 * @param segmentAge a segment is rolled when its first batch is older than this
 */
public record RollPolicy(long segmentBytes, Duration segmentAge) {

    /**
     * Once a log has this many segments, record timestamps roll the active segment only if it has
     * at least {@link #SMALL_SEGMENT_BYTES}.
     */
    public static final int MANY_SEGMENTS = 100;

    private static final long SMALL_SEGMENT_BYTES = 1 << 20;

    /** Whether a batch of {@code batchBytes} needs a new segment, by size or by wall-clock age. */
    public boolean rollsBefore(int batchBytes, Segment active, long nowMillis) {
        long size = active.sizeBytes();
        if (size == 0) {
            return false;
        }
        return size + batchBytes > segmentBytes
                || nowMillis - active.startedMillis() >= segmentAge.toMillis();
    }

    /**
     * Whether timestamps may roll the log now. The limit keeps widely spread timestamps from
     * creating a file per batch.
     */
    public static boolean allowsTimestampRoll(int segmentCount, long activeBytes) {
        return segmentCount < MANY_SEGMENTS || activeBytes >= SMALL_SEGMENT_BYTES;
    }

    /**
     * Whether a batch's timestamp is more than the segment age after that of the segment's first
     * batch. Markers are exempt: they carry the broker's time, so each transaction of old records
     * would roll a segment.
     *
     * @param firstTimestampMillis the timestamp of the segment's first batch; negative if it has
     *     none
     */
    public boolean isTooLate(RecordBatchHeader batch, long firstTimestampMillis) {
        return firstTimestampMillis >= 0
                && !batch.isControl()
                && batch.maxTimestamp() > firstTimestampMillis
                && batch.maxTimestamp() - firstTimestampMillis > segmentAge.toMillis();
    }
}
