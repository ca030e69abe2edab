package io.kq.broker.request;

import static io.kq.protocol.acl.AclOperation.ALTER;
import static io.kq.protocol.acl.AclOperation.CREATE;
import static io.kq.protocol.acl.AclOperation.DELETE;
import static io.kq.protocol.acl.AclOperation.DESCRIBE;
import static io.kq.protocol.acl.AclOperation.READ;
import static io.kq.protocol.acl.AclOperation.WRITE;
import static io.kq.protocol.acl.ResourceType.CLUSTER;
import static io.kq.protocol.acl.ResourceType.GROUP;
import static io.kq.protocol.acl.ResourceType.SUBJECT;
import static io.kq.protocol.acl.ResourceType.TOPIC;
import static io.kq.protocol.acl.ResourceType.TRANSACTIONAL_ID;

import io.kq.broker.request.Permission.Scope;
import io.kq.protocol.acl.AclOperation;
import io.kq.protocol.acl.ResourceType;
import io.kq.protocol.quota.QuotaKind;
import java.util.List;
import java.util.Optional;

/**
 * What a client can ask for, with the permissions it needs and how it is audited. This is the only
 * such table: each gRPC method and each Kafka API is served by one or more of these rows.
 */
public enum Operation {
    PRODUCE(Audit.NONE, named(WRITE, TOPIC)),
    /** Unlike an application's records, these are an operator's change. */
    PRODUCE_FROM_CONSOLE(Audit.EACH, named(WRITE, TOPIC)),
    FETCH(Audit.NONE, named(READ, TOPIC)),
    /** Also the end offset of a leader epoch. */
    LIST_OFFSETS(Audit.NONE, named(DESCRIBE, TOPIC)),
    DELETE_RECORDS(Audit.EACH, named(DELETE, TOPIC)),
    DESCRIBE_PRODUCERS(Audit.NONE, named(READ, TOPIC)),
    INIT_PRODUCER(Audit.NONE, new Permission(WRITE, TOPIC, Scope.ANY)),

    /** Also automatic creation. */
    CREATE_TOPICS(Audit.EACH, named(CREATE, TOPIC)),
    /** Topics that the request names. */
    DESCRIBE_TOPICS(Audit.NONE, named(DESCRIBE, TOPIC)),
    /** Also the brokers' addresses and the cluster id, which every authenticated client needs. */
    LIST_TOPICS(Audit.NONE, filter(TOPIC)),
    DELETE_TOPICS(Audit.EACH, named(DELETE, TOPIC)),
    /** Create on the new name and Delete on the old one. {@code RestoreAccess} has the rest. */
    RESTORE_TOPICS(Audit.EACH, named(CREATE, TOPIC), named(DELETE, TOPIC), named(ALTER, CLUSTER)),
    CREATE_PARTITIONS(Audit.EACH, named(ALTER, TOPIC)),

    DESCRIBE_CONFIGS(
            Audit.NONE,
            named(AclOperation.DESCRIBE_CONFIGS, TOPIC),
            named(AclOperation.DESCRIBE_CONFIGS, GROUP),
            named(AclOperation.DESCRIBE_CONFIGS, CLUSTER)),
    ALTER_CONFIGS(
            Audit.EACH,
            named(AclOperation.ALTER_CONFIGS, TOPIC),
            named(AclOperation.ALTER_CONFIGS, GROUP),
            named(AclOperation.ALTER_CONFIGS, CLUSTER)),

    /** Broker states, log directories, the quorum, reassignments, health and traffic. */
    DESCRIBE_CLUSTER(Audit.NONE, named(DESCRIBE, CLUSTER)),
    /** Elections, reassignments, brokers, voters and feature levels. */
    ALTER_CLUSTER(Audit.EACH, named(ALTER, CLUSTER)),
    EXPORT_METADATA(
            Audit.NONE,
            named(DESCRIBE, CLUSTER),
            named(AclOperation.DESCRIBE_CONFIGS, CLUSTER),
            new Permission(AclOperation.DESCRIBE_CONFIGS, TOPIC, Scope.EVERY),
            new Permission(DESCRIBE, GROUP, Scope.EVERY)),

    FIND_COORDINATOR(Audit.NONE, named(DESCRIBE, GROUP)),
    /** Joining, syncing, heartbeats and leaving. The topics are those of the subscription. */
    GROUP_MEMBERSHIP(Audit.NONE, named(READ, GROUP), named(READ, TOPIC)),
    /** The permission with which a Kafka client can make any member leave. */
    REMOVE_MEMBERS(Audit.EACH, named(READ, GROUP)),
    COMMIT_OFFSETS(Audit.SUMMED, named(READ, GROUP), named(READ, TOPIC)),
    /** As in Kafka, a member may subscribe to a topic that it may not read. */
    SHARE_HEARTBEAT(Audit.NONE, named(READ, GROUP), named(DESCRIBE, TOPIC)),
    /** The topics are all those of the topology. Creating one is {@link #CREATE_TOPICS}. */
    STREAMS_HEARTBEAT(Audit.NONE, named(READ, GROUP), named(DESCRIBE, TOPIC)),
    /** Acquiring records. Acknowledging them is {@link #GROUP_MEMBERSHIP}. */
    SHARE_FETCH(Audit.NONE, named(READ, GROUP), named(READ, TOPIC)),
    LEAVE_SHARE_GROUP(Audit.NONE, named(READ, GROUP)),
    /** Unlike commits, these are an operator's changes. */
    RESET_SHARE_OFFSETS(Audit.EACH, named(READ, GROUP), named(READ, TOPIC)),
    END_BACKOFFS(Audit.EACH, named(READ, GROUP)),
    /** Its reads are authorized separately, as the caller's own. */
    LIST_DEAD_LETTERS(Audit.NONE, named(DESCRIBE, GROUP)),
    /** So are its reads, writes and commits. */
    REDRIVE_DEAD_LETTERS(Audit.EACH, named(READ, GROUP)),
    FETCH_OFFSETS(Audit.NONE, named(DESCRIBE, GROUP), named(DESCRIBE, TOPIC)),
    /** Describe on the cluster lists all groups. */
    LIST_GROUPS(Audit.NONE, filter(GROUP)),
    DESCRIBE_GROUPS(Audit.NONE, named(DESCRIBE, GROUP), filter(TOPIC)),
    DELETE_GROUPS(Audit.EACH, named(DELETE, GROUP)),
    DELETE_OFFSETS(Audit.EACH, named(DELETE, GROUP), named(READ, TOPIC)),

