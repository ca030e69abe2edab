package io.kq.broker.kafka.log;

import io.kq.broker.kafka.ErrorMapping;
import io.kq.broker.kafka.KafkaRequest;
import io.kq.broker.kafka.Reply;
import io.kq.broker.partition.Isolation;
import io.kq.broker.request.log.PartitionRef;
import io.kq.kafka.shaded.common.Uuid;
import io.kq.kafka.shaded.common.protocol.ApiMessage;
import io.kq.kafka.shaded.common.protocol.Errors;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Consumer;

/** What the handlers share about the partitions of a request, and their errors. */
final class Partitions {

    private Partitions() {}

    /** A partition of a version that has either a name or an id (KIP-516). */
    static PartitionRef ref(boolean byId, String topic, Uuid topicId, int partition) {
        return byId
                ? PartitionRef.byId(
                        new UUID(
                                topicId.getMostSignificantBits(),
                                topicId.getLeastSignificantBits()),
                        partition)
                : PartitionRef.byName(topic, partition);
    }

    /**
     * The isolation level with this id.
     *
     * @throws RejectedException INVALID_ARGUMENT
     */
    static Isolation isolation(byte id) {
        return switch (id) {
            case 0 -> Isolation.READ_UNCOMMITTED;
            case 1 -> Isolation.READ_COMMITTED;
            default ->
                    throw new RejectedException(
                            ErrorCode.INVALID_ARGUMENT,
                            "the isolation level must be 0 or 1, not " + id);
        };
    }

    /** Kafka's code for a rejection of the partition. */
    static Errors error(PartitionRef partition, RejectedException rejection) {
        return partition.topic() == null && rejection.code() == ErrorCode.TOPIC_NOT_FOUND
                ? Errors.UNKNOWN_TOPIC_ID
                : ErrorMapping.PARTITION.of(rejection);
    }

    /** For a version whose clients do not know KAFKA_STORAGE_ERROR, and would not retry it. */
    static Errors withoutStorageError(Errors error) {
        return error == Errors.KAFKA_STORAGE_ERROR ? Errors.NOT_LEADER_OR_FOLLOWER : error;
    }

    /**
     * Fills in one partition of a response when its result completes. Any failure but a rejection
     * fails the returned future.
     */
    static <T> CompletableFuture<?> fill(
            CompletableFuture<T> result,
            Consumer<T> onSuccess,
            Consumer<RejectedException> onRejection) {
        return result.handle((value, failure) -> {
            if (failure == null) {
                onSuccess.accept(value);
            } else {
                onRejection.accept(
                        ErrorMapping.rejectionIn(failure)
                                .orElseThrow(() -> new CompletionException(failure)));
            }
            return true;
        });
    }

    /** Sends the response once all its partitions are filled in, unless the client disconnects. */
    static CompletableFuture<Reply> replyWhenFilled(
            KafkaRequest<?> request, ApiMessage response, List<CompletableFuture<?>> fills) {
        CompletableFuture<Reply> reply =
                CompletableFuture.allOf(fills.toArray(CompletableFuture[]::new))
                        .thenApply(done -> Reply.of(response));
        if (!reply.isDone()) {
            request.onCancel(() ->
                    reply.completeExceptionally(
                            new RejectedException(
                                    ErrorCode.NOT_READY, "the connection is closing")));
        }
        return reply;
    }
}
