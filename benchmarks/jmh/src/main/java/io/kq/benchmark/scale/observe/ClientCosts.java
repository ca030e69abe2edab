package io.kq.benchmark.scale.observe;

import io.grpc.ManagedChannel;
import io.grpc.netty.NettyChannelBuilder;
import io.kq.benchmark.relay.Relay;
import io.kq.client.ClientConfig;
import io.kq.client.KqAdmin;
import io.kq.client.KqProducer;
import io.kq.client.ProducerConfig;
import io.kq.client.admin.CreationOutcome;
import io.kq.client.admin.NewTopic;
import io.kq.client.metadata.NodeAddress;
import io.kq.v1.ClusterServiceGrpc;
import io.kq.v1.WatchMetadataRequest;
import io.kq.v1.WatchMetadataResponse;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryMXBean;
import java.lang.ref.Reference;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.IntStream;

/** The metadata traffic and the heap of clients that use one topic. */
record ClientCosts(Report report, String address, String topic) {

    private static final int CHANGED_TOPICS = 20;
    private static final int CHANGED_TOPIC_PARTITIONS = 10;

    /** Nodes send a heartbeat about once a second, so traffic is counted over a fixed time. */
    private static final Duration WINDOW = Duration.ofSeconds(2);

    /** Enough copies that their heap stands out from the noise. */
    private static final int SNAPSHOT_COPIES = 50;

    void measure() throws IOException, InterruptedException, ExecutionException, TimeoutException {
        NodeAddress node = NodeAddress.parse(address);
        try (KqProducer first = producer(address);
                Relay javaRelay = new Relay(node.host(), node.port());
                Relay stubRelay = new Relay(node.host(), node.port())) {
            // Loads the classes and fills the static caches, which are no cost of one client.
            first.partitionCount(topic);
            long heap = liveHeapBytes();
            ManagedChannel channel = null;
            try (KqProducer producer = producer(javaRelay.address())) {
                producer.partitionCount(topic);
                report.print("java_client_heap", liveHeapBytes() - heap, "bytes");
                report.print("java_client_start_traffic", javaRelay.takeBytes(), "bytes");
                channel = NettyChannelBuilder.forTarget(stubRelay.address()).usePlaintext().build();
                watchWithStub(channel, stubRelay);
                printKafkaResponse("kafka_metadata_response");

                javaRelay.takeBytes();
                stubRelay.takeBytes();
                changeOtherTopics();
                report.print("java_client_traffic_others_changing", javaRelay.takeBytes(), "bytes");
                report.print("grpc_stub_traffic_others_changing", stubRelay.takeBytes(), "bytes");
            } finally {
                if (channel != null) {
                    channel.shutdownNow();
                }
            }
        }
    }

    private static KqProducer producer(String bootstrap) {
        return KqProducer.open(ClientConfig.of(bootstrap), ProducerConfig.defaults());
    }

    /** Later updates stay unread; the relay counts them all the same. */
    private void watchWithStub(ManagedChannel channel, Relay relay) throws IOException {
        byte[] snapshot =
                ClusterServiceGrpc.newBlockingStub(channel)
                        .withDeadlineAfter(report.millisLeft(), TimeUnit.MILLISECONDS)
                        .watchMetadata(WatchMetadataRequest.newBuilder().addTopics(topic).build())
                        .next()
                        .toByteArray();
        report.print("grpc_stub_start_traffic", relay.takeBytes(), "bytes");
        long heap = liveHeapBytes();
        List<WatchMetadataResponse> copies = new ArrayList<>();
        try {
            for (int i = 0; i < SNAPSHOT_COPIES; i++) {
                copies.add(WatchMetadataResponse.parseFrom(snapshot));
            }
            report.print(
                    "grpc_stub_snapshot_heap", (liveHeapBytes() - heap) / copies.size(), "bytes");
        } finally {
            Reference.reachabilityFence(copies);
        }
    }

    private void printKafkaResponse(String figure) throws IOException {
        report.print(
                figure,
                KafkaMetadata.responseBytes(NodeAddress.parse(address), topic, report.millisLeft()),
                "bytes");
    }

    /** Creates topics and deletes them again. */
    private void changeOtherTopics()
            throws IOException, InterruptedException, ExecutionException, TimeoutException {
        long windowEnd = System.nanoTime() + WINDOW.toNanos();
        String prefix = "observe-" + ProcessHandle.current().pid() + "-";
        List<NewTopic> others =
                IntStream.range(0, CHANGED_TOPICS)
                        .mapToObj(i -> NewTopic.of(prefix + i, CHANGED_TOPIC_PARTITIONS))
                        .toList();
        try (KqAdmin admin = KqAdmin.open(ClientConfig.of(address))) {
            for (CreationOutcome outcome : report.await(admin.createTopics(others)).values()) {
                if (outcome.refusal().isPresent()) {
                    throw outcome.refusal().get();
                }
            }
            printKafkaResponse("kafka_metadata_response_others_changing");
            report.await(
                    CompletableFuture.allOf(
                            others.stream()
                                    .map(one -> admin.deleteTopic(one.name()))
                                    .toArray(CompletableFuture[]::new)));
        }
        TimeUnit.NANOSECONDS.sleep(windowEnd - System.nanoTime());
    }

    private static long liveHeapBytes() {
        MemoryMXBean memory = ManagementFactory.getMemoryMXBean();
        memory.gc();
        return memory.getHeapMemoryUsage().getUsed();
    }
}
