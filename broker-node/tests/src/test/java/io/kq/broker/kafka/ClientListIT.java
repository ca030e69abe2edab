package io.kq.broker.kafka;

import static io.kq.runtime.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.grpc.ManagedChannel;
import io.grpc.netty.NettyChannelBuilder;
import io.kq.broker.kafka.testing.KafkaCluster;
import io.kq.broker.kafka.testing.RawKafkaClient;
import io.kq.client.ClientConfig;
import io.kq.client.KqAdmin;
import io.kq.client.KqConsumer;
import io.kq.client.KqProducer;
import io.kq.client.admin.ClientList;
import io.kq.client.admin.ClientList.Client;
import io.kq.client.admin.ClientList.Filter;
import io.kq.kafka.shaded.common.message.MetadataRequestData;
import io.kq.kafka.shaded.common.message.MetadataResponseData;
import io.kq.v1.ClientServiceGrpc;
import io.kq.v1.ListClientsRequest;
import io.kq.v1.ListClientsResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.utils.internals.AppInfoParser;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The list of clients, in a cluster of three brokers of which the last is down. */
class ClientListIT {

    private static final int VALUE_BYTES = 50_000;

    private static KafkaCluster cluster;
    private static KqAdmin operator;

    @BeforeAll
    static void start(@TempDir Path directory) throws Exception {
        cluster = KafkaCluster.start(directory, 3, 1, id -> List.of());
        cluster.stopNode(2);
        try (Admin admin = cluster.admin()) {
            Map<Integer, List<Integer>> onBoth = Map.of(0, List.of(0), 1, List.of(1));
            admin.createTopics(
                            List.of(new NewTopic("orders", onBoth), new NewTopic("trips", onBoth)))
                    .all()
                    .get();
        }
        cluster.awaitApplied();
        operator = KqAdmin.open(ClientConfig.of("127.0.0.1:" + cluster.port(0)));
    }

    @AfterAll
    static void stop() {
        operator.close();
        cluster.close();
    }

    private static Map<String, String> properties(String clientId) {
        return Map.of("bootstrap.servers", "127.0.0.1:" + cluster.port(0), "client.id", clientId);
    }

    private static byte[] incompressible() {
        byte[] value = new byte[VALUE_BYTES];
        new Random(1).nextBytes(value);
        return value;
    }

    private static List<Client> list(String topic, String search, boolean connectedOnly) {
        return operator.listClients(new Filter(topic, search, connectedOnly)).join().clients();
    }

    @Test
    void kafkaClientsOfATopicAreListedAlsoAfterTheyDisconnect() throws Exception {
        try (KafkaProducer<byte[], byte[]> producer =
                cluster.producer(Map.of("client.id", "shop"))) {
            for (int partition = 0; partition < 2; partition++) {
                producer.send(new ProducerRecord<>("orders", partition, null, incompressible()))
                        .get();
            }
        }
        try (KafkaConsumer<byte[], byte[]> consumer =
                cluster.consumer(Map.of("client.id", "billing"))) {
            TopicPartition partition = new TopicPartition("orders", 1);
            consumer.assign(List.of(partition));
            consumer.seek(partition, 0);
            eventually(
                    "the record arrives", () -> !consumer.poll(Duration.ofMillis(100)).isEmpty());
            eventually(
                    "only the consumer is connected", () -> list("orders", "", true).size() == 1);
        }

        assertThat(list("orders", "", false))
                .extracting(Client::clientId, Client::producedTopics, Client::consumedTopics)
                .containsExactlyInAnyOrder(
                        tuple("shop", List.of("orders"), List.of()),
                        tuple("billing", List.of(), List.of("orders")));
        Client shop = list("", "SHOP", false).get(0);
        assertThat(
                        List.of(
                                shop.principal(),
                                shop.address(),
                                shop.protocol(),
                                shop.software(),
                                shop.softwareVersion()))
                .containsExactly(
                        "User:ANONYMOUS",
                        "127.0.0.1",
                        "kafka",
                        "apache-kafka-java",
                        AppInfoParser.getVersion());
        assertThat(shop.nodeIds()).containsExactly(0, 1);
        assertThat(shop.receivedBytes()).isBetween(2L * VALUE_BYTES, 2L * VALUE_BYTES + 5000);
        assertThat(list("", "billing", false).get(0).sentBytes())
                .isBetween((long) VALUE_BYTES, VALUE_BYTES + 20_000L);
    }

    @Test
    void grpcClientsOfATopicAreListed() {
        try (KqProducer producer = KqProducer.open(properties("truck"))) {
            producer.send(io.kq.client.ProducerRecord.of("trips", incompressible())).join();
        }
        try (KqConsumer consumer = KqConsumer.open(properties("map"))) {
            consumer.assign(
                    Map.of(
                            new io.kq.protocol.TopicPartition("trips", 0),
                            KqConsumer.Position.EARLIEST,
                            new io.kq.protocol.TopicPartition("trips", 1),
                            KqConsumer.Position.EARLIEST));
            eventually(
                    "the record arrives", () -> !consumer.poll(Duration.ofMillis(100)).isEmpty());
        }

        assertThat(list("trips", "kq-java/", false))
                .extracting(
                        Client::clientId,
                        Client::protocol,
                        Client::producedTopics,
                        Client::consumedTopics)
                .containsExactlyInAnyOrder(
                        tuple("truck", "grpc", List.of("trips"), List.of()),
                        tuple("map", "grpc", List.of(), List.of("trips")));
        Client truck = list("", "truck", false).get(0);
        assertThat(truck.softwareVersion()).matches("\\d+\\.\\d+\\.\\d+.*");
        assertThat(truck.receivedBytes()).isGreaterThan(VALUE_BYTES);
        assertThat(list("", "map", false).get(0).sentBytes()).isGreaterThan(VALUE_BYTES);
    }

    @Test
    void aGrpcClientDisconnects() {
        ManagedChannel channel =
                NettyChannelBuilder.forAddress("127.0.0.1", cluster.port(1))
                        .usePlaintext()
                        .userAgent("dashboard/7")
                        .build();
        var _ =
                ClientServiceGrpc.newBlockingStub(channel)
                        .listClients(ListClientsRequest.getDefaultInstance());
        assertThat(list("", "dashboard/7", true)).hasSize(1);

        channel.shutdownNow();
        eventually("it has disconnected", () -> list("", "dashboard/7", true).isEmpty());
        assertThat(list("", "dashboard/7", false)).hasSize(1);
    }

    @Test
    void theListSaysWhatItLeavesOut() {
        try (RawKafkaClient client = cluster.connect(1).clientId("<b>" + "x".repeat(1000))) {
            var _ = client.call(new MetadataRequestData(), 12, MetadataResponseData.class);
        }
        ClientList list = operator.listClients(new Filter("", "<b>", false)).join();
        assertThat(list.clients())
                .extracting(Client::clientId)
                .containsExactly("<b>" + "x".repeat(252));
        assertThat(list.incompleteNodeIds()).containsExactly(2);
        assertThat(list.truncated()).isFalse();

        ListClientsResponse small =
                ClientServiceGrpc.newBlockingStub(cluster.channel(0))
                        .listClients(ListClientsRequest.newBuilder().setMaxBytes(200).build());
        assertThat(small.getTruncated()).isTrue();
    }
}
