package io.kq.benchmark.tiered;

import java.time.Duration;

/**
 * The sizes of a run. All tiered rounds together must fit into the 12 GB of the test server.
 *
 * @param rounds the measured rounds of each variant
 * @param segmentBytes of the topics with a history, which determines their size
 * @param readBytes of one remote read. It exceeds a node's cache, so no round finds cached records.
 * @param producedRecords in one round
 * @param latencyLength of one round
 */
record Plan(
        int warmUpRounds,
        int rounds,
        long segmentBytes,
        long readBytes,
        long producedRecords,
        Duration latencyLength) {

    static final Plan FULL = new Plan(2, 5, 128 << 20, 1 << 30, 640 << 10, Duration.ofSeconds(5));
    static final Plan QUICK = new Plan(0, 1, 32 << 20, 384 << 20, 256 << 10, Duration.ofSeconds(3));

    /** No other measurement warms up its nodes. */
    static final Plan TLS = new Plan(6, 5, 128 << 20, 1 << 30, 640 << 10, Duration.ofSeconds(5));
}
