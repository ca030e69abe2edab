package io.kq.broker.kafka.share;

import io.kq.broker.kafka.ErrorMapping;
import io.kq.broker.kafka.log.LeaderHints;
import io.kq.broker.request.log.PartitionRef;
import io.kq.kafka.shaded.common.Uuid;
import io.kq.kafka.shaded.common.protocol.Errors;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.TopicIdPartition;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** What both handlers translate. */
final class ShareFields {

    /** The Java client fails on any other error of a fetched partition. */
    private static final Set<Errors> FETCH_ERRORS =
            Set.of(
                    Errors.NOT_LEADER_OR_FOLLOWER,
                    Errors.KAFKA_STORAGE_ERROR,
                    Errors.UNKNOWN_TOPIC_OR_PARTITION,
                    Errors.UNKNOWN_TOPIC_ID,
                    Errors.TOPIC_AUTHORIZATION_FAILED);

    private ShareFields() {}

    /** A null id is as invalid as an empty one. */
    static String id(@Nullable String id) {
        return id == null ? "" : id;
    }

    /**
     * A partition of a request.
     *
     * @throws RejectedException INVALID_ARGUMENT
     */
    static TopicIdPartition partition(Uuid topicId, int index) {
        if (index < 0) {
            throw new RejectedException(
                    ErrorCode.INVALID_ARGUMENT, "The partition index " + index + " is negative.");
        }
        return new TopicIdPartition(
                new UUID(topicId.getMostSignificantBits(), topicId.getLeastSignificantBits()),
                index);
    }

    static Uuid topicId(TopicIdPartition partition) {
        return new Uuid(
                partition.topicId().getMostSignificantBits(),
                partition.topicId().getLeastSignificantBits());
    }

    /** Both numbers are -1 if there is no hint. */
    static LeaderHints.Hint hint(LeaderHints hints, TopicIdPartition partition, Errors error) {
        return hints.of(PartitionRef.byId(partition.topicId(), partition.partition()), error)
                .orElse(new LeaderHints.Hint(-1, -1));
    }

    static Errors acknowledgeError(RejectedException rejection) {
        return rejection.code() == ErrorCode.TOPIC_NOT_FOUND
                ? Errors.UNKNOWN_TOPIC_ID
                : ErrorMapping.PARTITION.of(rejection);
    }

    static Errors fetchError(RejectedException rejection) {
        if (rejection.code() == ErrorCode.GROUP_NOT_FOUND) {
            return Errors.UNKNOWN_TOPIC_OR_PARTITION;
        }
        Errors error = acknowledgeError(rejection);
        if (FETCH_ERRORS.contains(error)) {
            return error;
        }
        return rejection.code().isRetriable()
                ? Errors.NOT_LEADER_OR_FOLLOWER
                : Errors.UNKNOWN_SERVER_ERROR;
    }
}
