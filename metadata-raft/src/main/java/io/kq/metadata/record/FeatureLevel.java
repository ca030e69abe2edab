package io.kq.metadata.record;

import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;

/**
 * The levels of {@code metadata.version}, which let neighboring releases run together. Only
 * declarations name a level; other code asks for a {@link Capability} or a {@link ChangedDefault}.
 */
public final class FeatureLevel {

    /** The feature that names the metadata records. */
    public static final String METADATA = "metadata.version";

    /**
     * The {@code metadata.version} that a cluster was bootstrapped with, which selects the defaults
     * of its settings. An upgrade does not change it. Clusters from before 0.3.0 do not have it.
     */
    public static final String DEFAULTS = "defaults.version";

    /** The level of a new cluster, and the highest that this version knows. */
    public static final int METADATA_LATEST = 10;

    /** Assumed for a cluster or a node that reports no level. */
    public static final int METADATA_FIRST = 1;

    /** From this one on there are ACLs, quotas, and settings of running brokers. */
    public static final int METADATA_ACLS = 2;

    /** Adds the records that the Kafka protocol needs, such as those of classic groups. */
    public static final int METADATA_KAFKA = 3;

    /** Adds transactions: their coordinator's records, and control batches in partitions. */
    public static final int METADATA_TRANSACTIONS = 4;

    /** Adds the schema registry: its topic, ACLs on subjects, and validation by topic config. */
    public static final int METADATA_SCHEMAS = 5;

    /** Adds the balancer's records and nodes that are only controllers. */
    public static final int METADATA_SCALE = 6;

    /** Adds the records and fields that are new in version 0.3.0. */
    public static final int METADATA_0_3 = 7;

    /** Adds the records and fields that are new in version 0.4.0. */
    public static final int METADATA_0_4 = 8;

    /** Adds the records and fields that are new in version 0.5.0. */
    public static final int METADATA_0_5 = 9;

    /** Adds the records and fields that are new in version 0.6.0. */
    public static final int METADATA_0_6 = 10;

    private FeatureLevel() {}

    /** The first release that supports {@code level}. */
    public static String releaseOf(int level) {
        return switch (level) {
            case METADATA_FIRST, METADATA_ACLS -> "0.1.0";
            case METADATA_KAFKA, METADATA_TRANSACTIONS, METADATA_SCHEMAS, METADATA_SCALE -> "0.2.0";
            case METADATA_0_3 -> "0.3.0";
            case METADATA_0_4 -> "0.4.0";
            case METADATA_0_5 -> "0.5.0";
            case METADATA_0_6 -> "0.6.0";
            default -> throw new IllegalArgumentException("unknown metadata.version " + level);
        };
    }

    /** Whether this version may apply records at such a level. */
    public static boolean isKnown(String feature, int level) {
        return (feature.equals(METADATA) || feature.equals(DEFAULTS)) && level <= METADATA_LATEST;
    }

    /**
     * Rejects an operation that would write something that older nodes cannot read.
     *
     * @param active the cluster's {@code metadata.version}
     * @param feature the subject of the error message, such as "The classic group protocol"
     * @throws RejectedException UPGRADE_NEEDED if {@code active} is below {@code needed}
     */
    public static void require(int needed, int active, String feature) {
        if (active < needed) {
            throw new RejectedException(
                    ErrorCode.UPGRADE_NEEDED,
                    feature
                            + " needs metadata.version "
                            + needed
                            + ", but the cluster is at "
                            + active
                            + ". Upgrade all nodes, then run 'kq cluster upgrade'.");
        }
    }
}
