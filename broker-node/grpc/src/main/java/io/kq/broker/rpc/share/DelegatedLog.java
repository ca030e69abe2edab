package io.kq.broker.rpc.share;

import io.grpc.Channel;
import io.grpc.ClientInterceptors;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.stub.MetadataUtils;
import io.kq.broker.request.RequestContext;
import io.kq.broker.request.redrive.ClientLog;
import io.kq.broker.rpc.PackedProduce;
import io.kq.broker.rpc.UnaryCall;
import io.kq.broker.rpc.access.Access;
import io.kq.log.compaction.BatchLook;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.TopicPartition;
import io.kq.protocol.memory.HeapBudget;
import io.kq.protocol.record.BatchRecord;
import io.kq.protocol.record.CompressionCodec;
import io.kq.protocol.record.RecordBatchBuilder;
import io.kq.protocol.record.RecordReader;
import io.kq.protocol.rpc.RecordMessages;
import io.kq.protocol.rpc.RejectionCodec;
import io.kq.protocol.rpc.TopicIds;
import io.kq.runtime.Clock;
import io.kq.runtime.heap.RequestHeap;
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
import io.kq.v1.RecordFormat;
import io.kq.v1.TopicServiceGrpc;
import java.time.Duration;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;

/** Calls this node's public services, which find the leaders, in a client's name. Blocking. */
public final class DelegatedLog implements ClientLog {

    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    /** A fetch from remote storage is empty until its download has ended. */
    private static final int DOWNLOAD_WAIT_MILLIS = 5_000;

    /** A record is uncompressed unless only compression lets it fit into its topic. */
    private static final List<CompressionCodec> CODECS =
            List.of(CompressionCodec.NONE, CompressionCodec.ZSTD, CompressionCodec.GZIP);

    /** Of a large record: as fetched, decoded, and in its new batch. */
    private static final int COPY_COUNT = 3;

    private final Channel channel;
    private final Clock clock;
    private final HeapBudget.Reservation largest =
            HeapBudget.within(RequestHeap.PROCESS).open("Reading a large dead letter");

    /** {@code services} is an in-process channel to what the client port serves. */
    public DelegatedLog(Channel services, RequestContext caller, Clock clock) {
        this.clock = clock;
        Metadata headers = new Metadata();
        Access.DELEGATOR.put(headers, caller);
        this.channel =
                ClientInterceptors.intercept(
                        services, MetadataUtils.newAttachHeadersInterceptor(headers));
    }

    private <Q, A> A ask(MethodDescriptor<Q, A> method, Q request) {
        return await(UnaryCall.ask(channel, method, request, TIMEOUT));
    }

    private static <T> T await(CompletableFuture<T> call) {
        try {
            return call.join();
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
        try {
            FetchData data = fetch(subscription);
            return new Fetched(
                    data.getPlain().getRecordsList().stream()
                            .map(RecordMessages::fromProto)
                            .toList(),
                    data.getNextOffset());
        } catch (RejectedException rejection) {
            if (rejection.code() != ErrorCode.MESSAGE_TOO_LARGE) {
                throw rejection;
            }
        }
        FetchData data =
                fetch(subscription.setFormat(RecordFormat.RECORD_FORMAT_PACKED).setMaxBytes(1));
        return data.getPacked().isEmpty()
                ? new Fetched(List.of(), data.getNextOffset())
                : BatchLook.into(
                        data.getPacked().asReadOnlyByteBuffer(), batch -> first(batch, offset));
    }

    private Fetched first(RecordReader batch, long offset) {
        while (!batch.isControl() && batch.advance()) {
            if (batch.offset() >= offset) {
                largest.add(
                        Math.max(0, (long) COPY_COUNT * batch.recordSizeBytes() - largest.bytes()));
                return new Fetched(List.of(batch.record()), batch.offset() + 1);
            }
        }
        return new Fetched(List.of(), batch.header().nextOffset());
    }

    private FetchData fetch(FetchSubscription.Builder subscription) {
        long offset = subscription.getOffset();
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
        return data;
    }

    @Override
    public void produce(TopicPartition partition, BatchRecord record) {
        RecordBatchBuilder batch = new RecordBatchBuilder(0);
        // With its old timestamp, retention could delete the record before it is read.
        batch.append(clock.epochMillis(), record.key(), record.value(), record.headers());
        for (Iterator<CompressionCodec> codecs = CODECS.iterator(); ; ) {
            try {
                await(PackedProduce.send(channel, partition, batch.build(codecs.next()), TIMEOUT));
                return;
            } catch (RejectedException rejection) {
                if (rejection.code() != ErrorCode.MESSAGE_TOO_LARGE || !codecs.hasNext()) {
                    throw rejection;
                }
            }
        }
    }

    @Override
    public Map<Integer, Commit> committed(String groupId, String topic) {
        Map<Integer, Commit> offsets = new HashMap<>();
        FetchOffsetsRequest request = FetchOffsetsRequest.newBuilder().setGroup(groupId).build();
        try {
            for (GroupOffset offset :
                    ask(GroupServiceGrpc.getFetchOffsetsMethod(), request).getOffsetsList()) {
                if (offset.getTopic().equals(topic)) {
                    offsets.put(
                            offset.getPartition(),
                            new Commit(offset.getOffset(), offset.getMetadata()));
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
    public void commit(String groupId, TopicPartition partition, Commit expected, Commit next) {
        CommitOffsetsRequest request =
                CommitOffsetsRequest.newBuilder()
                        .setGroup(groupId)
                        .addExpected(toProto(partition, expected))
                        .addOffsets(toProto(partition, next))
                        .build();
        var _ = ask(GroupServiceGrpc.getCommitOffsetsMethod(), request);
    }

    private static GroupOffset toProto(TopicPartition partition, Commit commit) {
        return GroupOffset.newBuilder()
                .setTopic(partition.topic())
                .setPartition(partition.partition())
                .setOffset(commit.offset())
                .setMetadata(commit.metadata())
                .build();
    }

    @Override
    public void close() {
        largest.close();
    }
}
