package io.kq.client;

import static io.kq.runtime.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.Server;
import io.grpc.netty.NettyServerBuilder;
import io.grpc.stub.StreamObserver;
import io.kq.client.group.GroupConfig;
import io.kq.client.group.Subscription;
import io.kq.protocol.TopicName;
import io.kq.protocol.rpc.TopicIds;
import io.kq.v1.ClusterServiceGrpc;
import io.kq.v1.WatchMetadataRequest;
import io.kq.v1.WatchMetadataResponse;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** What the client asks of a node's metadata stream, and how it reads it. */
class MetadataWatchIT {

    private final List<WatchMetadataRequest> requests = new CopyOnWriteArrayList<>();
    private final Server node = startNode();
    private final ClientConfig config = ClientConfig.of("127.0.0.1:" + node.getPort());

    @AfterEach
    void stop() {
        node.shutdownNow();
    }

    @Test
    void patternSubscriberWithoutAnAssignmentWatchesNoTopicEvenOnAnOlderNode() {
        try (KqGroupConsumer member =
                KqGroupConsumer.open(config, ConsumerConfig.defaults(), GroupConfig.of("g"))) {
            member.subscribe(Subscription.pattern("orders.*"));

            eventually("the watch began", () -> !requests.isEmpty());
        }
        assertThat(requests.get(0).getExcludeTopics()).isTrue();
        assertThat(requests.get(0).getTopicsList())
                .singleElement()
                .matches(name -> TopicName.problem(name).isPresent());
    }

    @Test
    void snapshotInSeveralResponsesCountsAsOne() {
        try (KqConsumer consumer = KqConsumer.open(config, ConsumerConfig.defaults())) {
            assertThat(consumer.partitionsOf("last")).hasSize(1);
            assertThat(consumer.partitionsOf("first")).hasSize(1);
        }
        assertThat(requests)
                .singleElement()
                .satisfies(request -> {
                    assertThat(request.getTopicsList()).containsExactly("last");
                    assertThat(request.getSplitUpdates()).isTrue();
                });
    }

    private static WatchMetadataResponse part(String topic, boolean hasMore) {
        WatchMetadataResponse.Builder part =
                WatchMetadataResponse.newBuilder().setVersion(1).setHasMore(hasMore);
        part.getSnapshotBuilder()
                .addTopicsBuilder()
                .setName(topic)
                .setTopicId(TopicIds.toBytes(new UUID(1, topic.length())))
                .addPartitionsBuilder();
        return part.build();
    }

    private Server startNode() {
        var service =
                new ClusterServiceGrpc.ClusterServiceImplBase() {
                    @Override
                    public void watchMetadata(
                            WatchMetadataRequest request,
                            StreamObserver<WatchMetadataResponse> out) {
                        requests.add(request);
                        out.onNext(part("first", true));
                        out.onNext(part("second", true));
                        out.onNext(part("last", false));
                    }
                };
        try {
            return NettyServerBuilder.forAddress(
                            new InetSocketAddress(InetAddress.getLoopbackAddress(), 0))
                    .directExecutor()
                    .addService(service)
                    .build()
                    .start();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