    /** Fences earlier producers with the same transactional id. */
    INIT_TRANSACTIONS(Audit.SUMMED, named(WRITE, TRANSACTIONAL_ID)),
    /** Adding partitions or a group to a transaction, and producing in one. */
    WRITE_TRANSACTION(
            Audit.NONE, named(WRITE, TRANSACTIONAL_ID), named(WRITE, TOPIC), named(READ, GROUP)),
    /** Audited as {@link #COMMIT_OFFSETS}. */
    SEND_TRANSACTION_OFFSETS(
            Audit.NONE, named(WRITE, TRANSACTIONAL_ID), named(READ, GROUP), named(READ, TOPIC)),
    END_TRANSACTION(Audit.NONE, named(WRITE, TRANSACTIONAL_ID)),
    /** An operator aborts another producer's transaction. */
    ABORT_TRANSACTION(Audit.EACH, named(WRITE, TRANSACTIONAL_ID)),
    /** Also finding the coordinator. */
    DESCRIBE_TRANSACTIONS(Audit.NONE, named(DESCRIBE, TRANSACTIONAL_ID), filter(TOPIC)),
    LIST_TRANSACTIONS(Audit.NONE, filter(TRANSACTIONAL_ID)),

    /** Also needs {@link #READ_SCHEMAS} on the subjects that the schema references. */
    REGISTER_SCHEMA(Audit.EACH, named(WRITE, SUBJECT)),
    /** Versions, lookups and compatibility checks. */
    READ_SCHEMAS(Audit.NONE, named(READ, SUBJECT)),
    /** A schema is shown to those who may read a subject that has it. */
    READ_SCHEMA_BY_ID(Audit.NONE, new Permission(READ, SUBJECT, Scope.ANY)),
    LIST_SUBJECTS(Audit.NONE, filter(SUBJECT)),
    DELETE_SCHEMAS(Audit.EACH, named(DELETE, SUBJECT)),
    DESCRIBE_SCHEMA_CONFIG(
            Audit.NONE,
            named(AclOperation.DESCRIBE_CONFIGS, SUBJECT),
            named(AclOperation.DESCRIBE_CONFIGS, CLUSTER)),
    /** The cluster's permission is for the global settings, and for starting an import. */
    ALTER_SCHEMA_CONFIG(
            Audit.EACH,
            named(AclOperation.ALTER_CONFIGS, SUBJECT),
            named(AclOperation.ALTER_CONFIGS, CLUSTER)),
    EXPORT_SCHEMAS(Audit.NONE, new Permission(READ, SUBJECT, Scope.EVERY)),

    DESCRIBE_ACLS(Audit.NONE, named(DESCRIBE, CLUSTER)),
    ALTER_ACLS(Audit.EACH, named(ALTER, CLUSTER)),
    /** As in Kafka, quotas count as configs of the cluster. */
    DESCRIBE_QUOTAS(Audit.NONE, named(AclOperation.DESCRIBE_CONFIGS, CLUSTER)),
    ALTER_QUOTAS(Audit.EACH, named(AclOperation.ALTER_CONFIGS, CLUSTER)),
    DESCRIBE_USERS(Audit.NONE, named(DESCRIBE, CLUSTER)),
    ALTER_USERS(Audit.EACH, named(ALTER, CLUSTER));

    /** Which authorized requests the audit log records. Denials are always recorded. */
    public enum Audit {
        NONE,
        /** Each request, with what it asked for. */
        EACH,
        /** A count per minute, because clients send these continuously. */
        SUMMED
    }

    private final Audit audit;

    @SuppressWarnings("ImmutableEnumChecker") // List.of is immutable
    private final List<Permission> permissions;

    Operation(Audit audit, Permission... permissions) {
        this.audit = audit;
        this.permissions = List.of(permissions);
    }

    private static Permission named(AclOperation operation, ResourceType type) {
        return new Permission(operation, type, Scope.NAMED);
    }

    private static Permission filter(ResourceType type) {
        return new Permission(DESCRIBE, type, Scope.FILTER);
    }

    public Audit audit() {
        return audit;
    }

    /** The first one names the operation in the audit log. */
    public List<Permission> permissions() {
        return permissions;
    }

    /**
     * The ACL operation that this needs on resources of the type.
     *
     * @throws IllegalStateException it does not act on such resources
     */
    public AclOperation on(ResourceType type) {
        for (Permission permission : permissions) {
            if (permission.type() == type) {
                return permission.operation();
            }
        }
        throw new IllegalStateException(this + " does not act on a " + type);
    }

    /** The quota that its bytes are charged to. */
    public Optional<QuotaKind> quota() {
        if (this == PRODUCE) {
            return Optional.of(QuotaKind.PRODUCER_BYTE_RATE);
        }
        return this == FETCH || this == SHARE_FETCH
                ? Optional.of(QuotaKind.CONSUMER_BYTE_RATE)
                : Optional.empty();
    }
}
