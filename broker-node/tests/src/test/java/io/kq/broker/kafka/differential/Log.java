package io.kq.broker.kafka.differential;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.kq.kafka.shaded.common.header.Header;
import io.kq.kafka.shaded.common.message.DeleteRecordsRequestData;
import io.kq.kafka.shaded.common.message.DeleteRecordsRequestData.DeleteRecordsPartition;
import io.kq.kafka.shaded.common.message.DeleteRecordsRequestData.DeleteRecordsTopic;
import io.kq.kafka.shaded.common.message.FetchRequestData;
import io.kq.kafka.shaded.common.message.FetchRequestData.FetchPartition;
import io.kq.kafka.shaded.common.message.FetchRequestData.FetchTopic;
import io.kq.kafka.shaded.common.message.FetchResponseData;
import io.kq.kafka.shaded.common.message.FetchResponseData.AbortedTransaction;
import io.kq.kafka.shaded.common.message.FetchResponseData.PartitionData;
import io.kq.kafka.shaded.common.message.ListOffsetsRequestData;
import io.kq.kafka.shaded.common.message.ListOffsetsRequestData.ListOffsetsPartition;
import io.kq.kafka.shaded.common.message.ListOffsetsRequestData.ListOffsetsTopic;
import io.kq.kafka.shaded.common.message.ListOffsetsResponseData;
import io.kq.kafka.shaded.common.message.OffsetForLeaderEpochRequestData;
import io.kq.kafka.shaded.common.message.OffsetForLeaderEpochRequestData.OffsetForLeaderPartition;
import io.kq.kafka.shaded.common.message.OffsetForLeaderEpochRequestData.OffsetForLeaderTopic;
import io.kq.kafka.shaded.common.message.ProduceRequestData;
import io.kq.kafka.shaded.common.message.ProduceRequestData.PartitionProduceData;
import io.kq.kafka.shaded.common.message.ProduceRequestData.TopicProduceData;
import io.kq.kafka.shaded.common.message.ProduceResponseData;
import io.kq.kafka.shaded.common.protocol.ApiKeys;
import io.kq.kafka.shaded.common.record.internal.ControlRecordType;
import io.kq.kafka.shaded.common.record.internal.MemoryRecords;
import io.kq.kafka.shaded.common.record.internal.Record;
import io.kq.kafka.shaded.common.record.internal.RecordBatch;
import io.kq.kafka.shaded.common.record.internal.SimpleRecord;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;

/** The requests for one partition. */
record Log(Session session, Topic topic, int partition) {

    /** In 2001, so that it cannot be taken for a wall-clock time. */
    static final long FIRST_TIMESTAMP = 1_000_000_000_000L;

    ProduceRequestData produce(MemoryRecords records) {
        ProduceRequestData request =
                new ProduceRequestData().setAcks((short) -1).setTimeoutMs(30_000);
        request.topicData()
                .add(
                        new TopicProduceData()
                                .setName(topic.name())
                                .setTopicId(topic.id())
                                .setPartitionData(
                                        List.of(
                                                new PartitionProduceData()
                                                        .setIndex(partition)
                                                        .setRecords(records))));
        return request;
    }

    /** The offset of the first record, or -1 after an error. */
    static long baseOffset(Exchange produced) {
        return produced.as(ProduceResponseData.class)
                .responses()
                .iterator()
                .next()
                .partitionResponses()
                .get(0)
                .baseOffset();
    }

    static SimpleRecord record(long timestamp, String key, String value, Header... headers) {
        return new SimpleRecord(
                timestamp,
                key == null ? null : key.getBytes(UTF_8),
                value == null ? null : value.getBytes(UTF_8),
                headers);
    }

    FetchRequestData fetch(long offset, boolean readsCommitted) {
        return new FetchRequestData()
                .setIsolationLevel((byte) (readsCommitted ? 1 : 0))
                .setTopics(
                        List.of(
                                new FetchTopic()
                                        .setTopic(topic.name())
                                        .setTopicId(topic.id())
                                        .setPartitions(
                                                List.of(
                                                        new FetchPartition()
                                                                .setPartition(partition)
                                                                .setFetchOffset(offset)
                                                                .setPartitionMaxBytes(1 << 20)))));
    }

