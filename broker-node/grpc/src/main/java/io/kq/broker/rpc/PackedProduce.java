package io.kq.broker.rpc;

import com.google.protobuf.UnsafeByteOperations;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.Context;
import io.grpc.stub.ClientCalls;
import io.grpc.stub.StreamObserver;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.MessageLimits;
import io.kq.protocol.RejectedException;
import io.kq.protocol.TopicPartition;
import io.kq.protocol.rpc.RejectionCodec;
import io.kq.v1.Acks;
import io.kq.v1.LogServiceGrpc;
import io.kq.v1.ProduceBatch;
import io.kq.v1.ProduceOnceRequest;
import io.kq.v1.ProduceRequest;
import io.kq.v1.ProduceResponse;
import io.kq.v1.ProduceResult;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** Produces one packed batch of any size through a node's log service. Any thread; never blocks. */
public final class PackedProduce {

    private PackedProduce() {}

    /** One attempt, which completes when the batch is committed. The batch must not change. */
    public static CompletableFuture<Void> send(
            Channel channel, TopicPartition partition, ByteBuffer bytes, Duration timeout) {
        if (bytes.remaining() > MessageLimits.BATCH_BYTES_MAX) {
            return CompletableFuture.failedFuture(
                    new RejectedException(
                            ErrorCode.MESSAGE_TOO_LARGE,
                            "The batch has "
                                    + bytes.remaining()
                                    + " bytes; the limit is "
                                    + MessageLimits.BATCH_BYTES_MAX
                                    + "."));
        }
        ProduceBatch batch =
                ProduceBatch.newBuilder()
                        .setTopic(partition.topic())
                        .setPartition(partition.partition())
                        .setAcks(Acks.ACKS_ALL)
                        .setPacked(UnsafeByteOperations.unsafeWrap(bytes))
                        .build();
        CompletableFuture<ProduceResult> sent =
                bytes.remaining() > MessageLimits.ORDINARY_BATCH_BYTES_MAX
                        ? streamed(channel, batch, timeout)
                        : unary(channel, batch, timeout);
        return sent.thenAccept(result -> {
            if (result.hasError()) {
                throw RejectionCodec.fromProto(result.getError());
            }
        });
    }

    private static CompletableFuture<ProduceResult> unary(
            Channel channel, ProduceBatch batch, Duration timeout) {
        ProduceOnceRequest request = ProduceOnceRequest.newBuilder().addBatches(batch).build();
        return UnaryCall.ask(channel, LogServiceGrpc.getProduceOnceMethod(), request, timeout)
                .thenApply(response -> response.getResults(0));
    }

    /** Only the stream accepts a message above the usual limit. */
    private static CompletableFuture<ProduceResult> streamed(
            Channel channel, ProduceBatch batch, Duration timeout) {
        FirstResult first = new FirstResult(new CompletableFuture<>());
        CallOptions options =
                CallOptions.DEFAULT.withDeadlineAfter(timeout.toNanos(), TimeUnit.NANOSECONDS);
        Context.ROOT.run(() ->
                ClientCalls.asyncServerStreamingCall(
                        channel.newCall(LogServiceGrpc.getProduceMethod(), options),
                        ProduceRequest.newBuilder().addBatches(batch).build(),
                        first));
        return first.result();
    }

    private record FirstResult(CompletableFuture<ProduceResult> result)
            implements StreamObserver<ProduceResponse> {

        @Override
        public void onNext(ProduceResponse response) {
            response.getResultsList().forEach(result::complete);
        }

        @Override
        public void onError(Throwable failure) {
            result.completeExceptionally(RejectionCodec.fromThrowable(failure).indefinite());
        }

        @Override
        public void onCompleted() {
            onError(
                    new RejectedException(
                            ErrorCode.NOT_READY, "The stream ended without a result."));
        }
    }
}
