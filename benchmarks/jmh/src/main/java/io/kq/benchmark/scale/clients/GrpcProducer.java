package io.kq.benchmark.scale.clients;

import com.google.protobuf.ByteString;
import io.grpc.ManagedChannel;
import io.grpc.stub.StreamObserver;
import io.kq.v1.LogServiceGrpc;
import io.kq.v1.ProduceBatch;
import io.kq.v1.ProduceRequest;
import io.kq.v1.ProduceResponse;
import io.kq.v1.ProduceResult;
import io.kq.v1.Record;
import io.kq.v1.Records;
import java.util.concurrent.CompletableFuture;

/** A gRPC connection with one open Produce stream. */
final class GrpcProducer implements Producer, StreamObserver<ProduceResponse> {

    private final ManagedChannel channel;
    private final String topic;
    private final Replies replies = new Replies();
    private final StreamObserver<ProduceRequest> stream;

    GrpcProducer(ManagedChannel channel, String topic) {
        this.channel = channel;
        this.topic = topic;
        this.stream = LogServiceGrpc.newStub(channel).produce(this);
    }

    @Override
    public CompletableFuture<Void> send(byte[] value) {
        CompletableFuture<Void> reply = replies.expect();
        Records.Builder records =
                Records.newBuilder()
                        .addRecords(Record.newBuilder().setValue(ByteString.copyFrom(value)));
        stream.onNext(
                ProduceRequest.newBuilder()
                        .addBatches(ProduceBatch.newBuilder().setTopic(topic).setPlain(records))
                        .build());
        return reply;
    }

    @Override
    public void close() {
        channel.shutdownNow();
    }

    @Override
    public void onNext(ProduceResponse response) {
        for (ProduceResult result : response.getResultsList()) {
            if (result.hasError()) {
                onError(new IllegalStateException("the node responded with " + result.getError()));
            } else {
                replies.succeed();
            }
        }
    }

    @Override
    public void onError(Throwable cause) {
        replies.fail(cause);
    }

    @Override
    public void onCompleted() {
        onError(new IllegalStateException("the node ended the stream"));
    }
}
