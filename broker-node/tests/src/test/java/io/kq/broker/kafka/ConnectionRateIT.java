package io.kq.broker.kafka;

import static io.kq.runtime.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.ManagedChannel;
import io.grpc.health.v1.HealthCheckRequest;
import io.grpc.health.v1.HealthGrpc;
import io.grpc.netty.NettyChannelBuilder;
import io.kq.broker.kafka.testing.KafkaCluster;
import io.kq.broker.kafka.testing.RawKafkaClient;
import io.kq.kafka.shaded.common.message.ApiVersionsRequestData;
import io.kq.kafka.shaded.common.message.ApiVersionsResponseData;
import io.kq.runtime.FreePorts;
import io.kq.v1.CreateTopicRequest;
import io.kq.v1.TopicServiceGrpc;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.quota.ClientQuotaAlteration;
import org.apache.kafka.common.quota.ClientQuotaEntity;
import org.apache.kafka.common.quota.ClientQuotaFilter;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The limits on new connections, at the sockets of a real node. */
class ConnectionRateIT {

    private static boolean isServed(RawKafkaClient client) {
        try (client) {
            return client.call(new ApiVersionsRequestData(), 0, ApiVersionsResponseData.class)
                            .errorCode()
                    == 0;
        } catch (UncheckedIOException rejected) {
            return false;
        }
    }

    private static void callOverNewGrpcConnection(int port) {
        ManagedChannel channel =
                NettyChannelBuilder.forAddress("127.0.0.1", port).usePlaintext().build();
        try {
            var _ =
                    HealthGrpc.newBlockingStub(channel)
                            .check(HealthCheckRequest.getDefaultInstance());
        } finally {
            channel.shutdownNow();
        }
    }

    /** The node's first bytes to an HTTP/2 client. */
    private static String responseToPreface(int port) throws IOException {
        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
            socket.setSoTimeout(30_000);
            socket.getOutputStream()
                    .write("PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n".getBytes(StandardCharsets.US_ASCII));
            byte[] response = new byte[256];
            int length = socket.getInputStream().read(response);
            return new String(response, 0, Math.max(0, length), StandardCharsets.US_ASCII);
        }
    }

    @Test
    void connectionsOverTheNodesRateWaitAndAreServed(@TempDir Path directory) throws IOException {
        String http = "127.0.0.1:" + FreePorts.next();
        try (KafkaCluster cluster =
                KafkaCluster.start(
                        directory, 1, "max.connection.creation.rate=2", "admin.listener=" + http)) {
            List<RawKafkaClient> clients = new ArrayList<>();
            for (int i = 0; i < 26; i++) {
                clients.add(cluster.connect());
            }
            callOverNewGrpcConnection(cluster.port(0));

            assertThat(clients).allMatch(ConnectionRateIT::isServed);
            try (InputStream metrics =
                    URI.create("http://" + http + "/metrics").toURL().openStream()) {
                assertThat(new String(metrics.readAllBytes(), StandardCharsets.UTF_8))
                        .containsPattern("(?m)^kq_connections_delayed_total [1-9]");
            }
        }
    }

    @Test
    void anAddressOverItsQuotaIsRejectedInBothProtocols(@TempDir Path directory) throws Exception {
        ClientQuotaEntity loopback =
                new ClientQuotaEntity(Map.of(ClientQuotaEntity.IP, "127.0.0.1"));
        String name = "connection_creation_rate";
        try (KafkaCluster cluster = KafkaCluster.start(directory, 1);
                Admin admin = cluster.admin()) {
            admin.alterClientQuotas(
                            List.of(
                                    new ClientQuotaAlteration(
                                            loopback,
                                            List.of(new ClientQuotaAlteration.Op(name, 1.0)))))
                    .all()
                    .get();
            assertThat(admin.describeClientQuotas(ClientQuotaFilter.all()).entities().get())
                    .isEqualTo(Map.of(loopback, Map.of(name, 1.0)));

            eventually("a Kafka connection is rejected", () -> !isServed(cluster.connect()));
            // A gRPC channel would hide the rejection by reconnecting.
            eventually(
                    "a gRPC connection is rejected",
                    () ->
                            responseToPreface(cluster.port(0))
                                    .contains("from 127.0.0.1 (connection_creation_rate=1)"));
        }
    }

    @Test
    void nodesReachEachOtherWhileClientsFromTheirAddressAreRejected(@TempDir Path directory)
            throws Exception {
        List<String> closed =
                List.of(
                        "max.connections.per.ip.overrides=127.0.0.1:0",
                        "max.connection.creation.rate=0");
        try (KafkaCluster cluster =
                KafkaCluster.start(directory, 2, 1, id -> id == 0 ? closed : List.of())) {
            assertThat(isServed(cluster.connect(0))).isFalse();

            CreateTopicRequest topic =
                    CreateTopicRequest.newBuilder().setName("t").setReplicationFactor(2).build();
            assertThat(
                            TopicServiceGrpc.newBlockingStub(cluster.channel(1))
                                    .createTopic(topic)
                                    .getCreated())
                    .isTrue();
        }
    }
}
