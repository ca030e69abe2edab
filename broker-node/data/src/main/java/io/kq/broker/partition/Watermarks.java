package io.kq.broker.partition;

/**
 * What a reader is told of a partition beside its data.
 *
 * @param highWatermark first offset that is not committed yet
 * @param lastStableOffset first offset of a transaction whose marker is not below the high
 *     watermark, else the high watermark
 * @param logStartOffset first offset that still exists
 * @param source whose watermarks these are
 */
public record Watermarks(
        long highWatermark, long lastStableOffset, long logStartOffset, ReadSource source) {
    /** Exclusive end of what a consumer may read. */
    public long end(Isolation isolation) {
        return isolation == Isolation.READ_COMMITTED ? lastStableOffset : highWatermark;
    }
}
