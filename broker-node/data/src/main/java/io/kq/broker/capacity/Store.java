package io.kq.broker.capacity;

import io.kq.runtime.heap.HeapCost;
import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;

/**
 * Everything that clients can make a node keep, up to a limit. The lower-case names are public:
 * they are metric labels.
 */
public enum Store {
    SHARED_HEAP(
            "stores that share the heap",
            Unit.BYTES,
            AtLimit.REJECTS,
            "new partitions, groups, offsets, transactional ids, ACLs and schemas are rejected",
            "delete unused topics and groups, or give the node more heap (KQ_HEAP_OPTS);"
                    + " max.store.bytes follows the heap unless it is set"),
    OFFSETS(
            "committed offsets of a coordination shard",
            Unit.BYTES,
            AtLimit.REJECTS,
            "groups cannot commit an offset for a new partition",
            "delete unused groups, set offsets.retention, or give the voters more heap"
                    + " (KQ_HEAP_OPTS)"),
    GROUPS(
            "groups of a coordination shard",
            Unit.ENTRIES,
            AtLimit.REJECTS,
            "new groups are rejected",
            "delete unused groups, or set offsets.retention"),
    GROUP_MEMBERS(
            "groups, members and assignments of a coordination shard",
            Unit.BYTES,
            AtLimit.REJECTS,
            "new groups and members are rejected",
            "delete unused groups, or give the voters more heap (KQ_HEAP_OPTS)"),
    TRANSACTIONAL_IDS(
            "transactional ids of a coordination shard",
            Unit.BYTES,
            AtLimit.REJECTS,
            "new transactional ids are rejected",
            "lower transactional.id.expiration.ms, or give the voters more heap (KQ_HEAP_OPTS)"),
    PRODUCERS(
            "idempotent producers",
            Unit.ENTRIES,
            AtLimit.DEGRADES,
            "the longest-idle producers are evicted, and their retries are not recognized",
            "lower producer.id.expiration.ms, or give the node more heap (KQ_HEAP_OPTS)"),
    PARTITIONS(
            "partitions of the cluster",
            Unit.ENTRIES,
            AtLimit.REJECTS,
            "new topics and partitions are rejected",
            "delete topics, or raise max.partitions, which follows the heap unless it is set"),
    REPLICAS(
            "partition replicas",
            Unit.ENTRIES,
            AtLimit.REJECTS,
            "the broker gets no further replicas",
            "delete topics, add brokers, or raise max.broker.partitions, which follows the heap"
                    + " unless it is set"),
    ACLS(
            "ACLs",
            Unit.ENTRIES,
            AtLimit.REJECTS,
            "new ACLs are rejected",
            "delete unused ACLs, or give the nodes more heap (KQ_HEAP_OPTS)"),
    USERS(
            "users with passwords",
            Unit.ENTRIES,
            AtLimit.REJECTS,
            "new users are rejected",
            "delete unused users, or give the nodes more heap (KQ_HEAP_OPTS)"),
    QUOTAS(
            "users and client ids with quotas",
            Unit.ENTRIES,
            AtLimit.REJECTS,
            "quotas for further users and client ids are rejected",
            "delete unused quotas, or give the nodes more heap (KQ_HEAP_OPTS)"),
    GROUP_CONFIGS(
            "groups with configs",
            Unit.ENTRIES,
            AtLimit.REJECTS,
            "configs for further groups are rejected",
            "delete the configs of unused groups"),
    SCHEMA_REGISTRY(
            "schemas of the registry",
            Unit.BYTES,
            AtLimit.REJECTS,
            "new schemas are rejected",
            "delete unused subjects permanently, or raise schema.registry.max.bytes and the heap"),
    CONNECTIONS(
            "client connections",
            Unit.ENTRIES,
            AtLimit.REJECTS,
            "new connections are closed",
            "look for clients that leak connections, or raise max.connections"),
    CONNECTIONS_PER_IP(
            "client connections from one address",
            Unit.ENTRIES,
            AtLimit.REJECTS,
            "new connections from that address are closed",
            "look for clients that leak connections, or raise max.connections.per.ip"),
    FETCH_SESSIONS(
            "partitions in Kafka fetch sessions",
            Unit.ENTRIES,
            AtLimit.DEGRADES,
            "further consumers send all their partitions in every fetch",
            "give the node more heap (KQ_HEAP_OPTS)"),
    SHARE_SESSIONS(
            "share sessions",
            Unit.ENTRIES,
            AtLimit.REJECTS,
            "further members of share groups get no records from the node",
            "raise group.share.max.share.sessions, or give the node more heap (KQ_HEAP_OPTS)"),
    SHARE_PARTITIONS(
            "partitions in use by share groups",
            Unit.BYTES,
            AtLimit.REJECTS,
            "share groups and their members get no records from further partitions",
            "add brokers, or give the node more heap (KQ_HEAP_OPTS)"),
    SHARE_RECORDS(
            "unfinished records of share groups",
            Unit.ENTRIES,
            AtLimit.DEGRADES,
            "share groups get fewer records at a time",
            "lower share.partition.max.record.locks, or give the node more heap (KQ_HEAP_OPTS)"),
    SHARE_STATES(
            "stored states of share groups",
            Unit.BYTES,
            AtLimit.REJECTS,
            "share groups cannot start on further partitions",
            "delete unused share groups, or give the node more heap (KQ_HEAP_OPTS)"),
    FETCH_STREAMS(
            "gRPC fetch streams",
            Unit.ENTRIES,
            AtLimit.REJECTS,
            "further gRPC consumers are rejected",
            "add brokers, or give the node more heap (KQ_HEAP_OPTS)"),
    METADATA_WATCHES(
            "metadata watches",
            Unit.ENTRIES,
            AtLimit.REJECTS,
            "further gRPC clients cannot watch the metadata here",
            "share clients within each application, or add brokers"),
    REQUESTS(
            "requests in progress",
            Unit.BYTES,
            AtLimit.DEGRADES,
            "large requests wait or must be retried",
            "give the node more heap (KQ_HEAP_OPTS)");

