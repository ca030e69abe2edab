package io.kq.broker.history;

import io.kq.protocol.TopicIdPartition;
import java.util.Map;

/**
 * What one node has moved since it was started.
 *
 * @param partitions those that it leads, and whose end it may tell
 */
public record NodeTraffic(
        long recordsIn,
        long bytesIn,
        long recordsOut,
        long bytesOut,
        Map<TopicIdPartition, Extent> partitions) {

    /** The same without the partitions. */
    public NodeTraffic totals() {
        return new NodeTraffic(recordsIn, bytesIn, recordsOut, bytesOut, Map.of());
    }

    /**
     * A partition's log.
     *
     * @param start first offset that there is
     * @param end the high watermark
     */
    public record Extent(long start, long end, long sizeBytes) {

        /** Records that a group has not committed and that are still there. */
        long lagOf(long committed) {
            return Math.max(0, end - Math.max(start, committed));
        }
    }
}
