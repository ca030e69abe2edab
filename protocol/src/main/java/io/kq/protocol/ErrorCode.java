package io.kq.protocol;

/**
 * The error codes of kq. A constant's name is the {@code reason} on the wire (google.rpc.ErrorInfo
 * and kq.v1.Error), which clients in any language can rely on. Each code defines how to retry and
 * its canonical gRPC status. {@code docs/reference/errors.md} is generated from this enum.
 */
public enum ErrorCode {
    TOPIC_NOT_FOUND(
            Retry.NEVER,
            Status.NOT_FOUND,
            "The topic does not exist, or was deleted (and possibly recreated) after the client"
                    + " looked it up."),
    PARTITION_NOT_FOUND(
            Retry.NEVER, Status.NOT_FOUND, "The topic has no partition with this number."),
    GROUP_NOT_FOUND(Retry.NEVER, Status.NOT_FOUND, "The consumer group does not exist."),
    BROKER_NOT_FOUND(Retry.NEVER, Status.NOT_FOUND, "No broker has this id."),
    RESOURCE_NOT_FOUND(Retry.NEVER, Status.NOT_FOUND, "The user has no such SCRAM credential."),
    UNACCEPTABLE_CREDENTIAL(
            Retry.NEVER,
            Status.INVALID_ARGUMENT,
            "The user name, salt, keys or iteration count of a SCRAM credential are invalid."),
    TOPIC_ALREADY_EXISTS(
            Retry.NEVER, Status.ALREADY_EXISTS, "A topic with this name already exists."),
    INVALID_TOPIC_NAME(
            Retry.NEVER,
            Status.INVALID_ARGUMENT,
            "The name is invalid. It must be 1 to 249 characters from a-z, A-Z, 0-9, '.', '_' and"
                    + " '-', and must not be '.' or '..'."),
    TOPIC_NAME_COLLISION(
            Retry.NEVER,
            Status.ALREADY_EXISTS,
            "Another topic's name differs only in '.' and '_', which are equivalent in metric"
                    + " names."),
    UNKNOWN_CONFIG(Retry.NEVER, Status.INVALID_ARGUMENT, "The config name is unknown."),
    INVALID_CONFIG(
            Retry.NEVER,
            Status.INVALID_ARGUMENT,
            "The config value has the wrong type, is out of range, or is not supported by this"
                    + " version."),
    INVALID_ARGUMENT(
            Retry.NEVER,
            Status.INVALID_ARGUMENT,
            "The request is inconsistent or violates the rules of the API."),
    INVALID_REPLICATION_FACTOR(
            Retry.NEVER, Status.INVALID_ARGUMENT, "The replication factor is out of range."),
    INVALID_PARTITIONS(
            Retry.NEVER,
            Status.INVALID_ARGUMENT,
            "The partition count is out of range, or lower than the current count."),
    INVALID_REPLICA_ASSIGNMENT(
            Retry.NEVER,
            Status.INVALID_ARGUMENT,
            "The replica assignment has unknown or duplicate brokers, or its partitions have"
                    + " different numbers of replicas."),
    INSUFFICIENT_BROKERS(
            Retry.NEVER,
            Status.FAILED_PRECONDITION,
            "The replication factor is larger than the number of available brokers."),
    LIMIT_EXCEEDED(
            Retry.NEVER,
            Status.FAILED_PRECONDITION,
            "The request would exceed a cluster limit. The message names the limit and how to raise"
                    + " it."),
    POLICY_VIOLATION(
            Retry.NEVER,
            Status.FAILED_PRECONDITION,
            "The topic would break a rule of the cluster. The message names the rule's setting."),
    UNSUPPORTED(Retry.NEVER, Status.UNIMPLEMENTED, "This version does not support the operation."),
    NOT_LEADER(
            Retry.REFRESH_METADATA,
            Status.UNAVAILABLE,
            "The node is not the partition's leader and does not forward this request."),
    NO_LEADER(Retry.REFRESH_METADATA, Status.UNAVAILABLE, "The partition currently has no leader."),
    NOT_CONTROLLER(
            Retry.REFRESH_METADATA,
            Status.UNAVAILABLE,
            "The node is not, or is no longer, the active controller. The outcome of a change may"
                    + " be unknown."),
    NOT_COORDINATOR(
            Retry.REFRESH_METADATA,
            Status.UNAVAILABLE,
            "The node is not, or is no longer, the group's coordinator. The outcome of a commit may"
                    + " be unknown."),
    NOT_ENOUGH_REPLICAS(
            Retry.BACKOFF,
            Status.UNAVAILABLE,
            "The partition has fewer in-sync replicas than min.insync.replicas; nothing was"
                    + " written."),
    NOT_ENOUGH_REPLICAS_AFTER_APPEND(
            Retry.BACKOFF,
            Status.UNAVAILABLE,
            "The leader wrote the batch, but too few replicas acknowledged it in time. It may be"
                    + " kept or lost."),
    QUORUM_LOST(
            Retry.BACKOFF, Status.UNAVAILABLE, "A majority of the metadata voters is unavailable."),
    UNREACHABLE(
            Retry.BACKOFF,
            Status.UNAVAILABLE,
            "No address could be reached, or the connection was lost. Raised by the client."),
    NOT_READY(Retry.BACKOFF, Status.UNAVAILABLE, "The node is starting or stopping."),
    DEADLINE_EXCEEDED(Retry.NEVER, Status.DEADLINE_EXCEEDED, "The request's deadline expired."),
    OFFSET_OUT_OF_RANGE(
            Retry.NEVER,
            Status.OUT_OF_RANGE,
            "The offset is below the log start offset or above the log end offset; the consumer's"
                + " reset policy applies. With `diverged_at`: records that the consumer had read"
                + " were lost, and the log diverges from what it read at that offset."),
    OFFSET_NOT_AVAILABLE(
            Retry.BACKOFF,
            Status.UNAVAILABLE,
            "A new leader does not know its high watermark yet (KIP-207)."),
    GROUP_NOT_EMPTY(Retry.NEVER, Status.FAILED_PRECONDITION, "The group has active members."),
    FENCED_LEADER_EPOCH(
            Retry.REFRESH_METADATA,
            Status.FAILED_PRECONDITION,
            "The request's leader epoch is older than the partition's."),
    UNKNOWN_LEADER_EPOCH(
            Retry.REFRESH_METADATA,
            Status.UNAVAILABLE,
            "The request's leader epoch is newer than the one this node knows."),
    STALE_PARTITION_EPOCH(
            Retry.REFRESH_METADATA,
            Status.FAILED_PRECONDITION,
            "The change is based on a stale partition epoch. Refresh the metadata and decide"
                    + " again."),
    INELIGIBLE_REPLICA(
            Retry.NEVER,
            Status.FAILED_PRECONDITION,
            "A broker that is down, shutting down or not a replica of the partition cannot be in"
                    + " its ISR, and the ISR cannot be empty."),
    NO_REASSIGNMENT_IN_PROGRESS(
            Retry.NEVER,
            Status.FAILED_PRECONDITION,
            "No reassignment of the partition is in progress, so there is nothing to cancel."),
    VOTER_NOT_ELIGIBLE(
            Retry.NEVER,
            Status.FAILED_PRECONDITION,
            "The node cannot become a metadata quorum voter: it is down, or the other voters could"
                    + " not reach it."),
    QUORUM_TOO_SMALL(
            Retry.NEVER,
            Status.FAILED_PRECONDITION,
            "Less than a majority of the new quorum is up, or no voter would remain."),
    QUORUM_CHANGE_IN_PROGRESS(
            Retry.BACKOFF, Status.FAILED_PRECONDITION, "Another voter change is in progress."),
    QUORUM_CHANGE_FAILED(
            Retry.NEVER,
            Status.FAILED_PRECONDITION,
            "The voters are unchanged: the new voter was unreachable or did not catch up in time."),
    UPGRADE_NEEDED(
            Retry.NEVER,
            Status.FAILED_PRECONDITION,
            "The operation needs a newer metadata version. Upgrade all nodes, then upgrade the"
                    + " metadata."),
    UPGRADE_BLOCKED(
            Retry.NEVER,
            Status.FAILED_PRECONDITION,
            "A node has not reported its supported metadata versions: it is down, and may run an"
                    + " older version. Or a partition has no leader after unclean restarts."),
    TOPIC_DELETION_DISABLED(
            Retry.NEVER,
            Status.FAILED_PRECONDITION,
            "Topics cannot be deleted, because delete.topic.enable is false."),
    BROKER_IN_USE(
            Retry.NEVER,
            Status.FAILED_PRECONDITION,
            "A broker that is up or hosts replicas cannot be unregistered. A broker that partitions"
                    + " need in order to accept writes can be drained only by force."),
    PREFERRED_LEADER_NOT_AVAILABLE(
            Retry.BACKOFF,
            Status.FAILED_PRECONDITION,
            "The preferred leader is out of sync, down or shutting down."),
    ELIGIBLE_LEADERS_NOT_AVAILABLE(
            Retry.BACKOFF,
            Status.FAILED_PRECONDITION,
            "No replica of the partition is currently eligible to be its leader."),
    FENCED_BROKER_EPOCH(
            Retry.NEVER,
            Status.FAILED_PRECONDITION,
            "The broker session belongs to an older incarnation or broker epoch."),
    UNKNOWN_MEMBER(
            Retry.NEVER,
            Status.FAILED_PRECONDITION,
            "The group has no such member: it left, its session expired, or another process"
                    + " replaced it."),
    FENCED_MEMBER_EPOCH(
            Retry.NEVER,
            Status.FAILED_PRECONDITION,
            "The member did not own the partition in the request's member epoch."),
    FENCED_PRODUCER_EPOCH(
            Retry.NEVER,
            Status.FAILED_PRECONDITION,
            "The producer was fenced by a newer producer epoch."),
    OUT_OF_ORDER_SEQUENCE(
            Retry.NEVER,
            Status.FAILED_PRECONDITION,
            "The batch's sequence number does not follow the previous one: an earlier batch is"
                    + " missing, or a stored batch has that number and other records."),
    UNKNOWN_PRODUCER_ID(
            Retry.NEVER,
            Status.FAILED_PRECONDITION,
            "The partition has no state for this producer id, and the batch does not have the first"
                    + " sequence number."),
    INVALID_PRODUCER_ID_MAPPING(
            Retry.NEVER,
            Status.FAILED_PRECONDITION,
            "The producer id does not belong to the transactional id, or the transactional id has"
                    + " expired."),
    INVALID_TXN_STATE(
            Retry.NEVER,
            Status.FAILED_PRECONDITION,
            "No transaction is open, it does not include the partition or group, or it has ended"
                    + " with the opposite outcome."),
    CONCURRENT_TRANSACTIONS(
            Retry.BACKOFF,
            Status.UNAVAILABLE,
            "The producer's previous transaction is still being completed."),
    INVALID_TRANSACTION_TIMEOUT(
            Retry.NEVER,
            Status.INVALID_ARGUMENT,
            "The transaction timeout is not positive, or exceeds transaction.max.timeout.ms."),
    TRANSACTIONAL_ID_NOT_FOUND(
            Retry.NEVER, Status.NOT_FOUND, "The transactional id does not exist, or has expired."),
    TRANSACTION_COORDINATOR_FENCED(
            Retry.NEVER,
            Status.FAILED_PRECONDITION,
            "The abort names an older coordinator epoch than the partition has for the producer."),
    UNSTABLE_OFFSET_COMMIT(
            Retry.BACKOFF,
            Status.UNAVAILABLE,
            "A transaction that has not completed includes an offset for the partition."),
    INVALID_RECORD_STATE(
            Retry.NEVER,
            Status.FAILED_PRECONDITION,
            "The member of a share group does not hold the record, or may not renew its lock. None"
                    + " of the partition's acknowledgements was applied."),
    SHARE_SESSION_LIMIT_REACHED(
            Retry.BACKOFF,
            Status.RESOURCE_EXHAUSTED,
            "The node serves as many members of share groups as group.share.max.share.sessions and"
                    + " its heap allow."),
    FENCED_STATE_EPOCH(
            Retry.REFRESH_METADATA,
            Status.FAILED_PRECONDITION,
            "Between nodes: a later leader or an offset reset has taken over a share partition."),
    SUBJECT_NOT_FOUND(
            Retry.NEVER,
            Status.NOT_FOUND,
            "The schema registry has no such subject, or all its versions are deleted."),
    SCHEMA_NOT_FOUND(
            Retry.NEVER,
            Status.NOT_FOUND,
            "The schema registry has no such schema id, or the subject has no such version or"
                    + " schema."),
    INVALID_SCHEMA(
            Retry.NEVER,
            Status.INVALID_ARGUMENT,
            "The schema is malformed, exceeds a limit, or has a reference that is not registered."),
    INCOMPATIBLE_SCHEMA(
            Retry.NEVER,
            Status.FAILED_PRECONDITION,
            "The schema violates the subject's compatibility level. The message gives the"
                    + " reasons."),
    SCHEMA_CONFLICT(
            Retry.NEVER,
            Status.FAILED_PRECONDITION,
            "The registry's state forbids the change: its mode, an id or version that is taken, a"
                    + " reference to the version, or a permanent delete without a soft delete."),
    INVALID_RECORD(
            Retry.NEVER,
            Status.INVALID_ARGUMENT,
            "A record does not match its schema. The message names the record and the field;"
                    + " nothing in the batch was written."),
    CORRUPT_BATCH(
            Retry.NEVER,
            Status.INVALID_ARGUMENT,
            "The data is not a well-formed RecordBatch v2, or its CRC does not match."),
    MESSAGE_TOO_LARGE(
            Retry.NEVER,
            Status.INVALID_ARGUMENT,
            "The batch is larger than max.message.bytes, or the message exceeds the receiver's size"
                    + " limit."),
    UNSUPPORTED_COMPRESSION(
            Retry.NEVER, Status.INVALID_ARGUMENT, "The batch uses an unknown compression codec."),
    QUOTA_EXCEEDED(Retry.BACKOFF, Status.RESOURCE_EXHAUSTED, "The client exceeded its quota."),
    OVERLOADED(Retry.BACKOFF, Status.RESOURCE_EXHAUSTED, "The node has too many bytes in flight."),
    DISK_FULL(
            Retry.BACKOFF, Status.RESOURCE_EXHAUSTED, "The node's disk is full. Reads still work."),
    STORAGE_FAULT(
            Retry.BACKOFF,
            Status.UNAVAILABLE,
            "The partition's log directory is offline, or its data is corrupt."),
    UNAUTHENTICATED(
            Retry.NEVER,
            Status.UNAUTHENTICATED,
            "Authentication failed: the token or certificate is missing or invalid."),
    TOKEN_EXPIRED(
            Retry.BACKOFF,
            Status.UNAUTHENTICATED,
            "The token that opened the stream has expired. Open a new stream with a fresh token."),
    PERMISSION_DENIED(
            Retry.NEVER,
            Status.PERMISSION_DENIED,
            "Authorization failed: no ACL allows the principal this operation. A resource that the"
                    + " principal may not describe is reported as not found instead."),
    CLUSTER_MISMATCH(
            Retry.NEVER,
            Status.FAILED_PRECONDITION,
            "The node belongs to a different cluster than the request names."),
    NOT_FOUND(
            Retry.NEVER,
            Status.NOT_FOUND,
            "Raised by a client that does not recognize the error code of a newer node."),
    ALREADY_EXISTS(
            Retry.NEVER,
            Status.ALREADY_EXISTS,
            "Raised by a client that does not recognize the error code of a newer node."),
    FAILED_PRECONDITION(
            Retry.NEVER,
            Status.FAILED_PRECONDITION,
            "Raised by a client that does not recognize the error code of a newer node."),
    INTERNAL(Retry.NEVER, Status.INTERNAL, "An internal error: a bug in kq.");

