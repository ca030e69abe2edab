package io.kq.system.reads;

import static io.kq.runtime.Eventually.eventually;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.ManagedChannel;
import io.grpc.netty.NettyChannelBuilder;
import io.kq.client.ClientConfig;
import io.kq.client.KqAdmin;
import io.kq.client.KqConsumer;
import io.kq.client.KqConsumer.Position;
import io.kq.client.admin.NewTopic;
import io.kq.client.admin.TopicDescription.PartitionDescription;
import io.kq.client.admin.TrafficCounts.Traffic;
import io.kq.system.harness.Cluster;
import io.kq.v1.FetchData;
import io.kq.v1.FetchOnceRequest;
import io.kq.v1.FetchSubscription;
import io.kq.v1.LogServiceGrpc;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.clients.consumer.CloseOptions;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/** Three combined nodes, node N in rack rN, with Kafka's and kq's clients. Values are text. */
final class RackCluster implements AutoCloseable {

    private static final Duration POLL = Duration.ofMillis(50);

    final Cluster nodes;
    final KqAdmin admin;
    private final List<ManagedChannel> channels;

    RackCluster(Path directory) {
        nodes = Cluster.prepare(directory, 3);
        nodes.nodes().forEach(node -> node.set("rack.id", "r" + node.id()));
        try {
            nodes.startDeadNodes();
        } catch (RuntimeException | AssertionError e) {
            nodes.close();
            throw e;
        }
        admin = KqAdmin.open(ClientConfig.of(nodes.bootstrap()));
        channels =
                nodes.nodes().stream()
                        .map(node ->
                                NettyChannelBuilder.forTarget(node.address())
                                        .usePlaintext()
                                        .build())
                        .toList();
    }

    /** Partition N has a replica on each node, and node N leads it. */
    void createTopic(String name, int partitions, Map<String, String> configs) {
        List<List<Integer>> replicas =
                IntStream.range(0, partitions)
                        .mapToObj(n -> List.of(n, (n + 1) % 3, (n + 2) % 3))
                        .toList();
        admin.createTopic(new NewTopic(name, 0, 0, replicas, configs, false, false)).join();
    }

    PartitionDescription partition(String topic, int index) {
        return admin.describeTopic(topic).join().partitions().get(index);
    }

    /** The records of a topic that a node has sent to consumers. */
    long served(int nodeId, String topic) {
        return admin.traffic().join().stream()
                .filter(counts -> counts.nodeId() == nodeId)
                .mapToLong(counts -> counts.topics().getOrDefault(topic, Traffic.NONE).recordsOut())
                .findFirst()
                .orElseThrow();
    }

    LogServiceGrpc.LogServiceBlockingStub stub(int nodeId) {
        return LogServiceGrpc.newBlockingStub(channels.get(nodeId))
                .withWaitForReady()
                .withDeadlineAfter(1, TimeUnit.MINUTES);
    }

    FetchData fetchOnce(int nodeId, FetchSubscription.Builder subscription) {
        return stub(nodeId)
                .fetchOnce(FetchOnceRequest.newBuilder().addSubscriptions(subscription).build())
                .getData(0);
    }

    static FetchSubscription.Builder subscription(String topic, int partition) {
        return FetchSubscription.newBuilder().setTopic(topic).setPartition(partition);
    }

    static List<String> values(FetchData data) {
        return data.getPlain().getRecordsList().stream()
                .map(record -> record.getValue().toStringUtf8())
                .toList();
    }

    private Map<String, Object> properties(Map<String, String> more) {
        Map<String, Object> all = new HashMap<>(more);
        all.put("bootstrap.servers", nodes.bootstrap());
        return all;
    }

    KafkaProducer<String, String> producer(Map<String, String> settings) {
        return new KafkaProducer<>(
                properties(settings), new StringSerializer(), new StringSerializer());
    }

    /** Waits for each acknowledgement. */
    static void write(
            KafkaProducer<String, String> producer, String topic, int partition, String... values) {
        for (String value : values) {
            try {
                producer.send(new ProducerRecord<>(topic, partition, null, value)).get();
            } catch (ExecutionException | InterruptedException e) {
                throw new AssertionError(e);
            }
        }
    }

    /** A consumer of either library. */
    record Reader(Supplier<List<String>> poll, Runnable closing) implements AutoCloseable {

        /** Polls until it has as many records as expected, in any order across partitions. */
        void expect(String... expected) {
            List<String> values = new ArrayList<>();
            eventually(
                    "the records " + List.of(expected),
                    () -> {
                        values.addAll(poll.get());
                        return values.size() >= expected.length;
                    });
            assertThat(values).containsExactlyInAnyOrder(expected);
        }

        @Override
        public void close() {
            closing.run();
        }
    }

    /** Kafka's consumer, from the start of one partition. */
    Reader kafka(String topic, int partition, Map<String, String> settings) {
        KafkaConsumer<String, String> consumer =
                new KafkaConsumer<>(
                        properties(settings), new StringDeserializer(), new StringDeserializer());
        var assigned = List.of(new org.apache.kafka.common.TopicPartition(topic, partition));
        consumer.assign(assigned);
        consumer.seek(assigned.get(0), 0);
        return new Reader(
                () -> {
                    List<String> values = new ArrayList<>();
                    consumer.poll(POLL).forEach(record -> values.add(record.value()));
                    return values;
                },
                () -> consumer.close(CloseOptions.timeout(Duration.ZERO)));
    }

    /** kq's consumer, of all partitions. */
    Reader kq(String topic, Position from, Map<String, String> settings) {
        KqConsumer consumer = KqConsumer.open(properties(settings));
        consumer.assign(
                consumer.partitionsOf(topic).stream()
                        .collect(Collectors.toMap(one -> one, one -> from)));
        return new Reader(
                () ->
                        consumer.poll(POLL).stream()
                                .map(record -> new String(record.value(), UTF_8))
                                .toList(),
                consumer::close);
    }

    @Override
    public void close() {
        channels.forEach(ManagedChannel::shutdownNow);
        admin.close();
        nodes.close();
    }
}
