package io.kq.benchmark.scale.quorum;

import io.grpc.ManagedChannel;
import io.kq.protocol.rpc.netty.TunedTransport;
import io.kq.v1.CreateTopicRequest;
import io.kq.v1.CreateTopicResult;
import io.kq.v1.CreateTopicsRequest;
import io.kq.v1.CreateTopicsResponse;
import io.kq.v1.DeleteTopicRequest;
import io.kq.v1.TopicServiceGrpc;
import io.netty.channel.EventLoopGroup;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.TimeUnit;

/** Creates and deletes topics through one voter's client port. Blocking. */
final class Topics implements AutoCloseable {

    static final int REPLICATION_FACTOR = 3;

    private final EventLoopGroup sockets = TunedTransport.eventLoops("admin", 1);
    private final ManagedChannel channel;

    Topics(Voter voter) {
        this.channel = TunedTransport.channel(Voter.HOST, voter.clientPort(), sockets).build();
    }

    /** Creates the topics with one request. Returns a metadata index that includes them. */
    long create(List<String> names, int partitionsEach) {
        CreateTopicsRequest.Builder request = CreateTopicsRequest.newBuilder();
        for (String name : names) {
            request.addTopics(
                    CreateTopicRequest.newBuilder()
                            .setRequestId(UUID.randomUUID().toString())
                            .setName(name)
                            .setPartitionCount(partitionsEach)
                            .setReplicationFactor(REPLICATION_FACTOR));
        }
        CreateTopicsResponse response = stub().createTopics(request.build());
        for (CreateTopicResult result : response.getResultsList()) {
            if (!result.getCreated()) {
                throw new IllegalStateException("a topic was not created: " + result.getError());
            }
        }
        return response.getVersion();
    }

    void delete(String name) {
        var _ =
                stub().deleteTopic(
                                DeleteTopicRequest.newBuilder()
                                        .setRequestId(UUID.randomUUID().toString())
                                        .setName(name)
                                        .build());
    }

    private TopicServiceGrpc.TopicServiceBlockingStub stub() {
        return TopicServiceGrpc.newBlockingStub(channel)
                .withDeadlineAfter(Stopwatch.TIMEOUT.toSeconds(), TimeUnit.SECONDS);
    }

    @Override
    public void close() {
        channel.shutdownNow();
        sockets.shutdownGracefully(0, 1, TimeUnit.SECONDS).awaitUninterruptibly();
    }
}
