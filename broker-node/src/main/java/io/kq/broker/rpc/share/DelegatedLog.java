package io.kq.broker.rpc.share;

import io.grpc.Channel;
import io.grpc.ClientInterceptors;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.stub.MetadataUtils;
import io.kq.broker.request.RequestContext;
import io.kq.broker.request.redrive.ClientLog;
import io.kq.broker.rpc.UnaryCall;
import io.kq.broker.rpc.access.Access;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.TopicPartition;
import io.kq.protocol.record.BatchRecord;
import io.kq.protocol.rpc.RecordMessages;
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
import io.kq.v1.OffsetQuery;
import io.kq.v1.ProduceOnceRequest;
import io.kq.v1.ProduceResult;
import io.kq.v1.Records;
import io.kq.v1.TopicServiceGrpc;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.CompletionException;

/** Calls this node's public services, which find the leaders, in a client's name. Blocking. */
public final class DelegatedLog implements ClientLog {

    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    /** A fetch from remote storage is empty until its download has ended. */
    private static final int DOWNLOAD_WAIT_MILLIS = 5_000;

    private final Channel channel;

    /** {@code services} is an in-process channel to what the client port serves. */
    public DelegatedLog(Channel services, RequestContext caller) {
        Metadata headers = new Metadata();
        Access.DELEGATOR.put(headers, caller);
        this.channel =
                ClientInterceptors.intercept(
                        services, MetadataUtils.newAttachHeadersInterceptor(headers));
    }

    private <Q, A> A ask(MethodDescriptor<Q, A> method, Q request) {
        try {
            return UnaryCall.ask(channel, method, request, TIMEOUT).join();
        } catch (CompletionException failure) {
            throw RejectionCodec.fromThrowable(failure);
        }
    }

    @Override
    public SortedMap<Integer, Long> starts(String topic) {
        return offsets(OffsetQuery.newBuilder().setTopic(topic).setEarliest(true));
    }

    @Override
    public SortedMap<Integer, Long> ends(String topic) {
        return offsets(OffsetQuery.newBuilder().setTopic(topic).setLatest(true));
    }

    private SortedMap<Integer, Long> offsets(OffsetQuery.Builder query) {
        GetTopicRequest topic = GetTopicRequest.newBuilder().setName(query.getTopic()).build();
        int count =
                ask(TopicServiceGrpc.getGetTopicMethod(), topic).getTopic().getPartitionsCount();
        ListOffsetsRequest.Builder request = ListOffsetsRequest.newBuilder();
        for (int partition = 0; partition < count; partition++) {
            request.addQueries(query.setPartition(partition));
        }
        SortedMap<Integer, Long> offsets = new TreeMap<>();
        for (OffsetAnswer answer :
                ask(LogServiceGrpc.getListOffsetsMethod(), request.build()).getAnswersList()) {
            if (answer.hasError()) {
                throw RejectionCodec.fromProto(answer.getError());
            }
            offsets.put(answer.getPartition(), answer.getOffset());
        }
        return offsets;
    }

    @Override
    public Fetched fetch(
            TopicPartition partition, Optional<UUID> topicId, long offset, int bytesMax) {
        FetchSubscription.Builder subscription =
                FetchSubscription.newBuilder()
                        .setTopic(partition.topic())
                        .setPartition(partition.partition())
                        .setOffset(offset)
                        .setMaxBytes(bytesMax)
                        .setForbidStale(true);
        topicId.ifPresent(id -> subscription.setTopicId(TopicIds.toBytes(id)));
        FetchOnceRequest request =
                FetchOnceRequest.newBuilder()
                        .addSubscriptions(subscription)
                        .setMaxWaitMs(DOWNLOAD_WAIT_MILLIS)
                        .build();
        FetchData data =
                ask(LogServiceGrpc.getFetchOnceMethod(), request).getDataList().stream()
                        .findFirst()
                        .orElse(FetchData.newBuilder().setNextOffset(offset).build());
        if (data.hasError()) {
            throw RejectionCodec.fromProto(data.getError());
        }
        return new Fetched(
                data.getPlain().getRecordsList().stream().map(RecordMessages::fromProto).toList(),
                data.getNextOffset());
    }

    @Override
    public void produce(TopicPartition partition, BatchRecord record) {
        ProduceOnceRequest.Builder request = ProduceOnceRequest.newBuilder();
        // With its old timestamp, retention could delete the record before it is read.
        request.addBatchesBuilder()
                .setTopic(partition.topic())
                .setPartition(partition.partition())
                .setAcks(Acks.ACKS_ALL)
                .setPlain(
                        Records.newBuilder()
                                .addRecords(
                                        RecordMessages.toProto(record).toBuilder()
                                                .clearTimestampMs()));
        ProduceResult result =
                ask(LogServiceGrpc.getProduceOnceMethod(), request.build()).getResults(0);
        if (result.hasError()) {
            throw RejectionCodec.fromProto(result.getError());
        }
    }

    @Override
    public Map<Integer, Long> committed(String groupId, String topic) {
        Map<Integer, Long> offsets = new HashMap<>();
        FetchOffsetsRequest request = FetchOffsetsRequest.newBuilder().setGroup(groupId).build();
        try {
            for (GroupOffset offset :
                    ask(GroupServiceGrpc.getFetchOffsetsMethod(), request).getOffsetsList()) {
                if (offset.getTopic().equals(topic)) {
                    offsets.put(offset.getPartition(), offset.getOffset());
                }
            }
        } catch (RejectedException rejection) {
            // A group that is hidden from the caller has the same code, and may have offsets.
            if (rejection.code() != ErrorCode.GROUP_NOT_FOUND
                    || rejection.metadata().containsKey("principal")) {
                throw rejection;
            }
        }
        return offsets;
    }

    @Override
    public void commit(
            String groupId, TopicPartition partition, long offset, boolean validateOnly) {
        CommitOffsetsRequest.Builder request =
                CommitOffsetsRequest.newBuilder().setGroup(groupId).setValidateOnly(validateOnly);
        request.addOffsetsBuilder()
                .setTopic(partition.topic())
                .setPartition(partition.partition())
                .setOffset(offset);
        var unused = ask(GroupServiceGrpc.getCommitOffsetsMethod(), request.build());
    }
}
