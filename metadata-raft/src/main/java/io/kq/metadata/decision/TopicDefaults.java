package io.kq.metadata.decision;

import io.kq.protocol.config.MinIsr;

/**
 * The controller's defaults for new topics.
 *
 * @param replicationFactor the default, or {@link #BY_BROKERS}
 * @param minIsr the controller's static {@code min.insync.replicas}, which applies to existing
 *     topics too
 * @param tiering the rules for whether a topic may be tiered
 */
public record TopicDefaults(
        int partitionCount, int replicationFactor, int minIsr, TierConfigs tiering) {

    /** The replication factor that means one replica per broker, up to three. */
    public static final int BY_BROKERS = 0;

    private static final int REPLICATION_FACTOR_MAX = 3;

    /** Creates defaults for a cluster without an object store. */
    public TopicDefaults(int partitionCount, int replicationFactor, int minIsr) {
        this(partitionCount, replicationFactor, minIsr, TierConfigs.NO_STORE);
    }

    /** Creates defaults without an object store or a static {@code min.insync.replicas}. */
    public TopicDefaults(int partitionCount, int replicationFactor) {
        this(partitionCount, replicationFactor, MinIsr.NO_DEFAULT);
    }

    /** Returns the default replication factor in a cluster with this many brokers. */
    public int replicationFactor(int brokerCount) {
        return replicationFactor == BY_BROKERS
                ? Math.max(1, Math.min(REPLICATION_FACTOR_MAX, brokerCount))
                : replicationFactor;
    }
}
