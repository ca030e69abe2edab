package io.kq.broker.kafka.log;

import io.kq.kafka.shaded.common.Uuid;
import io.kq.kafka.shaded.common.message.DeleteRecordsRequestData;
import io.kq.kafka.shaded.common.message.DeleteRecordsRequestData.DeleteRecordsPartition;
import io.kq.kafka.shaded.common.message.DeleteRecordsRequestData.DeleteRecordsTopic;
import io.kq.kafka.shaded.common.message.DescribeProducersRequestData;
import io.kq.kafka.shaded.common.message.DescribeProducersRequestData.TopicRequest;
import io.kq.kafka.shaded.common.message.FetchRequestData;
import io.kq.kafka.shaded.common.message.FetchRequestData.FetchTopic;
import io.kq.kafka.shaded.common.message.FetchResponseData;
import io.kq.kafka.shaded.common.message.FetchResponseData.PartitionData;
import io.kq.kafka.shaded.common.message.ListOffsetsRequestData;
import io.kq.kafka.shaded.common.message.ListOffsetsRequestData.ListOffsetsPartition;
import io.kq.kafka.shaded.common.message.ListOffsetsRequestData.ListOffsetsTopic;
import io.kq.kafka.shaded.common.message.OffsetForLeaderEpochRequestData;
import io.kq.kafka.shaded.common.message.OffsetForLeaderEpochRequestData.OffsetForLeaderPartition;
import io.kq.kafka.shaded.common.message.OffsetForLeaderEpochRequestData.OffsetForLeaderTopic;
import io.kq.kafka.shaded.common.message.ProduceRequestData;
import io.kq.kafka.shaded.common.message.ProduceRequestData.PartitionProduceData;
import io.kq.kafka.shaded.common.message.ProduceRequestData.TopicProduceData;
import io.kq.kafka.shaded.common.message.ProduceResponseData;
import io.kq.kafka.shaded.common.message.ProduceResponseData.PartitionProduceResponse;
import io.kq.kafka.shaded.common.record.internal.MemoryRecords;
import io.kq.protocol.record.CompressionCodec;
import io.kq.protocol.record.RecordBatchBuilder;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;

/** Requests for one topic, valid at every version. */
record Requests(String topic, UUID topicId) {

    Uuid kafkaId() {
        return new Uuid(topicId.getMostSignificantBits(), topicId.getLeastSignificantBits());
    }

    /** An uncompressed batch whose records have the timestamps 1000, 1001, ... */
    static ByteBuffer batch(String... values) {
        return builder(values).build(CompressionCodec.NONE);
    }

    static RecordBatchBuilder builder(String... values) {
        RecordBatchBuilder builder = new RecordBatchBuilder(256);
        for (int i = 0; i < values.length; i++) {
            builder.append(1000 + i, null, values[i].getBytes(StandardCharsets.UTF_8));
        }
        return builder;
    }

    /** One batch for each of the partitions 0, 1, ... */
    ProduceRequestData produce(int acks, ByteBuffer... batches) {
        TopicProduceData data = new TopicProduceData().setName(topic).setTopicId(kafkaId());
        for (int i = 0; i < batches.length; i++) {
            data.partitionData()
                    .add(
                            new PartitionProduceData()
                                    .setIndex(i)
                                    .setRecords(MemoryRecords.readableRecords(batches[i].slice())));
        }
        ProduceRequestData request =
                new ProduceRequestData().setAcks((short) acks).setTimeoutMs(60_000);
        request.topicData().add(data);
        return request;
    }

    /** A request without a session or a wait, at these offsets of the partitions 0, 1, ... */
    FetchRequestData fetch(long... offsets) {
        FetchTopic data = new FetchTopic().setTopic(topic).setTopicId(kafkaId());
        for (int i = 0; i < offsets.length; i++) {
            data.partitions()
                    .add(
                            new FetchRequestData.FetchPartition()
                                    .setPartition(i)
                                    .setFetchOffset(offsets[i])
                                    .setPartitionMaxBytes(1 << 20));
        }
        return new FetchRequestData().setMinBytes(1).setTopics(new ArrayList<>(List.of(data)));
    }

    /** For partition 0. */
    ListOffsetsRequestData listOffsets(long timestamp, int currentEpoch) {
        ListOffsetsTopic data = new ListOffsetsTopic().setName(topic);
        data.partitions()
                .add(
                        new ListOffsetsPartition()
                                .setTimestamp(timestamp)
                                .setCurrentLeaderEpoch(currentEpoch));
        return new ListOffsetsRequestData().setReplicaId(-1).setTopics(List.of(data));
    }

    /** For partition 0. */
    OffsetForLeaderEpochRequestData endOfEpoch(int epoch, int currentEpoch) {
        OffsetForLeaderTopic data = new OffsetForLeaderTopic().setTopic(topic);
        data.partitions()
                .add(
                        new OffsetForLeaderPartition()
                                .setLeaderEpoch(epoch)
                                .setCurrentLeaderEpoch(currentEpoch));
        OffsetForLeaderEpochRequestData request = new OffsetForLeaderEpochRequestData();
        request.topics().add(data);
        return request;
    }

    /** For partition 0. */
    DeleteRecordsRequestData deleteRecords(long beforeOffset) {
        DeleteRecordsTopic data = new DeleteRecordsTopic().setName(topic);
        data.partitions().add(new DeleteRecordsPartition().setOffset(beforeOffset));
        return new DeleteRecordsRequestData().setTimeoutMs(60_000).setTopics(List.of(data));
    }

    /** For partition 0. */
    DescribeProducersRequestData describeProducers() {
        DescribeProducersRequestData request = new DescribeProducersRequestData();
        request.topics().add(new TopicRequest().setName(topic).setPartitionIndexes(List.of(0)));
        return request;
    }

    static List<PartitionProduceResponse> partitions(ProduceResponseData response) {
        return response.responses().stream()
                .flatMap(topic -> topic.partitionResponses().stream())
                .toList();
    }

    static List<PartitionData> partitions(FetchResponseData response) {
        return response.responses().stream().flatMap(topic -> topic.partitions().stream()).toList();
    }

    /** The records, as {@code offset:value}. */
    static List<String> records(PartitionData partition) {
        List<String> records = new ArrayList<>();
        ((MemoryRecords) partition.records())
                .records()
                .forEach(record ->
                        records.add(
                                record.offset()
                                        + ":"
                                        + StandardCharsets.UTF_8.decode(record.value())));
        return records;
    }
}
