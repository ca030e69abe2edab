package io.kq.client.admin;

import java.util.Map;

/**
 * A node's traffic counters since it started, for the partitions that it led. To compute rates,
 * compare two readings.
 *
 * @param uptimeMillis the node's uptime when it read the counters; if this decreases, the node has
 *     restarted and its counters were reset
 * @param topics the topics that had traffic, by name
 */
public record TrafficCounts(
        int nodeId, long uptimeMillis, Traffic total, Map<String, Traffic> topics) {

    public TrafficCounts {
        topics = Map.copyOf(topics);
    }

    /**
     * Records and bytes, in from producers and out to consumers.
     *
     * @param recordsOut in a compacted log, this counts offsets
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
