package io.kq.broker.health;

import java.util.Locale;

/**
 * Everything the health model can find, in the order in which it is reported: worst first, and
 * causes before their consequences. The lower-case names are public: they appear in the API, in
 * JSON output and as metric labels.
 */
public enum FindingKind {
    NO_CONTROLLER(Severity.CRITICAL, Area.QUORUM),
    SHARD_NO_MAJORITY(Severity.CRITICAL, Area.SHARDS),
    SHARD_NO_LEADER(Severity.CRITICAL, Area.SHARDS),
    PARTITION_UNDECIDED(Severity.CRITICAL, Area.PARTITIONS),
    PARTITION_OFFLINE(Severity.CRITICAL, Area.PARTITIONS),
    REPLICA_HALTED(Severity.CRITICAL, Area.PARTITIONS),
    REPLICA_STOPPED(Severity.CRITICAL, Area.PARTITIONS),
    UNDER_MIN_ISR(Severity.CRITICAL, Area.PARTITIONS),
    MIN_ISR_TOO_HIGH(Severity.CRITICAL, Area.PARTITIONS),
    DIRECTORY_FAILED(Severity.CRITICAL, Area.DISKS),
    DIRECTORY_FULL(Severity.CRITICAL, Area.DISKS),
    DIRECTORY_STALLED(Severity.CRITICAL, Area.DISKS),
    REMOTE_OBJECT_DAMAGED(Severity.CRITICAL, Area.PARTITIONS),
    CODEC_UNAVAILABLE(Severity.CRITICAL, Area.NODES),
    WORK_OVERDUE(Severity.CRITICAL, Area.NODES),
    DIRECTORY_SLOW(Severity.WARNING, Area.DISKS),
    NODE_UNREACHABLE(Severity.WARNING, Area.NODES),
    BROKER_DOWN(Severity.WARNING, Area.NODES),
    BROKER_UNRESPONSIVE(Severity.WARNING, Area.NODES),
    NODE_ISOLATED(Severity.WARNING, Area.QUORUM),
    VOTER_DOWN(Severity.WARNING, Area.QUORUM),
    VOTER_LAGGING(Severity.WARNING, Area.QUORUM),
    SINGLE_VOTER(Severity.WARNING, Area.QUORUM),
    SHARD_VOTERS_DIFFER(Severity.WARNING, Area.SHARDS),
    SHARD_VOTER_DOWN(Severity.WARNING, Area.SHARDS),
    INDEX_UNAVAILABLE(Severity.WARNING, Area.DISKS),
    REPLICA_DAMAGED(Severity.WARNING, Area.DISKS),
    REPLICA_UNREPAIRED(Severity.WARNING, Area.DISKS),
    STRAY_LOGS(Severity.WARNING, Area.DISKS),
    INTERNAL_ERROR(Severity.WARNING, Area.NODES),
    REMOTE_STORAGE_FAILING(Severity.WARNING, Area.DISKS),
    REMOTE_STORAGE_BLOCKED(Severity.WARNING, Area.DISKS),
    RESTORE_POINT_STALE(Severity.WARNING, Area.DISKS),
    BACKUP_INCOMPLETE(Severity.WARNING, Area.DISKS),
    BACKUP_SET_ASIDE(Severity.WARNING, Area.DISKS),
    BACKUP_DOWNLOADING(Severity.WARNING, Area.PARTITIONS),
    LOGS_OPENING(Severity.WARNING, Area.NODES),
    UNDER_REPLICATED(Severity.WARNING, Area.PARTITIONS),
    MOVE_STALLED(Severity.WARNING, Area.PARTITIONS),
    MIRROR_STOPPED(Severity.WARNING, Area.PARTITIONS),
    MIRROR_FAILING(Severity.WARNING, Area.PARTITIONS),
    MIRROR_LATE_WRITES(Severity.WARNING, Area.PARTITIONS),
    MIRROR_ACCESS(Severity.WARNING, Area.PARTITIONS),
    DEAD_LETTERS_FAILING(Severity.WARNING, Area.PARTITIONS),
    QUEUE_STALLED(Severity.WARNING, Area.PARTITIONS),
    JOBS_UNREADABLE(Severity.WARNING, Area.PARTITIONS),
    JOBS_AT_RISK(Severity.WARNING, Area.PARTITIONS),
    JOBS_FILL_PARTITION(Severity.WARNING, Area.PARTITIONS),
    HOLDS_ENDANGER_DISK(Severity.WARNING, Area.DISKS),
    GROUP_STALLED(Severity.WARNING, Area.SHARDS),
    CLIENTS_RESUMING(Severity.WARNING, Area.SHARDS),
    STORE_FULL(Severity.WARNING, Area.NODES),
    RETENTION_DIFFERS(Severity.WARNING, Area.NODES),
    BROKER_LACKS_LISTENER(Severity.WARNING, Area.NODES),
    CONTROLLER_LACKS_LISTENER(Severity.WARNING, Area.NODES),
    NEWER_NODE_PROBLEM(Severity.WARNING, Area.NODES),
    GROUP_WAITING(Severity.NOTE, Area.SHARDS),
    STREAMS_NOT_READY(Severity.NOTE, Area.SHARDS),
    LOCKS_INHERITED(Severity.NOTE, Area.PARTITIONS),
    RETENTION_HELD(Severity.NOTE, Area.PARTITIONS),
    NO_USERS(Severity.NOTE, Area.NODES),
    CLIENTS_TOO_OLD(Severity.NOTE, Area.NODES),
    TOKEN_KEYS_UNUSABLE(Severity.NOTE, Area.NODES),
    KEYTAB_UNUSABLE(Severity.NOTE, Area.NODES),
    KEYTAB_OUTDATED(Severity.NOTE, Area.NODES),
    STORE_NEARLY_FULL(Severity.NOTE, Area.NODES),
    REMOTE_STORAGE_READ_ONLY(Severity.NOTE, Area.DISKS),
    TOPICS_UNPROTECTED(Severity.NOTE, Area.DISKS),
    SCRUB_OVERDUE(Severity.NOTE, Area.DISKS),
    INTERNAL_TOPIC_FRAGILE(Severity.NOTE, Area.PARTITIONS),
    BROKER_DRAINED(Severity.NOTE, Area.NODES),
    NO_BROKERS(Severity.NOTE, Area.NODES),
    ZONE_UNKNOWN(Severity.NOTE, Area.NODES),
    CONTROLLER_NOT_VOTER(Severity.NOTE, Area.QUORUM),
    EVEN_VOTERS(Severity.NOTE, Area.QUORUM),
    SINGLE_REPLICA(Severity.NOTE, Area.PARTITIONS);