    static PartitionData fetched(Exchange exchange) {
        return exchange.as(FetchResponseData.class).responses().get(0).partitions().get(0);
    }

    /** The offsets that a consumer passes to its application, by the rules of KIP-98. */
    static List<Long> delivered(PartitionData fetched, long fromOffset) {
        List<AbortedTransaction> ahead =
                new ArrayList<>(
                        Objects.requireNonNullElse(fetched.abortedTransactions(), List.of()));
        Set<Long> aborting = new HashSet<>();
        List<Long> offsets = new ArrayList<>();
        for (RecordBatch batch : batches(fetched)) {
            ahead.stream()
                    .filter(aborted -> aborted.firstOffset() <= batch.lastOffset())
                    .forEach(aborted -> aborting.add(aborted.producerId()));
            ahead.removeIf(aborted -> aborted.firstOffset() <= batch.lastOffset());
            for (Record record : batch) {
                if (batch.isControlBatch()) {
                    if (ControlRecordType.parse(record.key()) == ControlRecordType.ABORT) {
                        aborting.remove(batch.producerId());
                    }
                } else if (record.offset() >= fromOffset
                        && !aborting.contains(batch.producerId())) {
                    offsets.add(record.offset());
                }
            }
        }
        return offsets;
    }

    static List<RecordBatch> batches(PartitionData fetched) {
        List<RecordBatch> batches = new ArrayList<>();
        if (fetched.records() instanceof MemoryRecords records) {
            records.batches().forEach(batches::add);
        }
        return batches;
    }

    ListOffsetsRequestData lookup(long timestamp) {
        return new ListOffsetsRequestData()
                .setReplicaId(-1)
                .setTimeoutMs(30_000)
                .setTopics(
                        List.of(
                                new ListOffsetsTopic()
                                        .setName(topic.name())
                                        .setPartitions(
                                                List.of(
                                                        new ListOffsetsPartition()
                                                                .setPartitionIndex(partition)
                                                                .setTimestamp(timestamp)))));
    }

    /** The high watermark, or -1 after an error. */
    long end() {
        return offsetAt(-1);
    }

    /** The result of a lookup, or -1 if there is none. */
    long offsetAt(long timestamp) {
        return session.send(lookup(timestamp), 7)
                .as(ListOffsetsResponseData.class)
                .topics()
                .get(0)
                .partitions()
                .get(0)
                .offset();
    }

    void lookUp(String situation, long timestamp) {
        int version = session.version(ApiKeys.LIST_OFFSETS);
        boolean readsCommitted = session.chance(40) && version >= 2;
        session.call(
                situation + (readsCommitted ? ", read_committed" : ""),
                lookup(timestamp).setIsolationLevel((byte) (readsCommitted ? 1 : 0)),
                version);
    }

    void deleteRecords(String situation, long offset) {
        DeleteRecordsRequestData request =
                new DeleteRecordsRequestData()
                        .setTimeoutMs(30_000)
                        .setTopics(
                                List.of(
                                        new DeleteRecordsTopic()
                                                .setName(topic.name())
                                                .setPartitions(
                                                        List.of(
                                                                new DeleteRecordsPartition()
                                                                        .setPartitionIndex(
                                                                                partition)
                                                                        .setOffset(offset)))));
        session.call(situation, request, session.version(ApiKeys.DELETE_RECORDS));
    }

    void findEpochEnd(String situation, int currentEpoch, int epoch) {
        OffsetForLeaderEpochRequestData request =
                new OffsetForLeaderEpochRequestData().setReplicaId(-1);
        request.topics()
                .add(
                        new OffsetForLeaderTopic()
                                .setTopic(topic.name())
                                .setPartitions(
                                        List.of(
                                                new OffsetForLeaderPartition()
                                                        .setPartition(partition)
                                                        .setCurrentLeaderEpoch(currentEpoch)
                                                        .setLeaderEpoch(epoch))));
        session.call(situation, request, session.version(ApiKeys.OFFSET_FOR_LEADER_EPOCH));
    }
}
