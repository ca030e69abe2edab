package io.kq.broker.kafka.log;

import io.kq.broker.kafka.ApiHandler;
import io.kq.broker.kafka.ErrorMapping;
import io.kq.broker.kafka.KafkaConnection;
import io.kq.broker.kafka.KafkaRequest;
import io.kq.broker.kafka.Reply;
import io.kq.broker.kafka.ServedApi;
import io.kq.broker.partition.ack.Acks;
import io.kq.broker.request.log.AppendResult;
import io.kq.broker.request.log.LogOperations;
import io.kq.broker.request.log.PendingProduce;
import io.kq.broker.request.log.ProduceCommand;
import io.kq.broker.request.log.ProducePipeline;
import io.kq.broker.request.log.TransactionClaim;
import io.kq.kafka.shaded.common.message.ProduceRequestData;
import io.kq.kafka.shaded.common.message.ProduceRequestData.PartitionProduceData;
import io.kq.kafka.shaded.common.message.ProduceRequestData.TopicProduceData;
import io.kq.kafka.shaded.common.protocol.ApiKeys;
import io.kq.kafka.shaded.common.protocol.Errors;
import io.kq.kafka.shaded.common.record.internal.MemoryRecords;
import io.kq.protocol.RejectedException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/** Produce. The batches are appended from the connection's buffer, in the order of the requests. */
final class ProduceHandler implements ApiHandler<ProduceRequestData> {

    /** From this version on, the leader adds the partition to the transaction (KIP-890). */
    private static final int IMPLICIT_ADD_VERSION = 12;

    private static final int TOPIC_ID_VERSION = 13;

    private final LogOperations operations;

    ProduceHandler(LogOperations operations) {
        this.operations = operations;
    }

    @Override
    public ServedApi<ProduceRequestData> api() {
        return ServedApi.of(
                        ApiKeys.PRODUCE, ProduceRequestData.class, 3, 13, ErrorMapping.PARTITION)
                .pipelined();
    }

    @Override
    public CompletionStage<Reply> handle(KafkaRequest<ProduceRequestData> request) {
        Acks acks = acks(request.body().acks());
        if (acks == null) {
            return errorReply(
                            request,
                            Errors.INVALID_REQUIRED_ACKS,
                            "acks must be -1, 0 or 1, not " + request.body().acks())
                    .now();
        }
        Duration timeout = Duration.ofMillis(Math.max(0, request.body().timeoutMs()));
        ProduceCommand command =
                new ProduceCommand(
                        batches(request), acks, timeout, request.sizeBytes(), transaction(request));
        KafkaConnection connection = request.connection();
        PendingProduce pending =
                connection
                        .state(
                                ProducePipeline.class,
                                () -> operations.pipeline(connection.eventLoop()))
                        .submit(request.context(), command);
        request.onCancel(pending::abandon);
        request.expectWait(pending.delay());
        return pending.results()
                .thenApply(results -> reply(request, command, results, pending.throttle()));
    }

    @Override
    public Reply rejected(KafkaRequest<ProduceRequestData> request, RejectedException rejection) {
        return errorReply(request, api().errors().of(rejection), rejection.getMessage());
    }

    /** The schema allows null records, but Kafka's error response fails on them. */
    private static Reply errorReply(
            KafkaRequest<ProduceRequestData> request, Errors error, String message) {
        request.body().topicData().stream()
                .flatMap(topic -> topic.partitionData().stream())
                .filter(partition -> partition.records() == null)
                .forEach(partition -> partition.setRecords(MemoryRecords.EMPTY));
        return request.errorReply(error, message);
    }

    private static @Nullable TransactionClaim transaction(
            KafkaRequest<ProduceRequestData> request) {
        String id = request.body().transactionalId();
        return id == null
                ? null
                : new TransactionClaim(id, request.version() < IMPLICIT_ADD_VERSION);
    }

    private static @Nullable Acks acks(short acks) {
        return switch (acks) {
            case -1 -> Acks.ALL;
            case 0 -> Acks.NONE;
            case 1 -> Acks.LEADER;
            default -> null;
        };
    }

    private static List<ProduceCommand.Batch> batches(KafkaRequest<ProduceRequestData> request) {
        short version = request.version();
        List<ProduceCommand.Batch> batches = new ArrayList<>();
        for (TopicProduceData topic : request.body().topicData()) {
            for (PartitionProduceData partition : topic.partitionData()) {
                batches.add(
                        new ProduceCommand.Batch(
                                Partitions.ref(
                                        version >= TOPIC_ID_VERSION,
                                        topic.name(),
                                        topic.topicId(),
                                        partition.index()),
                                () -> ProducedBatch.of(partition.records(), version)));
            }
        }
        return batches;
    }

    private Reply reply(
            KafkaRequest<ProduceRequestData> request,
            ProduceCommand command,
            List<AppendResult> results,
            Duration throttle) {
        if (command.acks() == Acks.NONE) {
            return withoutResponse(results).throttled(throttle);
        }
        LeaderHints hints =
                new LeaderHints(operations.image(), request.connection().listenerName());
        ProduceResponse response = new ProduceResponse(request.version(), hints);
        int index = 0;
        for (TopicProduceData topic : request.body().topicData()) {
            response.startTopic(topic.name(), topic.topicId());
            for (int i = 0; i < topic.partitionData().size(); i++, index++) {
                response.add(command.batches().get(index).partition(), results.get(index));
            }
        }
        return Reply.of(response.finish(throttle)).throttled(throttle);
    }

    /** A closed connection is the only way to make a producer with acks=0 refresh its metadata. */
    private static Reply withoutResponse(List<AppendResult> results) {
        for (AppendResult result : results) {
            RejectedException rejection = result.rejection();
            if (rejection != null) {
                return Reply.none()
                        .thenDisconnect(
                                "a batch with acks=0 was rejected: " + rejection.getMessage());
            }
        }
        return Reply.none();
    }
}
