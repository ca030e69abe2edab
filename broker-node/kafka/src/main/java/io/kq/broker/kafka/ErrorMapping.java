package io.kq.broker.kafka;

import static java.util.Map.entry;
import static java.util.stream.Collectors.toUnmodifiableMap;

import io.kq.kafka.shaded.common.errors.RetriableException;
import io.kq.kafka.shaded.common.protocol.Errors;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import java.util.Arrays;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionException;

/**
 * Translates kq's rejections into Kafka's error codes. Kafka clients choose their reaction by the
 * code, and accept different codes from a partition leader, a coordinator and the controller, so
 * there is one constant for each. Any thread.
 *
 * <p>A rejection whose outcome is unknown always maps to a retriable code: after a fatal one, an
 * idempotent producer would reuse the sequence numbers of a batch that may have been written.
 */
public enum ErrorMapping {
    /** Produce, Fetch and the other APIs of a partition leader. */
    PARTITION,
    /** The APIs of a group or transaction coordinator, FindCoordinator and InitProducerId. */
    COORDINATOR,
    /** Metadata and the admin APIs. */
    CLUSTER;

    /** The fact of a PERMISSION_DENIED rejection that names the type of the resource. */
    private static final String RESOURCE_TYPE = "resource_type";

    /** The request may succeed later or on another node; Kafka's code depends on the API. */
    private static final Set<ErrorCode> UNAVAILABLE =
            Set.of(
                    ErrorCode.NOT_READY,
                    ErrorCode.QUORUM_LOST,
                    ErrorCode.UNREACHABLE,
                    ErrorCode.OVERLOADED,
                    ErrorCode.QUORUM_CHANGE_IN_PROGRESS);

    /** Codes that Kafka names differently. A code with Kafka's own name needs no entry. */
    private static final Map<ErrorCode, Errors> RENAMED =
            Map.ofEntries(
                    entry(ErrorCode.TOPIC_NOT_FOUND, Errors.UNKNOWN_TOPIC_OR_PARTITION),
                    entry(ErrorCode.PARTITION_NOT_FOUND, Errors.UNKNOWN_TOPIC_OR_PARTITION),
                    entry(ErrorCode.GROUP_NOT_FOUND, Errors.GROUP_ID_NOT_FOUND),
                    entry(ErrorCode.BROKER_NOT_FOUND, Errors.BROKER_ID_NOT_REGISTERED),
                    entry(ErrorCode.INVALID_TOPIC_NAME, Errors.INVALID_TOPIC_EXCEPTION),
                    entry(ErrorCode.TOPIC_NAME_COLLISION, Errors.INVALID_TOPIC_EXCEPTION),
                    entry(ErrorCode.UNKNOWN_CONFIG, Errors.INVALID_CONFIG),
                    entry(ErrorCode.INSUFFICIENT_BROKERS, Errors.INVALID_REPLICATION_FACTOR),
                    entry(ErrorCode.LIMIT_EXCEEDED, Errors.POLICY_VIOLATION),
                    entry(ErrorCode.UNSUPPORTED, Errors.UNSUPPORTED_VERSION),
                    entry(ErrorCode.UPGRADE_NEEDED, Errors.UNSUPPORTED_VERSION),
                    entry(ErrorCode.NOT_LEADER, Errors.NOT_LEADER_OR_FOLLOWER),
                    entry(ErrorCode.DEADLINE_EXCEEDED, Errors.REQUEST_TIMED_OUT),
                    entry(ErrorCode.GROUP_NOT_EMPTY, Errors.NON_EMPTY_GROUP),
                    entry(ErrorCode.STALE_PARTITION_EPOCH, Errors.INVALID_UPDATE_VERSION),
                    entry(ErrorCode.FENCED_BROKER_EPOCH, Errors.STALE_BROKER_EPOCH),
                    entry(ErrorCode.UNKNOWN_MEMBER, Errors.UNKNOWN_MEMBER_ID),
                    entry(ErrorCode.FENCED_PRODUCER_EPOCH, Errors.INVALID_PRODUCER_EPOCH),
                    entry(ErrorCode.OUT_OF_ORDER_SEQUENCE, Errors.OUT_OF_ORDER_SEQUENCE_NUMBER),
                    entry(ErrorCode.CORRUPT_BATCH, Errors.CORRUPT_MESSAGE),
                    entry(ErrorCode.UNSUPPORTED_COMPRESSION, Errors.UNSUPPORTED_COMPRESSION_TYPE),
                    entry(ErrorCode.QUOTA_EXCEEDED, Errors.THROTTLING_QUOTA_EXCEEDED),
                    entry(ErrorCode.DISK_FULL, Errors.KAFKA_STORAGE_ERROR),
                    entry(ErrorCode.STORAGE_FAULT, Errors.KAFKA_STORAGE_ERROR),
                    entry(ErrorCode.UNAUTHENTICATED, Errors.SASL_AUTHENTICATION_FAILED),
                    entry(ErrorCode.TOKEN_EXPIRED, Errors.SASL_AUTHENTICATION_FAILED),
                    entry(ErrorCode.CLUSTER_MISMATCH, Errors.INCONSISTENT_CLUSTER_ID),
                    entry(ErrorCode.INTERNAL, Errors.UNKNOWN_SERVER_ERROR));