    /** Whether and how a caller can retry the same request. */
    public enum Retry {
        /** Do not retry the request unchanged. */
        NEVER,
        /** Retry after a backoff. */
        BACKOFF,
        /** Refresh the metadata to find the current leader, then retry. */
        REFRESH_METADATA
    }

    /** The canonical gRPC status codes, with the same names. */
    public enum Status {
        INVALID_ARGUMENT,
        DEADLINE_EXCEEDED,
        NOT_FOUND,
        ALREADY_EXISTS,
        RESOURCE_EXHAUSTED,
        FAILED_PRECONDITION,
        OUT_OF_RANGE,
        UNIMPLEMENTED,
        INTERNAL,
        UNAVAILABLE,
        UNAUTHENTICATED,
        PERMISSION_DENIED
    }

    private final Retry retry;
    private final Status status;
    private final String doc;

    ErrorCode(Retry retry, Status status, String doc) {
        this.retry = retry;
        this.status = status;
        this.doc = doc;
    }

    /** A human-readable description of the error. */
    public String doc() {
        return doc;
    }

    /** Whether and how a caller can retry the same request. */
    public Retry retry() {
        return retry;
    }

    /** The gRPC status that a failed call carries. */
    public Status status() {
        return status;
    }

    /**
     * Whether this is an authentication or authorization error, which other credentials or
     * permissions could avoid.
     */
    public boolean isAboutCaller() {
        return this == UNAUTHENTICATED || this == PERMISSION_DENIED;
    }

    /** Whether the node does not know the topic or partition. Its metadata may merely be behind. */
    public boolean isUnknownPartition() {
        return this == TOPIC_NOT_FOUND || this == PARTITION_NOT_FOUND;
    }

    /** Whether the same request can succeed later without being changed. */
    public boolean isRetriable() {
        return retry != Retry.NEVER;
    }
}
