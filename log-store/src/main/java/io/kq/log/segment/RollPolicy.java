package io.kq.log.segment;

import io.kq.protocol.record.RecordBatchHeader;
import java.time.Duration;

/**
 * When a new segment is begun. Pure.
 *
 * @param segmentBytes a segment does not grow over this, unless by a single batch
 * @param segmentAge a segment whose first batch is older takes no more
 */
public record RollPolicy(long segmentBytes, Duration segmentAge) {

    /** In a log with this many segments, timestamps roll only a segment that is not small. */
    public static final int MANY_SEGMENTS = 100;

    private static final long SMALL_SEGMENT_BYTES = 1 << 20;

    /** Whether a batch of {@code batchBytes} goes into a new segment, by size or by arrival. */
    public boolean rollsBefore(int batchBytes, Segment active, long nowMillis) {
        long size = active.sizeBytes();
        if (size == 0) {
            return false;
        }
        return size + batchBytes > segmentBytes
                || nowMillis - active.startedMillis() >= segmentAge.toMillis();
    }

    /** Whether timestamps may roll the log now. Widely spread ones must not cost a file each. */
    public static boolean allowsTimestampRoll(int segmentCount, long activeBytes) {
        return segmentCount < MANY_SEGMENTS || activeBytes >= SMALL_SEGMENT_BYTES;
    }

    /**
     * Whether a batch is too late for a segment. A marker never is: it has the broker's time, so
     * each transaction of old records would get a segment.
     *
     * @param firstTimestampMillis of the segment's first batch; negative: it has none
     */
    public boolean isTooLate(RecordBatchHeader batch, long firstTimestampMillis) {
        return firstTimestampMillis >= 0
                && !batch.isControl()
                && batch.maxTimestamp() > firstTimestampMillis
                && batch.maxTimestamp() - firstTimestampMillis > segmentAge.toMillis();
    }
}
