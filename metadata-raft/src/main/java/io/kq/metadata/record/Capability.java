package io.kq.metadata.record;

import io.kq.protocol.backup.ClusterBackup;

/**
 * What a cluster may store or do only from some {@code metadata.version} on, because older nodes
 * cannot read or honor it. Code asks for a capability, never for a level. The upgrade notes are
 * generated from this list.
 *
 * <p>The level of a released capability never changes. Add a new one at {@link
 * FeatureLevel#METADATA_LATEST}, written as a number.
 */
public enum Capability {
    ACLS(2, "ACLs"),
    QUOTAS(2, "quotas"),
    DYNAMIC_BROKER_CONFIGS(2, "dynamic broker settings"),

    CLASSIC_GROUPS(3, "classic consumer groups (the default of Kafka clients)"),
    SCRAM_USERS(3, "SCRAM users"),
    GROUP_CONFIGS(3, "[group configs](group-configs.md#consumer-groups)"),
    LARGE_BATCHES(3, "batches above 4,128,768 bytes"),
    UNCLEAN_ELECTIONS(3, "automatic unclean elections"),
    KAFKA_TOPIC_CONFIGS(3, "[some topic configs](#from-010)"),

    TRANSACTIONS(4, "[transactions](../develop/transactions.md)"),

    SCHEMA_REGISTRY(
            5,
            "the [schema registry](../develop/schemas.md), ACLs on subjects and broker-side"
                    + " validation"),

    BALANCER(6, "the [balancer](../operate/balancing.md)"),
    CONTROLLER_ONLY_NODES(6, "[controller-only nodes](../operate/quorum.md#dedicated-controllers)"),
    FOLLOWER_READS(6, "[follower reads](consistency.md#follower-reads)"),

    SHARE_GROUPS(7, "share groups"),
    TIERED_STORAGE(7, "[tiered storage](../operate/tiered-storage.md)"),
    TOPIC_DEFAULTS(7, "[topic defaults](topic-defaults.md#topic-defaults)"),
    WIDER_SIZE_RANGES(7, "`max.message.bytes` above 50 MiB"),
    NEGATIVE_OFFSETS(7, "negative committed offsets"),
    DECOY_SECRET(7, "the SCRAM decoy secret"),
    PROTOBUF_EDITIONS(7, "Protobuf groups and editions"),
    EXTENDED_ACLS(7, "ACLs with hosts or other principal types"),
    PATTERN_AUTHORIZATION(7, "subscription patterns that match only readable topics"),
    REQUEST_QUOTAS(7, "request and mutation quotas"),
    OFFSETS_TOPIC(7, "`__consumer_offsets`"),
    LOG_HISTORIES(
            7,
            "what a [comparison of logs](../internals/replication.md#histories) needs after volumes"
                    + " are restored"),

    MIRRORS(8, "[mirrors](../operate/mirroring.md)"),
    CONTINUOUS_BACKUP(8, "the [continuous backup](../operate/backup.md)"),
    RECORDED_RETENTION(8, "backups that record the retention"),
    RECORDED_LOG_ENDS(8, "backups that record each log's end"),
    CLUSTER_HEARTBEAT(8, "the cluster's heartbeat in its bucket"),
    RESTORABLE_TOPICS(8, "restoring deleted topics"),
    USER_GROUPS(8, "user groups"),
    SIGN_OUTS(8, "sign-outs from single sign-on"),
    INFERRED_LOG_STARTS(8, "recorded log starts that may come from lost segments"),
    FREQUENT_PINGS(8, "more frequent pings between nodes"),
    JOB_SCHEDULING(
            8,
            "in queues, fair delivery, delayed jobs, order per key and backoffs outside a"
                    + " partition's limit"),
    LONG_LOCKS(8, "record locks above 60 s by default"),
    RETRY_DELAYS(8, "retry delays that a worker sets or an operator ends"),
    SYNCED_SHARE_STATE(8, "synced queue state"),
    DEAD_LETTER_AUTHORS(8, "the recorded author of a dead-letter topic config"),
    ACKNOWLEDGEMENTS_BY_TOPIC_ID(8, "acknowledgements that are forwarded by topic id"),