    /** How bad a finding is. */
    public enum Severity {
        /** Something cannot be read, written or changed. */
        CRITICAL,
        /** Everything works, with less redundancy or speed than configured. */
        WARNING,
        /** Advice. The cluster is still healthy. */
        NOTE
    }

    /** The check of {@code kq doctor} that shows a finding. */
    public enum Area {
        QUORUM,
        SHARDS,
        NODES,
        PARTITIONS,
        DISKS
    }

    private final Severity severity;
    private final Area area;

    FindingKind(Severity severity, Area area) {
        this.severity = severity;
        this.area = area;
    }

    public Severity severity() {
        return severity;
    }

    public Area area() {
        return area;
    }

    /** The public name, such as {@code shard_no_leader}. */
    public String code() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** Whether a starting node that finds this about itself is not ready. */
    boolean blocksReadiness() {
        return this == CODEC_UNAVAILABLE || this == INDEX_UNAVAILABLE || this == LOGS_OPENING;
    }

    /** Whether it routinely lasts a moment: after bootstrap, topic creation or a voter change. */
    boolean isOftenBrief() {
        return this == LOGS_OPENING
                || this == SHARD_NO_LEADER
                || this == RETENTION_DIFFERS
                || this == SHARD_VOTER_DOWN
                || this == SHARD_VOTERS_DIFFER;
    }
}