    private static final Map<String, Errors> BY_NAME =
            Arrays.stream(Errors.values()).collect(toUnmodifiableMap(Errors::name, error -> error));

    /** Kafka's code for a rejection. */
    public Errors of(RejectedException rejection) {
        Errors error =
                rejection.code() == ErrorCode.PERMISSION_DENIED
                        ? denied(rejection)
                        : of(rejection.code());
        return rejection.definite() || isRetriable(error) ? error : outcomeUnknown();
    }

    /**
     * Kafka's code for the failure of a stage, which may be wrapped in a {@link
     * CompletionException}. Anything but a rejection is a bug whose outcome is unknown.
     */
    public Errors of(Throwable failure) {
        return rejectionIn(failure).map(this::of).orElseGet(this::outcomeUnknown);
    }

    /** The rejection that a stage failed with; empty if it failed with anything else. */
    public static Optional<RejectedException> rejectionIn(Throwable failure) {
        Throwable cause = failure instanceof CompletionException ? failure.getCause() : failure;
        return cause instanceof RejectedException rejection
                ? Optional.of(rejection)
                : Optional.empty();
    }

    /** Kafka's code for a definite rejection with {@code code}. */
    public Errors of(ErrorCode code) {
        if (isUnavailable(code)) {
            return unavailable();
        }
        if (code == ErrorCode.NO_LEADER) {
            // Consumers treat LEADER_NOT_AVAILABLE in a Fetch response as fatal.
            return this == PARTITION ? Errors.NOT_LEADER_OR_FOLLOWER : Errors.LEADER_NOT_AVAILABLE;
        }
        Errors known = RENAMED.getOrDefault(code, BY_NAME.get(code.name()));
        if (known != null) {
            return known;
        }
        return code.isRetriable() ? unavailable() : Errors.INVALID_REQUEST;
    }

    private boolean isUnavailable(ErrorCode code) {
        return UNAVAILABLE.contains(code)
                || (this != CLUSTER && code == ErrorCode.NOT_CONTROLLER)
                || (this != CLUSTER && code == ErrorCode.QUOTA_EXCEEDED)
                || (this == COORDINATOR && code == ErrorCode.DEADLINE_EXCEEDED)
                || (this == COORDINATOR && code == ErrorCode.STORAGE_FAULT)
                || (this == COORDINATOR && code == ErrorCode.DISK_FULL);
    }

    private Errors unavailable() {
        return switch (this) {
            case PARTITION -> Errors.NOT_LEADER_OR_FOLLOWER;
            case COORDINATOR -> Errors.COORDINATOR_NOT_AVAILABLE;
            case CLUSTER -> Errors.REQUEST_TIMED_OUT;
        };
    }

    private Errors outcomeUnknown() {
        return this == COORDINATOR ? Errors.COORDINATOR_NOT_AVAILABLE : Errors.REQUEST_TIMED_OUT;
    }

    private Errors denied(RejectedException rejection) {
        String type = rejection.metadata().getOrDefault(RESOURCE_TYPE, "");
        Errors named = BY_NAME.get(type.toUpperCase(Locale.ROOT) + "_AUTHORIZATION_FAILED");
        if (named != null) {
            return named;
        }
        return switch (this) {
            case PARTITION -> Errors.TOPIC_AUTHORIZATION_FAILED;
            case COORDINATOR -> Errors.GROUP_AUTHORIZATION_FAILED;
            case CLUSTER -> Errors.CLUSTER_AUTHORIZATION_FAILED;
        };
    }

    private static boolean isRetriable(Errors error) {
        return error.exception() instanceof RetriableException;
    }
}
