package io.kq.broker.partition;

/**
 * The offsets that a consumer receives with a partition's records.
 *
 * @param highWatermark first offset that is not committed yet
 * @param lastStableOffset first offset of a transaction whose marker is not below the high
 *     watermark, else the high watermark
 * @param logStartOffset first offset that still exists
 * @param source the role of the replica that reports them
 */
public record Watermarks(
        long highWatermark, long lastStableOffset, long logStartOffset, ReadSource source) {
    /** Exclusive end of what a consumer may read. */
    public long end(Isolation isolation) {
        return isolation == Isolation.READ_COMMITTED ? lastStableOffset : highWatermark;
    }
}