    FINISHED_JOBS(9, "finished jobs in a queue's position"),
    RETENTION_HOLDS(9, "the hold on retention for delayed jobs"),
    UNSENT_RECORDS(9, "the return of unsent jobs to a new leader"),
    DELETED_TOPIC_POSITIONS(9, "positions of deleted topics"),
    POINT_IN_TIME_RESTORE(9, "`kq topics restore --at`"),
    PURGES(9, "purges"),
    PARTIAL_RESTORE_POINTS(9, "partial restore points"),
    BACKUP_SETTINGS(9, "`remote.backup.keep.deleted` and `remote.backup.compaction.wait`"),
    PADDED_OBJECTS(9, "repaired objects with padding"),
    OBJECT_LOCK_MARK(9, "the mark of a locked bucket"),
    DISK_DEMOTION(9, "the demotion of slow disks"),
    ADDRESS_RANGES(9, "address ranges in ACLs"),
    KAFKA_4_4_TOPIC_CONFIGS(
            9,
            "Kafka 4.4's topic configs `max.decompressed.message.bytes` and `remote.copy.lag.*`"),
    OFFSET_AUTHORS(9, "the authors of offsets"),
    MIRROR_SKIPPED_CONFIGS(9, "mirrors that skip configs"),
    MIRROR_SAFEGUARDS(
            9,
            "in mirrors, retention and compaction that wait for the source's configs, schemas that"
                + " are copied after a failover, raised retentions with `--keep-deleted`, and the"
                + " differences that `failover` lists"),

    STREAMS_GROUPS(10, "[streams groups](../develop/integrations.md#streams-groups)"),
    OFFSET_RETENTION_TIMES(10, "the retention time of OffsetCommit v2 to v4"),
    IP_QUOTAS(10, "quotas of IP addresses"),
    TOPIC_POLICY(10, "`topic.policy.*` as runtime broker settings"),
    CONNECTION_LIMITS(
            10,
            "`max.connections.per.ip`, its overrides and `max.connection.creation.rate` as runtime"
                    + " broker settings"),
    RECORDED_JOB_HOLDS(10, "recorded holds on jobs"),
    CONTROLLER_TERMS(10, "the detection of rolled-back metadata"),
    RESTORED_PRODUCERS(10, "the protection of a restored topic's producers"),
    OWN_PRODUCER_IDS(10, "the strict check of retries under low producer ids"),
    OBJECT_TRIMMING(10, "purges within an object"),
    PURGE_AUTHORS(10, "purges that name their cluster"),
    RECORDED_EXPIRY(10, "recorded expiry in the bucket"),
    MIRROR_ACCESS_DECISIONS(10, "a mirror's accepted differences"),
    DYNAMIC_DECOMPRESSION_LIMIT(10, "`max.decompressed.message.bytes` as a runtime broker setting");

    private final int level;
    private final String description;

    Capability(int level, String description) {
        this.level = level;
        this.description = description;
    }

    /** The lowest {@code metadata.version} that has it. */
    public int level() {
        return level;
    }

    /** A phrase for the upgrade notes, in Markdown. */
    public String description() {
        return description;
    }

    public boolean isSupportedAt(int metadataVersion) {
        return metadataVersion >= level;
    }

    /** Whether the cluster had it when the backup was taken. */
    public boolean isSupportedBy(ClusterBackup backup) {
        return isSupportedAt(backup.rules().featureLevels().getOrDefault(FeatureLevel.METADATA, 0));
    }

    /**
     * Rejects an operation that needs this capability in a cluster that lacks it.
     *
     * @param subject the subject of the error message, such as "The classic group protocol"
     * @throws io.kq.protocol.RejectedException UPGRADE_NEEDED
     */
    public void require(int metadataVersion, String subject) {
        FeatureLevel.require(level, metadataVersion, subject);
    }
}
