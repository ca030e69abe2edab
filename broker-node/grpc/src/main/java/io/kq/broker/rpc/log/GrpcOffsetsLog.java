package io.kq.broker.rpc.log;

import com.google.protobuf.ByteString;
import io.grpc.MethodDescriptor;
import io.kq.broker.offsets.OffsetsLog;
import io.kq.broker.rpc.NodeChannels;
import io.kq.broker.rpc.UnaryCall;
import io.kq.internal.v1.AppendOffsetsTopicRequest;
import io.kq.internal.v1.AppendOffsetsTopicResponse;
import io.kq.internal.v1.OffsetsTopicServiceGrpc;
import io.kq.internal.v1.ReadOffsetsTopicRequest;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;

/** Calls the {@link OffsetsTopicService} of one other node. */
public record GrpcOffsetsLog(NodeChannels channels, int nodeId) implements OffsetsLog {

    private static final Duration TIMEOUT = Duration.ofSeconds(5);

    @Override
    public CompletableFuture<Page> read(int partition, long offset) {
        ReadOffsetsTopicRequest request =
                ReadOffsetsTopicRequest.newBuilder()
                        .setPartition(partition)
                        .setOffset(offset)
                        .build();
        return ask(OffsetsTopicServiceGrpc.getReadOffsetsTopicMethod(), request)
                .thenApply(page ->
                        new Page(
                                ByteBuffer.wrap(page.getBatches().toByteArray()),
                                page.getNextOffset(),
                                page.getLast()));
    }

    @Override
    public CompletableFuture<Long> append(
            int partition, int coordinatorId, long endOffset, byte[] batch) {
        AppendOffsetsTopicRequest request =
                AppendOffsetsTopicRequest.newBuilder()
                        .setPartition(partition)
                        .setCoordinatorId(coordinatorId)
                        .setEndOffset(endOffset)
                        .setBatch(ByteString.copyFrom(batch))
                        .build();
        return ask(OffsetsTopicServiceGrpc.getAppendOffsetsTopicMethod(), request)
                .thenApply(AppendOffsetsTopicResponse::getEndOffset);
    }

    private <Q, A> CompletableFuture<A> ask(MethodDescriptor<Q, A> method, Q request) {
        return UnaryCall.askNode(channels, nodeId, method, request, TIMEOUT);
    }
}
