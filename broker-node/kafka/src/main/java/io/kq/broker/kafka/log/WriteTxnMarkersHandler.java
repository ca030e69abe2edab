package io.kq.broker.kafka.log;

import io.kq.broker.kafka.ApiHandler;
import io.kq.broker.kafka.ErrorMapping;
import io.kq.broker.kafka.KafkaRequest;
import io.kq.broker.kafka.Reply;
import io.kq.broker.kafka.ServedApi;
import io.kq.broker.request.Operation;
import io.kq.broker.request.log.LogOperations;
import io.kq.broker.request.log.PartitionRef;
import io.kq.kafka.shaded.common.message.WriteTxnMarkersRequestData;
import io.kq.kafka.shaded.common.message.WriteTxnMarkersRequestData.WritableTxnMarker;
import io.kq.kafka.shaded.common.message.WriteTxnMarkersRequestData.WritableTxnMarkerTopic;
import io.kq.kafka.shaded.common.message.WriteTxnMarkersResponseData;
import io.kq.kafka.shaded.common.message.WriteTxnMarkersResponseData.WritableTxnMarkerPartitionResult;
import io.kq.kafka.shaded.common.message.WriteTxnMarkersResponseData.WritableTxnMarkerResult;
import io.kq.kafka.shaded.common.message.WriteTxnMarkersResponseData.WritableTxnMarkerTopicResult;
import io.kq.kafka.shaded.common.protocol.ApiKeys;
import io.kq.protocol.record.TransactionMarker;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * WriteTxnMarkers, for operators who abort a hanging transaction (KIP-664). kq's coordinators write
 * their markers over gRPC.
 */
final class WriteTxnMarkersHandler implements ApiHandler<WriteTxnMarkersRequestData> {
    private final LogOperations operations;

    WriteTxnMarkersHandler(LogOperations operations) {
        this.operations = operations;
    }

    @Override
    public ServedApi<WriteTxnMarkersRequestData> api() {
        return ServedApi.of(
                ApiKeys.WRITE_TXN_MARKERS,
                WriteTxnMarkersRequestData.class,
                1,
                2,
                ErrorMapping.PARTITION);
    }

    @Override
    public CompletionStage<Reply> handle(KafkaRequest<WriteTxnMarkersRequestData> request) {
        request.context().require(Operation.ALTER_CLUSTER);
        LogOperations.requireFewPartitions(
                request.body().markers().stream()
                        .flatMap(marker -> marker.topics().stream())
                        .mapToInt(topic -> topic.partitionIndexes().size())
                        .sum());
        WriteTxnMarkersResponseData response = new WriteTxnMarkersResponseData();
        List<CompletableFuture<?>> fills = new ArrayList<>();
        for (WritableTxnMarker sent : request.body().markers()) {
            TransactionMarker marker =
                    new TransactionMarker(
                            sent.producerId(),
                            sent.producerEpoch(),
                            sent.transactionResult(),
                            sent.coordinatorEpoch());
            WritableTxnMarkerResult results =
                    new WritableTxnMarkerResult().setProducerId(sent.producerId());
            response.markers().add(results);
            for (WritableTxnMarkerTopic topic : sent.topics()) {
                WritableTxnMarkerTopicResult ofTopic =
                        new WritableTxnMarkerTopicResult().setName(topic.name());
                results.topics().add(ofTopic);
                for (int index : topic.partitionIndexes()) {
                    WritableTxnMarkerPartitionResult result =
                            new WritableTxnMarkerPartitionResult().setPartitionIndex(index);
                    ofTopic.partitions().add(result);
                    fills.add(
                            abort(
                                    request,
                                    PartitionRef.byName(topic.name(), index),
                                    marker,
                                    result));
                }
            }
        }
        return Partitions.replyWhenFilled(request, response, fills);
    }

    private CompletableFuture<?> abort(
            KafkaRequest<?> request,
            PartitionRef partition,
            TransactionMarker marker,
            WritableTxnMarkerPartitionResult result) {
        return Partitions.fill(
                operations
                        .markers()
                        .abort(request.context(), partition, marker)
                        .withoutForwarding(),
                done -> {},
                rejection -> result.setErrorCode(Partitions.error(partition, rejection).code()));
    }
}
