package io.kq.broker.rpc.log;

import com.google.protobuf.ByteString;
import io.grpc.stub.StreamObserver;
import io.kq.broker.offsets.OffsetsLog;
import io.kq.broker.rpc.Answers;
import io.kq.internal.v1.AppendOffsetsTopicRequest;
import io.kq.internal.v1.AppendOffsetsTopicResponse;
import io.kq.internal.v1.OffsetsTopicServiceGrpc.OffsetsTopicServiceImplBase;
import io.kq.internal.v1.ReadOffsetsTopicRequest;
import io.kq.internal.v1.ReadOffsetsTopicResponse;

/** The partitions of the offsets topic that this node leads. Served on the node port only. */
public final class OffsetsTopicService extends OffsetsTopicServiceImplBase {

    private final OffsetsLog log;

    public OffsetsTopicService(OffsetsLog log) {
        this.log = log;
    }

    @Override
    public void readOffsetsTopic(
            ReadOffsetsTopicRequest request, StreamObserver<ReadOffsetsTopicResponse> observer) {
        Answers.unary(
                observer,
                () -> log.read(request.getPartition(), request.getOffset()),
                page ->
                        ReadOffsetsTopicResponse.newBuilder()
                                .setBatches(ByteString.copyFrom(page.batches()))
                                .setNextOffset(page.nextOffset())
                                .setLast(page.last())
                                .build());
    }

    @Override
    public void appendOffsetsTopic(
            AppendOffsetsTopicRequest request,
            StreamObserver<AppendOffsetsTopicResponse> observer) {
        Answers.unary(
                observer,
                () ->
                        log.append(
                                request.getPartition(),
                                request.getCoordinatorId(),
                                request.getEndOffset(),
                                request.getBatch().toByteArray()),
                endOffset ->
                        AppendOffsetsTopicResponse.newBuilder().setEndOffset(endOffset).build());
    }
}
