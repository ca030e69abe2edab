package io.kq.broker.kafka.group;

import io.kq.broker.kafka.ErrorMapping;
import io.kq.broker.kafka.KafkaRequest;
import io.kq.broker.kafka.Reply;
import io.kq.broker.request.group.GroupLimits;
import io.kq.kafka.shaded.common.protocol.Errors;
import io.kq.metadata.group.GroupError;
import io.kq.metadata.heartbeat.HeartbeatErrors;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;

/** The errors of the group APIs, where they are more specific than {@link ErrorMapping}'s. */
public final class GroupErrors {

    private GroupErrors() {}

    public static Errors of(GroupError error) {
        return switch (error) {
            case NONE -> Errors.NONE;
            case MEMBER_ID_REQUIRED -> Errors.MEMBER_ID_REQUIRED;
            case UNKNOWN_MEMBER_ID -> Errors.UNKNOWN_MEMBER_ID;
            case FENCED_INSTANCE_ID -> Errors.FENCED_INSTANCE_ID;
            case ILLEGAL_GENERATION -> Errors.ILLEGAL_GENERATION;
            case REBALANCE_IN_PROGRESS -> Errors.REBALANCE_IN_PROGRESS;
            case INCONSISTENT_GROUP_PROTOCOL -> Errors.INCONSISTENT_GROUP_PROTOCOL;
            case GROUP_MAX_SIZE_REACHED -> Errors.GROUP_MAX_SIZE_REACHED;
            case STALE_MEMBER_EPOCH -> Errors.STALE_MEMBER_EPOCH;
            case GROUP_ID_NOT_FOUND -> Errors.GROUP_ID_NOT_FOUND;
        };
    }

    public static Errors of(RejectedException rejection) {
        if (rejection.metadata().containsKey(HeartbeatErrors.INSTANCE_ID)) {
            return rejection.code() == ErrorCode.FENCED_MEMBER_EPOCH
                    ? Errors.FENCED_INSTANCE_ID
                    : Errors.UNRELEASED_INSTANCE_ID;
        }
        Errors general = ErrorMapping.COORDINATOR.of(rejection);
        return switch (rejection.metadata().getOrDefault(GroupLimits.FIELD, "")) {
            case GroupLimits.GROUP -> Errors.INVALID_GROUP_ID;
            case GroupLimits.ASSIGNOR -> Errors.UNSUPPORTED_ASSIGNOR;
            // librdkafka does not report INVALID_REGULAR_EXPRESSION, and waits for records forever.
            case GroupLimits.TOPIC_PATTERN ->
                    rejection.metadata().containsKey(GroupLimits.MAXIMUM)
                            ? Errors.INVALID_REQUEST
                            : Errors.INVALID_REGULAR_EXPRESSION;
            case GroupLimits.SESSION_TIMEOUT -> Errors.INVALID_SESSION_TIMEOUT;
            case GroupLimits.METADATA -> Errors.OFFSET_METADATA_TOO_LARGE;
            default -> general;
        };
    }

    /** The reply to a request that is rejected as a whole. */
    static Reply reply(KafkaRequest<?> request, RejectedException rejection) {
        return request.errorReply(of(rejection), rejection.getMessage());
    }
}
