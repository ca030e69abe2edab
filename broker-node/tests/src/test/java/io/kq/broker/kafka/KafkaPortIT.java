package io.kq.broker.kafka;

import static io.kq.runtime.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.grpc.Channel;
import io.grpc.ManagedChannel;
import io.grpc.health.v1.HealthCheckRequest;
import io.grpc.health.v1.HealthCheckResponse.ServingStatus;
import io.grpc.health.v1.HealthGrpc;
import io.grpc.netty.NettyChannelBuilder;
import io.kq.broker.kafka.testing.Frames;
import io.kq.broker.kafka.testing.KafkaCluster;
import io.kq.broker.kafka.testing.RawKafkaClient;
import io.kq.kafka.shaded.common.message.ApiVersionsRequestData;
import io.kq.kafka.shaded.common.message.ApiVersionsResponseData;
import io.kq.kafka.shaded.common.message.MetadataRequestData;
import io.kq.kafka.shaded.common.message.MetadataResponseData;
import io.kq.kafka.shaded.common.protocol.ApiKeys;
import io.kq.runtime.FreePorts;
import java.io.EOFException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;

/** gRPC and Kafka on the same ports of a real node. */
class KafkaPortIT {

    private static final int EXTERNAL_PORT = FreePorts.next();

    private static KafkaCluster cluster;

    @BeforeAll
    static void start(@TempDir Path directory) {
        cluster =
                KafkaCluster.start(
                        directory,
                        1,
                        "named.listeners=external://127.0.0.1:" + EXTERNAL_PORT,
                        "advertised.named.listeners=EXTERNAL://kq-0.example.org:19095");
    }

    @AfterAll
    static void stop() {
        cluster.close();
    }

    private static void assertServesGrpc(Channel channel) {
        assertThat(
                        HealthGrpc.newBlockingStub(channel)
                                .check(HealthCheckRequest.getDefaultInstance())
                                .getStatus())
                .isEqualTo(ServingStatus.SERVING);
    }

    private static void assertServesKafka(RawKafkaClient client, int version) {
        ApiVersionsRequestData request =
                new ApiVersionsRequestData()
                        .setClientSoftwareName("test")
                        .setClientSoftwareVersion("1");
        ApiVersionsResponseData response =
                client.call(request, version, ApiVersionsResponseData.class);
        assertThat(response.errorCode()).isZero();
        assertThat(response.apiKeys().find(ApiKeys.API_VERSIONS.id)).isNotNull();
    }

    @TestFactory
    Stream<DynamicTest> apiVersions() {
        return cluster.everyVersion(ApiKeys.API_VERSIONS, KafkaPortIT::assertServesKafka);
    }

    @Test
    void everyClientListenerServesBothProtocols() {
        for (int port : new int[] {cluster.port(0), EXTERNAL_PORT}) {
            ManagedChannel grpc =
                    NettyChannelBuilder.forAddress("127.0.0.1", port).usePlaintext().build();
            try (RawKafkaClient kafka = RawKafkaClient.connect(port)) {
                assertServesKafka(kafka, 0);
                assertServesGrpc(grpc);
                assertServesKafka(kafka, 3);
            } finally {
                grpc.shutdownNow();
            }
        }
    }

    /** kafka-go sends nothing until its first write. */
    @Test
    void connectionThatIsSilentBeyondGrpcsHandshakeTimeoutIsServed() throws IOException {
        try (RawKafkaClient silent = cluster.connect();
                Socket unfinishedGrpc =
                        new Socket(InetAddress.getLoopbackAddress(), cluster.port(0))) {
            unfinishedGrpc.setSoTimeout(60_000);
            unfinishedGrpc.getOutputStream().write('P');
            unfinishedGrpc.getInputStream().readAllBytes();

            assertServesKafka(silent, 0);
        }
    }

    @Test
    void aClientIsToldTheAddressesOfItsListener() {
        assertThat(advertisedOn(cluster.port(0))).isEqualTo("127.0.0.1:" + cluster.port(0));
        assertThat(advertisedOn(EXTERNAL_PORT)).isEqualTo("kq-0.example.org:19095");
    }

    private static String advertisedOn(int port) {
        try (RawKafkaClient client = RawKafkaClient.connect(port)) {
            var broker =
                    client.call(new MetadataRequestData(), 12, MetadataResponseData.class)
                            .brokers()
                            .find(0);
            return broker.host() + ":" + broker.port();
        }
    }

    @Test
    void aBadFrameClosesOnlyItsConnection() {
        try (RawKafkaClient good = cluster.connect();
                RawKafkaClient tooLarge = cluster.connect();
                RawKafkaClient malformed = cluster.connect()) {
            tooLarge.sendBytes(new byte[] {0x0f, -1, -1, -1});
            malformed.sendBytes(Frames.prefixed(new byte[] {0, 18, 0}));

            assertThat(tooLarge.isClosedByNode()).isTrue();
            assertThat(malformed.isClosedByNode()).isTrue();
            assertServesKafka(good, 4);
            assertServesGrpc(cluster.channel(0));
        }
    }

    @Test
    void kafkaConnectionsCountTowardsTheLimitAndEndWithTheNode(@TempDir Path directory) {
        try (KafkaCluster small = KafkaCluster.start(directory, 1, "max.connections.per.ip=1")) {
            try (RawKafkaClient first = small.connect()) {
                assertServesKafka(first, 0);
                try (RawKafkaClient second = small.connect()) {
                    // The GOAWAY frame for gRPC clients must not look like a complete response.
                    assertThatThrownBy(second::receiveFrame).hasCauseInstanceOf(EOFException.class);
                }
            }
            eventually("the closed connection makes room", () -> survivesUntilStop(small));
        }
    }

    private static boolean survivesUntilStop(KafkaCluster small) {
        try (RawKafkaClient client = small.connect()) {
            try {
                assertServesKafka(client, 0);
            } catch (UncheckedIOException refused) {
                return false;
            }
            small.stopNode(0);
            assertThat(client.isClosedByNode()).isTrue();
            return true;
        }
    }

    @Test
    void theProtocolCanBeTurnedOff(@TempDir Path directory) {
        try (KafkaCluster grpcOnly = KafkaCluster.start(directory, 1, "kafka.enabled=false");
                RawKafkaClient client = grpcOnly.connect()) {
            client.send(new ApiVersionsRequestData(), 0);

            assertThatThrownBy(client::receiveFrame).isInstanceOf(UncheckedIOException.class);
            assertServesGrpc(grpcOnly.channel(0));
        }
    }
}
