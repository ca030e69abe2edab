package io.kq.broker.kafka.log;

import io.kq.broker.kafka.ApiHandler;
import io.kq.broker.kafka.ErrorMapping;
import io.kq.broker.kafka.KafkaRequest;
import io.kq.broker.kafka.Reply;
import io.kq.broker.kafka.ServedApi;
import io.kq.broker.request.log.ActiveProducer;
import io.kq.broker.request.log.LogOperations;
import io.kq.broker.request.log.PartitionRef;
import io.kq.kafka.shaded.common.message.DescribeProducersRequestData;
import io.kq.kafka.shaded.common.message.DescribeProducersRequestData.TopicRequest;
import io.kq.kafka.shaded.common.message.DescribeProducersResponseData;
import io.kq.kafka.shaded.common.message.DescribeProducersResponseData.PartitionResponse;
import io.kq.kafka.shaded.common.message.DescribeProducersResponseData.ProducerState;
import io.kq.kafka.shaded.common.message.DescribeProducersResponseData.TopicResponse;
import io.kq.kafka.shaded.common.protocol.ApiKeys;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** DescribeProducers, from any replica of a partition. */
final class DescribeProducersHandler implements ApiHandler<DescribeProducersRequestData> {

    private final LogOperations operations;

    DescribeProducersHandler(LogOperations operations) {
        this.operations = operations;
    }

    @Override
    public ServedApi<DescribeProducersRequestData> api() {
        return ServedApi.of(
                ApiKeys.DESCRIBE_PRODUCERS,
                DescribeProducersRequestData.class,
                0,
                0,
                ErrorMapping.PARTITION);
    }

    @Override
    public CompletionStage<Reply> handle(KafkaRequest<DescribeProducersRequestData> request) {
        Set<PartitionRef> wanted = new LinkedHashSet<>();
        for (TopicRequest topic : request.body().topics()) {
            topic.partitionIndexes()
                    .forEach(index -> wanted.add(PartitionRef.byName(topic.name(), index)));
        }
        Map<String, TopicResponse> topics = new LinkedHashMap<>();
        List<CompletableFuture<?>> fills = new ArrayList<>();
        operations
                .producers()
                .describe(request.context(), wanted)
                .forEach((ref, producers) -> {
                    PartitionResponse result =
                            new PartitionResponse().setPartitionIndex(ref.partition());
                    topics.computeIfAbsent(ref.topic(), name -> new TopicResponse().setName(name))
                            .partitions()
                            .add(result);
                    fills.add(
                            Partitions.fill(
                                    producers,
                                    states -> result.setActiveProducers(described(states)),
                                    rejection ->
                                            result.setErrorCode(
                                                            Partitions.error(ref, rejection).code())
                                                    .setErrorMessage(rejection.getMessage())));
                });
        DescribeProducersResponseData response =
                new DescribeProducersResponseData().setTopics(List.copyOf(topics.values()));
        return Partitions.replyWhenFilled(request, response, fills);
    }

    private static List<ProducerState> described(List<ActiveProducer> producers) {
        return producers.stream()
                .map(producer ->
                        new ProducerState()
                                .setProducerId(producer.id())
                                .setProducerEpoch(producer.epoch())
                                .setLastSequence(producer.lastSequence())
                                .setLastTimestamp(producer.lastTimestampMillis())
                                .setCoordinatorEpoch(producer.coordinatorEpoch())
                                .setCurrentTxnStartOffset(producer.transactionStartOffset()))
                .toList();
    }
}
