package io.kq.metadata.controller;

/**
 * A node's report on the health of its disks, which it judges by comparing their latency with its
 * peers'.
 *
 * @param directory the data directory that is slow or stalled; empty if none is
 * @param blocked whether a write is overdue, so that the node's event loops may be stuck. The node
 *     knows this seconds before it can determine the condition.
 */
public record DiskReport(
        int nodeId, long brokerEpoch, Condition condition, String directory, boolean blocked) {
    /** The state of the node's disks, which determines what the voters do about it. */
    public enum Condition {
        HEALTHY,
        /** The controller demotes the node: it moves leaderships away from it. */
        SLOW,
        /**
         * The controller fences the node, and the other voters replace it as the leader of its Raft
         * groups.
         */
        STALLED
    }
}
