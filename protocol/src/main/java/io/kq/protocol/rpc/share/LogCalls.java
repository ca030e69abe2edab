package io.kq.protocol.rpc.share;

import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.TopicPartition;
import io.kq.protocol.rpc.RejectionCodec;
import io.kq.protocol.rpc.TopicIds;
import io.kq.v1.Acks;
import io.kq.v1.CommitOffsetsRequest;
import io.kq.v1.FetchData;
import io.kq.v1.FetchOffsetsRequest;
import io.kq.v1.FetchOnceRequest;
import io.kq.v1.FetchSubscription;
import io.kq.v1.GetTopicRequest;
import io.kq.v1.GroupOffset;
import io.kq.v1.GroupServiceGrpc;
import io.kq.v1.ListOffsetsRequest;
import io.kq.v1.LogServiceGrpc;
import io.kq.v1.OffsetAnswer;
import io.kq.v1.ProduceOnceRequest;
import io.kq.v1.ProduceResult;
import io.kq.v1.Record;
import io.kq.v1.Records;
import io.kq.v1.TopicServiceGrpc;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;

/** The calls on partitions that dead letters need. An error of the one item is thrown. */
record LogCalls(BlockingCalls calls) {

    /** The first or the end offset of each partition. */
    SortedMap<Integer, Long> offsets(String topic, boolean earliest) {
        int count =
                calls.ask(
                                TopicServiceGrpc.getGetTopicMethod(),
                                GetTopicRequest.newBuilder().setName(topic).build())
                        .getTopic()
                        .getPartitionsCount();
        ListOffsetsRequest.Builder request = ListOffsetsRequest.newBuilder();
        for (int partition = 0; partition < count; partition++) {
            var query = request.addQueriesBuilder().setTopic(topic).setPartition(partition);
            if (earliest) {
                query.setEarliest(true);
            } else {
                query.setLatest(true);
            }
        }
        SortedMap<Integer, Long> offsets = new TreeMap<>();
        for (OffsetAnswer answer :
                calls.ask(LogServiceGrpc.getListOffsetsMethod(), request.build())
                        .getAnswersList()) {
            if (answer.hasError()) {
                throw RejectionCodec.fromProto(answer.getError());
            }
            offsets.put(answer.getPartition(), answer.getOffset());
        }
        return offsets;
    }

    /** Some records from an offset on, at least one batch if there is any. */
    FetchData fetch(TopicPartition partition, Optional<UUID> topicId, long offset, int bytesMax) {
        FetchSubscription.Builder subscription =
                FetchSubscription.newBuilder()
                        .setTopic(partition.topic())
                        .setPartition(partition.partition())
                        .setOffset(offset)
                        .setMaxBytes(bytesMax)
                        .setForbidStale(true);
        topicId.ifPresent(id -> subscription.setTopicId(TopicIds.toBytes(id)));
        FetchData data =
                calls
                        .ask(
                                LogServiceGrpc.getFetchOnceMethod(),
                                FetchOnceRequest.newBuilder()
                                        .addSubscriptions(subscription)
                                        .build())
                        .getDataList()
                        .stream()
                        .findFirst()
                        .orElse(FetchData.newBuilder().setNextOffset(offset).build());
        if (data.hasError()) {
            throw RejectionCodec.fromProto(data.getError());
        }
        return data;
    }

    void produce(TopicPartition partition, Record record) {
        ProduceOnceRequest.Builder request = ProduceOnceRequest.newBuilder();
        request.addBatchesBuilder()
                .setTopic(partition.topic())
                .setPartition(partition.partition())
                .setAcks(Acks.ACKS_ALL)
                .setPlain(Records.newBuilder().addRecords(record));
        ProduceResult result =
                calls.ask(LogServiceGrpc.getProduceOnceMethod(), request.build()).getResults(0);
        if (result.hasError()) {
            throw RejectionCodec.fromProto(result.getError());
        }
    }

    /** A consumer group's offsets in a topic. */
    Map<Integer, Long> committed(String group, String topic) {
        Map<Integer, Long> offsets = new HashMap<>();
        try {
            for (GroupOffset offset :
                    calls.ask(
                                    GroupServiceGrpc.getFetchOffsetsMethod(),
                                    FetchOffsetsRequest.newBuilder().setGroup(group).build())
                            .getOffsetsList()) {
                if (offset.getTopic().equals(topic)) {
                    offsets.put(offset.getPartition(), offset.getOffset());
                }
            }
        } catch (RejectedException rejection) {
            if (rejection.code() != ErrorCode.GROUP_NOT_FOUND) {
                throw rejection;
            }
        }
        return offsets;
    }

    void commit(String group, TopicPartition partition, long offset, boolean validateOnly) {
        CommitOffsetsRequest.Builder request =
                CommitOffsetsRequest.newBuilder().setGroup(group).setValidateOnly(validateOnly);
        request.addOffsetsBuilder()
                .setTopic(partition.topic())
                .setPartition(partition.partition())
                .setOffset(offset);
        calls.ask(GroupServiceGrpc.getCommitOffsetsMethod(), request.build());
    }
}
