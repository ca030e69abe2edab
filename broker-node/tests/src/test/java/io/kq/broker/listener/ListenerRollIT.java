package io.kq.broker.listener;

import static io.kq.broker.listener.ListenerClients.basic;
import static io.kq.broker.listener.ListenerClients.kafka;
import static io.kq.runtime.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.grpc.Channel;
import io.kq.broker.kafka.testing.KafkaCluster;
import io.kq.runtime.FreePorts;
import io.kq.v1.ClusterServiceGrpc;
import io.kq.v1.CreateTopicRequest;
import io.kq.v1.GetHealthRequest;
import io.kq.v1.GetMetadataRequest;
import io.kq.v1.TopicServiceGrpc;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.ScramCredentialInfo;
import org.apache.kafka.clients.admin.ScramMechanism;
import org.apache.kafka.clients.admin.UserScramCredentialUpsertion;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Three running nodes without TLS between them gain a secured listener and drop the open one. */
@Tag("slow")
class ListenerRollIT {

    private static final int NODES = 3;
    private static final String TOPIC = "orders";

    private final int firstSecuredPort = FreePorts.row(NODES);
    private final ListenerClients clients = new ListenerClients();

    private KafkaCluster cluster;
    private long writtenCount;
    private boolean hasUsers;

    @BeforeEach
    void start(@TempDir Path directory) {
        cluster = KafkaCluster.start(directory, NODES, "broker.heartbeat.interval=100ms");
    }

    @AfterEach
    void stop() {
        clients.close();
        cluster.close();
    }

    @Test
    void clientsKeepWritingThroughBothRollingRestarts() throws Exception {
        try (Admin admin = cluster.admin()) {
            admin.createTopics(List.of(new NewTopic(TOPIC, 1, (short) NODES))).all().get();
        }

        try (Producer<byte[], byte[]> open = cluster.producer(Map.of())) {
            for (int node = 0; node < NODES; node++) {
                restart(
                        node,
                        "named.listeners=EXTERNAL://127.0.0.1:" + securedPort(node),
                        "listener.security.protocol.map=CLIENT:PLAINTEXT,EXTERNAL:SASL_SSL",
                        "super.users=User:admin;User:ANONYMOUS");
                write(open);
            }
        }
        createUsersThroughTheOpenListener();
        for (int node = 0; node < NODES; node++) {
            assertForwardedCallsKeepTheirPrincipal(node);
        }

        try (Producer<byte[], byte[]> secured =
                cluster.producer(kafka(securedPort(0), "SASL_SSL", "SCRAM-SHA-512", "admin"))) {
            write(secured);
            for (int node = 0; node < NODES; node++) {
                restart(
                        node,
                        "listeners=127.0.0.1:" + securedPort(node),
                        "default.listener.name=EXTERNAL",
                        "listener.security.protocol.map=EXTERNAL:SASL_SSL",
                        "super.users=User:admin");
                write(secured);
                assertClosed(cluster.port(node));
            }
        }
    }

    private int securedPort(int node) {
        return firstSecuredPort + node;
    }

    private void restart(int node, String... listeners) {
        List<String> settings = new ArrayList<>(List.of(listeners));
        settings.add("listener.name.external.sasl.enabled.mechanisms=SCRAM-SHA-512");
        settings.add(
                "listener.name.external.ssl.keystore.location="
                        + TestStores.PEM.resolve("public.pem"));
        settings.add("authorization.enabled=true");
        cluster.stopNode(node);
        cluster.startNode(node, settings);
        eventually("all replicas are in sync", () -> isInSync(node));
    }

    private boolean isInSync(int node) throws IOException {
        return ClusterServiceGrpc.newBlockingStub(
                                hasUsers ? secured(node, "admin") : cluster.channel(node))
                        .getMetadata(GetMetadataRequest.newBuilder().addTopics(TOPIC).build())
                        .getCluster()
                        .getTopics(0)
                        .getPartitions(0)
                        .getIsrIdsCount()
                == NODES;
    }

    /** Each record follows the one before it, so none was lost or repeated. */
    private void write(Producer<byte[], byte[]> producer) throws Exception {
        assertThat(producer.send(new ProducerRecord<>(TOPIC, new byte[1])).get().offset())
                .isEqualTo(writtenCount++);
    }

    private boolean reportsMissingUsers(int node) {
        return ClusterServiceGrpc.newBlockingStub(cluster.channel(node))
                .getHealth(GetHealthRequest.getDefaultInstance())
                .getFindingsList()
                .stream()
                .anyMatch(finding -> finding.getCode().equals("no_users"));
    }

    private void createUsersThroughTheOpenListener() throws Exception {
        assertThat(reportsMissingUsers(0)).isTrue();
        ScramCredentialInfo kind = new ScramCredentialInfo(ScramMechanism.SCRAM_SHA_512, 4096);
        try (Admin admin = cluster.admin()) {
            for (String user : List.of("admin", "alice")) {
                admin.alterUserScramCredentials(
                                List.of(
                                        new UserScramCredentialUpsertion(
                                                user, kind, user + "-secret")))
                        .all()
                        .get();
            }
        }
        hasUsers = true;
        eventually("the finding is gone", () -> !reportsMissingUsers(0));
    }

    /** Two of the nodes forward the call, and the open listener's clients are super users. */
    private void assertForwardedCallsKeepTheirPrincipal(int node) throws IOException {
        Channel alice = secured(node, "alice");
        eventually(
                "alice is known and denied",
                () ->
                        String.valueOf(catchThrowable(() -> createTopic(alice, "denied")))
                                .contains("PERMISSION_DENIED"));
        createTopic(secured(node, "admin"), "allowed-" + node);
    }

    private Channel secured(int node, String user) throws IOException {
        return clients.grpc(
                securedPort(node), Optional.of(TestStores.client(Optional.empty())), basic(user));
    }

    private static void createTopic(Channel channel, String name) {
        var _ =
                TopicServiceGrpc.newBlockingStub(channel)
                        .createTopic(CreateTopicRequest.newBuilder().setName(name).build());
    }

    private static void assertClosed(int port) {
        assertThatThrownBy(() -> new Socket(InetAddress.getLoopbackAddress(), port).close())
                .isInstanceOf(ConnectException.class);
    }
}
