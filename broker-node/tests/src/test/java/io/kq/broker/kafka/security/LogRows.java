package io.kq.broker.kafka.security;

import static io.kq.broker.kafka.security.ApiRow.TOPIC;
import static io.kq.broker.kafka.security.ApiRow.cluster;
import static io.kq.broker.kafka.security.ApiRow.row;
import static io.kq.broker.kafka.security.ApiRow.topic;
import static io.kq.protocol.acl.AclOperation.DELETE;
import static io.kq.protocol.acl.AclOperation.DESCRIBE;
import static io.kq.protocol.acl.AclOperation.IDEMPOTENT_WRITE;
import static io.kq.protocol.acl.AclOperation.READ;
import static io.kq.protocol.acl.AclOperation.WRITE;

import io.kq.kafka.shaded.common.Uuid;
import io.kq.kafka.shaded.common.compress.Compression;
import io.kq.kafka.shaded.common.message.DeleteRecordsRequestData;
import io.kq.kafka.shaded.common.message.DescribeProducersRequestData;
import io.kq.kafka.shaded.common.message.FetchRequestData;
import io.kq.kafka.shaded.common.message.InitProducerIdRequestData;
import io.kq.kafka.shaded.common.message.ListOffsetsRequestData;
import io.kq.kafka.shaded.common.message.OffsetForLeaderEpochRequestData;
import io.kq.kafka.shaded.common.message.ProduceRequestData;
import io.kq.kafka.shaded.common.message.ShareAcknowledgeRequestData;
import io.kq.kafka.shaded.common.message.ShareFetchRequestData;
import io.kq.kafka.shaded.common.protocol.ApiKeys;
import io.kq.kafka.shaded.common.protocol.ApiMessage;
import io.kq.kafka.shaded.common.record.internal.MemoryRecords;
import io.kq.kafka.shaded.common.record.internal.SimpleRecord;
import java.util.List;

/** The ACLs of the APIs that write and read records. */
final class LogRows {

    private LogRows() {}

    static List<ApiRow> all(Uuid topicId) {
        return List.of(
                row(ApiKeys.PRODUCE, version -> produce(topicId), topic(WRITE)),
                row(ApiKeys.FETCH, version -> fetch(topicId), topic(READ)),
                row(
                        ApiKeys.SHARE_FETCH,
                        version -> shareFetch(topicId),
                        ApiRow.group(READ),
                        topic(READ)),
                row(ApiKeys.SHARE_ACKNOWLEDGE, version -> shareAcknowledge(), ApiRow.group(READ)),
                row(ApiKeys.LIST_OFFSETS, version -> listOffsets(), topic(DESCRIBE)),
                row(ApiKeys.OFFSET_FOR_LEADER_EPOCH, version -> epochEnd(), topic(DESCRIBE)),
                row(ApiKeys.DELETE_RECORDS, version -> deleteRecords(), topic(DELETE)),
                row(ApiKeys.INIT_PRODUCER_ID, version -> initProducer(), cluster(IDEMPOTENT_WRITE)),
                row(ApiKeys.DESCRIBE_PRODUCERS, version -> describeProducers(), topic(READ)));
    }

    private static ApiMessage produce(Uuid topicId) {
        var partition =
                new ProduceRequestData.PartitionProduceData()
                        .setRecords(
                                MemoryRecords.withRecords(
                                        Compression.NONE,
                                        new SimpleRecord(System.currentTimeMillis(), new byte[1])));
        var request = new ProduceRequestData().setAcks((short) -1).setTimeoutMs(30_000);
        request.topicData()
                .add(
                        new ProduceRequestData.TopicProduceData()
                                .setName(TOPIC)
                                .setTopicId(topicId)
                                .setPartitionData(List.of(partition)));
        return request;
    }

    private static ApiMessage fetch(Uuid topicId) {
        return new FetchRequestData()
                .setTopics(
                        List.of(
                                new FetchRequestData.FetchTopic()
                                        .setTopic(TOPIC)
                                        .setTopicId(topicId)
                                        .setPartitions(
                                                List.of(
                                                        new FetchRequestData.FetchPartition()
                                                                .setPartitionMaxBytes(1024)))));
    }

    private static ApiMessage shareFetch(Uuid topicId) {
        var topic = new ShareFetchRequestData.FetchTopic().setTopicId(topicId);
        topic.partitions().add(new ShareFetchRequestData.FetchPartition());
        var request =
                new ShareFetchRequestData()
                        .setGroupId(ApiRow.GROUP)
                        // A session belongs to the principal that opened it.
                        .setMemberId(Uuid.randomUuid().toString())
                        .setMaxRecords(1);
        request.topics().add(topic);
        return request;
    }

    /** Its topics are checked only within a session. */
    private static ApiMessage shareAcknowledge() {
        return new ShareAcknowledgeRequestData()
                .setGroupId(ApiRow.GROUP)
                .setMemberId("m")
                .setShareSessionEpoch(1);
    }

    private static ApiMessage listOffsets() {
        return new ListOffsetsRequestData()
                .setReplicaId(-1)
                .setTopics(
                        List.of(
                                new ListOffsetsRequestData.ListOffsetsTopic()
                                        .setName(TOPIC)
                                        .setPartitions(
                                                List.of(
                                                        new ListOffsetsRequestData
                                                                        .ListOffsetsPartition()
                                                                .setTimestamp(-1)))));
    }

    private static ApiMessage epochEnd() {
        var request = new OffsetForLeaderEpochRequestData().setReplicaId(-1);
        request.topics()
                .add(
                        new OffsetForLeaderEpochRequestData.OffsetForLeaderTopic()
                                .setTopic(TOPIC)
                                .setPartitions(
                                        List.of(
                                                new OffsetForLeaderEpochRequestData
                                                        .OffsetForLeaderPartition())));
        return request;
    }

    private static ApiMessage deleteRecords() {
        return new DeleteRecordsRequestData()
                .setTimeoutMs(30_000)
                .setTopics(
                        List.of(
                                new DeleteRecordsRequestData.DeleteRecordsTopic()
                                        .setName(TOPIC)
                                        .setPartitions(
                                                List.of(
                                                        new DeleteRecordsRequestData
                                                                .DeleteRecordsPartition()))));
    }

    private static ApiMessage initProducer() {
        return new InitProducerIdRequestData().setTransactionalId(null);
    }

    private static ApiMessage describeProducers() {
        DescribeProducersRequestData request = new DescribeProducersRequestData();
        request.topics()
                .add(
                        new DescribeProducersRequestData.TopicRequest()
                                .setName(TOPIC)
                                .setPartitionIndexes(List.of(0)));
        return request;
    }
}
