package io.kq.metadata.decision;

import io.kq.protocol.config.MinIsr;

/**
 * What a topic gets that is created without saying how many partitions or replicas.
 *
 * @param replicationFactor 0: as many as there are brokers, but no more than three
 * @param minIsr the controller's static {@code min.insync.replicas}, which applies to existing
 *     topics too
 * @param tiering whether a topic may be tiered
 */
public record TopicDefaults(
        int partitionCount, int replicationFactor, int minIsr, TierConfigs tiering) {

    /** {@link #replicationFactor} that follows the number of brokers. */
    public static final int BY_BROKERS = 0;

    private static final int REPLICATION_FACTOR_MAX = 3;

    /** Without an object store. */
    public TopicDefaults(int partitionCount, int replicationFactor, int minIsr) {
        this(partitionCount, replicationFactor, minIsr, TierConfigs.NO_STORE);
    }

    /** Without a static {@code min.insync.replicas}. */
    public TopicDefaults(int partitionCount, int replicationFactor) {
        this(partitionCount, replicationFactor, MinIsr.NO_DEFAULT);
    }

    /** Replicas of a topic that is created now. */
    public int replicationFactor(int brokerCount) {
        return replicationFactor == BY_BROKERS
                ? Math.max(1, Math.min(REPLICATION_FACTOR_MAX, brokerCount))
                : replicationFactor;
    }
}
