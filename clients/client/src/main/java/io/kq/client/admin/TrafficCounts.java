package io.kq.client.admin;

import java.util.Map;

/**
 * What has gone through one node since its start, of the partitions that it led. Who asks twice
 * knows the rates.
 *
 * @param uptimeMillis when it was counted, since the node's start; less than before: it was started
 *     anew, and counts from 0
 * @param topics by name, those that had any
 */
public record TrafficCounts(
        int nodeId, long uptimeMillis, Traffic total, Map<String, Traffic> topics) {

    public TrafficCounts {
        topics = Map.copyOf(topics);
    }

    /**
     * Records and bytes, in from producers and out to consumers.
     *
     * @param recordsOut where compaction has been, offsets
     */
    public record Traffic(long recordsIn, long bytesIn, long recordsOut, long bytesOut) {

        public static final Traffic NONE = new Traffic(0, 0, 0, 0);

        public Traffic plus(Traffic other) {
            return new Traffic(
                    recordsIn + other.recordsIn,
                    bytesIn + other.bytesIn,
                    recordsOut + other.recordsOut,
                    bytesOut + other.bytesOut);
        }
    }
}
