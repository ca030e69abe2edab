package io.kq.broker.rpc.node;

import io.grpc.stub.StreamObserver;
import io.kq.broker.partition.PartitionRegistry;
import io.kq.broker.rpc.Answers;
import io.kq.broker.rpc.UuidBytes;
import io.kq.broker.tiering.Tiering;
import io.kq.internal.v1.FlushTopicRequest;
import io.kq.internal.v1.FlushTopicResponse;
import io.kq.internal.v1.UploadServiceGrpc.UploadServiceImplBase;
import java.util.UUID;

/** Uploads on another node's request. Served on the node port only. */
public final class UploadService extends UploadServiceImplBase {

    private final Tiering tiering;
    private final PartitionRegistry partitions;

    public UploadService(Tiering tiering, PartitionRegistry partitions) {
        this.tiering = tiering;
        this.partitions = partitions;
    }

    @Override
    public void flushTopic(FlushTopicRequest request, StreamObserver<FlushTopicResponse> observer) {
        UUID topicId = UuidBytes.parse(request.getTopicId(), "topic_id");
        Answers.unary(
                observer,
                () ->
                        tiering.flush(topicId, partitions)
                                .thenApply(done -> FlushTopicResponse.getDefaultInstance()),
                response -> response);
    }
}