    /** What use and limit count. */
    public enum Unit {
        BYTES,
        ENTRIES
    }

    /** What clients notice at the limit. */
    enum AtLimit {
        REJECTS,
        /** Requests still succeed, so a busy cluster may stay at the limit. */
        DEGRADES
    }

    private final String contents;
    private final Unit unit;
    private final AtLimit atLimit;
    private final String effect;
    private final String remedy;

    Store(String contents, Unit unit, AtLimit atLimit, String effect, String remedy) {
        this.contents = contents;
        this.unit = unit;
        this.atLimit = atLimit;
        this.effect = effect;
        this.remedy = remedy;
    }

    /** Empty for a store that only a newer version has. */
    public static Optional<Store> ofCode(String code) {
        return Arrays.stream(values()).filter(store -> store.code().equals(code)).findFirst();
    }

    /** The public name, such as {@code group_members}. */
    public String code() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** What it holds, as a plural noun. */
    public String contents() {
        return contents;
    }

    public Unit unit() {
        return unit;
    }

    /** Whether requests fail at the limit. */
    public boolean rejects() {
        return atLimit == AtLimit.REJECTS;
    }

    /** What happens at the limit, as a clause. */
    public String effect() {
        return effect;
    }

    /** What an operator can do, as an imperative. */
    public String remedy() {
        return remedy;
    }

    /** The estimated heap for one unit of use; 0 if it is counted elsewhere. */
    public long heapBytesEach() {
        return switch (this) {
            case OFFSETS, GROUP_MEMBERS, TRANSACTIONAL_IDS, SCHEMA_REGISTRY -> 1;
            case SHARE_PARTITIONS, SHARE_STATES -> 1;
            case SHARE_SESSIONS -> HeapCost.SHARE_SESSION;
            case SHARE_RECORDS -> HeapCost.SHARE_RECORD;
            case PRODUCERS -> HeapCost.PRODUCER;
            case PARTITIONS -> HeapCost.PARTITION;
            case REPLICAS -> HeapCost.REPLICA;
            case ACLS, USERS, QUOTAS, GROUP_CONFIGS -> HeapCost.RULE;
            case CONNECTIONS -> HeapCost.CONNECTION;
            case FETCH_SESSIONS -> HeapCost.FETCH_SESSION_PARTITION;
            case SHARED_HEAP,
                    GROUPS,
                    CONNECTIONS_PER_IP,
                    FETCH_STREAMS,
                    METADATA_WATCHES,
                    REQUESTS ->
                    0;
        };
    }

    /** Whether it counts towards {@link #SHARED_HEAP}. The others have a share of their own. */
    public boolean sharesHeap() {
        return this != CONNECTIONS && this != PRODUCERS;
    }
}
