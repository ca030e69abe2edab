package io.kq.metadata.record;

import io.kq.protocol.backup.ClusterBackup;

/**
 * Behavior that a release changed only for the clusters that it or a later release creates. An
 * upgrade never turns it on. The upgrade notes are generated from this list.
 *
 * <p>The changed default of a setting is declared with its key instead ({@code
 * ConfigKey.defaultSince}). It is listed here too only if this module, which cannot see the keys,
 * applies it.
 */
public enum ChangedDefault {
    ALL_LATE_COMMITS_RECORDED(
            FeatureLevel.METADATA_0_3,
            "After a crash of all nodes and a lost disk, a former leader's uncommitted records"
                    + " do not force an unclean election."),
    CLIENT_FINDINGS(
            FeatureLevel.METADATA_0_4,
            "Health reports the findings `group_stalled` and `clients_resuming`."),
    LONGEST_RETENTION(
            FeatureLevel.METADATA_0_4,
            "The longest `log.retention` of all brokers applies. In older clusters each broker"
                    + " applies its own, so keep it equal on all brokers."),
    STATE_TOPIC_FOLLOWS_CLUSTER(
            FeatureLevel.METADATA_0_4,
            "The state topic of queues takes its replicas and min ISR from the cluster, unless its"
                    + " own settings are set."),
    /** The default of {@code remote.deleted.topic.retention}, which the controller applies. */
    DELETED_TOPICS_KEPT(FeatureLevel.METADATA_0_4, ""),
    /** The default of {@code remote.backup.keep.deleted}, which the controller applies. */
    BACKUP_KEEPS_DELETED(FeatureLevel.METADATA_0_5, ""),
    SLOW_DISK_FINDING(
            FeatureLevel.METADATA_0_5,
            "Health reports `directory_slow` also without `disk.slow.demotion.enable`."),
    SEGMENT_AGE_BY_TIMESTAMP(
            FeatureLevel.METADATA_0_6,
            "`segment.ms` and `max.compaction.lag.ms` count by record timestamps, and a quiet"
                    + " topic's active segment is left uncompacted, as in Kafka."),
    /** The default of {@code group.share.retention.strict.enable}. */
    STRICT_JOB_HOLDS(FeatureLevel.METADATA_0_6, ""),
    /** The default of {@code producer.retry.strict.enable}. */
    STRICT_RETRIES(FeatureLevel.METADATA_0_6, ""),
    UNSUBSCRIBED_OFFSETS_EXPIRE(
            FeatureLevel.METADATA_0_6,
            "`offsets.retention` expires the offsets of topics that a running group has left.");

    private final int level;
    private final String description;

    ChangedDefault(int level, String description) {
        this.level = level;
        this.description = description;
    }

    /** The lowest {@linkplain FeatureLevel#DEFAULTS bootstrap level} that has it. */
    public int level() {
        return level;
    }

    /** Whether the cluster of the backup has it. */
    public boolean appliesTo(ClusterBackup backup) {
        return backup.rules().featureLevels().getOrDefault(FeatureLevel.DEFAULTS, 0) >= level;
    }

    /** What a new cluster does, in Markdown. Empty if a setting's key describes it. */
    public String description() {
        return description;
    }
}
