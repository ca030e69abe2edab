package io.kq.system.migration;

import static io.kq.runtime.Eventually.eventually;
import static io.kq.system.migration.Credentials.succeed;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.kq.client.KqProducer;
import io.kq.embedded.EmbeddedKq;
import io.kq.runtime.FreePorts;
import io.kq.system.harness.Kdc;
import io.kq.system.migration.GssapiConnection.Exchange;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.message.CreateTopicsRequestData;
import org.apache.kafka.common.message.CreateTopicsRequestData.CreatableTopic;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.CreateTopicsRequest;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/**
 * Three nodes with Kerberos over SASL_SSL, as in the manual. Alice may use only the topics and
 * groups that start with her name.
 */
@Tag("rotation")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class KerberosClusterIT {

    private static final int NODES = 3;
    private static final String TOPIC = "alice";

    /**
     * Of each node, the SASL_SSL port. The next is SASL_PLAINTEXT, for {@link GssapiConnection}.
     */
    private final int[] ports = {FreePorts.row(2), FreePorts.row(2), FreePorts.row(2)};

    private final Deque<AutoCloseable> open = new ArrayDeque<>();

    private Path directory;
    private Path usersKeytab;
    private Kdc kdc;
    private EmbeddedKq cluster;
    private Admin admin;

    @BeforeAll
    void start(@TempDir Path temporary) throws Exception {
        directory = temporary;
        usersKeytab = directory.resolve("users.keytab");
        kdc = new Kdc(directory);
        open.push(kdc);
        kdc.create(directory.resolve("node.keytab"), "kafka/localhost");
        kdc.create(usersKeytab, "admin", "alice");
        kdc.logIn(usersKeytab, "alice");
        succeed(kdc.shell().embeddingCommands(), "kq certs dev --dir nodes");
        cluster = nodes().start();
        open.push(cluster);

        admin = Admin.create(client("admin"));
        open.push(admin);
        admin.createAcls(List.of(ofAlice(ResourceType.TOPIC), ofAlice(ResourceType.GROUP)))
                .all()
                .get();
        admin.createTopics(List.of(new NewTopic(TOPIC, 1, (short) NODES))).all().get();
        for (int node = 0; node < NODES; node++) {
            try (GssapiConnection alice = connectAsAlice(node)) {
                eventually("the ACLs apply", () -> alice.topics().orElseThrow().contains(TOPIC));
            }
        }
    }

    @AfterAll
    void stop() throws Exception {
        while (!open.isEmpty()) {
            open.pop().close();
        }
    }

    private EmbeddedKq.Builder nodes() {
        EmbeddedKq.Builder nodes =
                EmbeddedKq.builder()
                        .nodes(NODES)
                        .setting(
                                "listener.security.protocol.map",
                                "CLIENT:SASL_SSL,RAW:SASL_PLAINTEXT")
                        .setting("sasl.enabled.mechanisms", "GSSAPI")
                        .setting("sasl.kerberos.keytab", file("node.keytab"))
                        .setting("tls.ca", file("nodes/ca.pem"))
                        .setting("authorization.enabled", "true")
                        .setting("super.users", "User:admin");
        for (int node = 0; node < NODES; node++) {
            nodes.port(node, ports[node])
                    .setting(node, "advertised.listeners", address(node))
                    .setting(node, "named.listeners", "RAW://127.0.0.1:" + (ports[node] + 1))
                    .setting(node, "tls.cert", file("nodes/node-" + node + ".pem"))
                    .setting(node, "tls.key", file("nodes/node-" + node + ".key"));
        }
        return nodes;
    }

    private String file(String name) {
        return directory.resolve(name).toString();
    }

    private String address(int node) {
        return "localhost:" + ports[node];
    }

    private static AclBinding ofAlice(ResourceType type) {
        return new AclBinding(
                new ResourcePattern(type, "alice", PatternType.PREFIXED),
                new AccessControlEntry(
                        "User:alice", "*", AclOperation.ALL, AclPermissionType.ALLOW));
    }

    /** For Kafka's clients and kq's alike. */
    private Map<String, Object> client(String principal) {
        return Map.of(
                "bootstrap.servers",
                String.join(",", address(0), address(1), address(2)),
                "security.protocol",
                "SASL_SSL",
                "ssl.truststore.type",
                "PEM",
                "ssl.truststore.location",
                file("nodes/ca.pem"),
                "sasl.kerberos.service.name",
                "kafka",
                "sasl.jaas.config",
                kdc.jaas(usersKeytab, principal));
    }

    private GssapiConnection connectAsAlice(int node) throws Exception {
        GssapiConnection connection = new GssapiConnection(ports[node] + 1, 1);
        Exchange exchange = Exchange.of(kdc.logIn(usersKeytab, "alice"), "kafka", null);
        assertThat(connection.logIn(exchange).orElseThrow().errorCode()).isZero();
        return connection;
    }

    @Test
    void kqListsTopicsOverTlsWithTheTicketCache() throws Exception {
        succeed(kdc.shell(), "kinit -k -t users.keytab alice");
        Files.writeString(
                directory.resolve("client.properties"),
                """
                security.protocol=SASL_SSL
                sasl.kerberos.service.name=kafka
                sasl.jaas.config=%s required useTicketCache=true;
                ssl.truststore.type=PEM
                ssl.truststore.location=nodes/ca.pem
                """
                        .formatted(Kdc.MODULE));
        String list = "kq topics list --command-config client.properties --bootstrap-server ";
        assertThat(succeed(kdc.shell(), list + address(0)).out()).contains(TOPIC);
    }

    /** Two of the nodes are not the controller, and forward the request. */
    @Test
    void anAdminRequestHasItsUsersRightsOnEveryNode() throws Exception {
        for (int node = 0; node < NODES; node++) {
            try (GssapiConnection alice = connectAsAlice(node)) {
                assertThat(createTopic(alice, "alice-" + node)).containsOnlyKeys(Errors.NONE);
                assertThat(createTopic(alice, "bob-" + node))
                        .containsOnlyKeys(Errors.TOPIC_AUTHORIZATION_FAILED);
            }
        }
        Set<String> expected = Set.of(TOPIC, "alice-0", "alice-1", "alice-2");
        eventually(
                "only her topics exist", () -> admin.listTopics().names().get().equals(expected));
    }

    private static Map<Errors, Integer> createTopic(GssapiConnection connection, String name)
            throws Exception {
        CreateTopicsRequestData request = new CreateTopicsRequestData().setTimeoutMs(30_000);
        request.topics()
                .add(
                        new CreatableTopic()
                                .setName(name)
                                .setNumPartitions(1)
                                .setReplicationFactor((short) 1));
        return connection
                .call(new CreateTopicsRequest(request, (short) 7))
                .orElseThrow()
                .errorCounts();
    }

    @Test
    void clientsKeepRunningWhileTheLeaderAndTheControllerRestart() throws Exception {
        try (Traffic traffic = new Traffic()) {
            traffic.awaitProgress();
            restart(leader(), traffic);
            restart(admin.describeMetadataQuorum().quorumInfo().get().leaderId(), traffic);
            traffic.assertAllAcknowledgedAreRead();
        }
    }

    private int leader() throws Exception {
        var topics = admin.describeTopics(List.of(TOPIC)).allTopicNames().get();
        return topics.values().iterator().next().partitions().get(0).leader().id();
    }

    private void restart(int node, Traffic traffic) throws Exception {
        cluster.stopNode(node);
        traffic.awaitProgress();
        cluster.startNodes(node);
        traffic.awaitProgress();
    }

    /**
     * A Kafka producer, a gRPC producer and a Kafka consumer. Any error of theirs fails the test.
     */
    private final class Traffic implements AutoCloseable {

        private final Queue<String> viaKafka = new ConcurrentLinkedQueue<>();
        private final Queue<String> viaGrpc = new ConcurrentLinkedQueue<>();
        private final Queue<String> read = new ConcurrentLinkedQueue<>();
        private final AtomicBoolean producing = new AtomicBoolean(true);
        private final AtomicBoolean consuming = new AtomicBoolean(true);
        private final ExecutorService threads = Executors.newCachedThreadPool();
        private final List<Future<?>> producers =
                List.of(
                        threads.submit(this::produceViaKafka),
                        threads.submit(this::produceViaGrpc));
        private final Future<?> consumer = threads.submit(this::consume);

        private int produceViaKafka() throws Exception {
            StringSerializer text = new StringSerializer();
            try (var producer = new KafkaProducer<>(client("alice"), text, text)) {
                return produce(
                        "kafka-",
                        viaKafka,
                        value -> producer.send(new ProducerRecord<>(TOPIC, value)));
            }
        }

        private int produceViaGrpc() throws Exception {
            try (KqProducer producer = KqProducer.open(client("alice"))) {
                return produce(
                        "grpc-",
                        viaGrpc,
                        value ->
                                producer.send(
                                        io.kq.client.ProducerRecord.of(
                                                TOPIC, value.getBytes(UTF_8))));
            }
        }

        private int produce(
                String prefix, Queue<String> acknowledged, Function<String, Future<?>> send)
                throws Exception {
            int count = 0;
            while (producing.get()) {
                String value = prefix + count++;
                send.apply(value).get();
                acknowledged.add(value);
            }
            return count;
        }

        private void consume() {
            Map<String, Object> settings = new HashMap<>(client("alice"));
            settings.put("group.id", "alice");
            settings.put("auto.offset.reset", "earliest");
            StringDeserializer text = new StringDeserializer();
            try (var member = new KafkaConsumer<>(settings, text, text)) {
                member.subscribe(List.of(TOPIC));
                while (consuming.get()) {
                    member.poll(Duration.ofMillis(100)).forEach(one -> read.add(one.value()));
                }
            }
        }

        /** Waits until a record that each producer sends from now on has been read. */
        void awaitProgress() throws Exception {
            List<String> next =
                    List.of("kafka-" + (viaKafka.size() + 1), "grpc-" + (viaGrpc.size() + 1));
            List<Future<?>> clients = new ArrayList<>(producers);
            clients.add(consumer);
            eventually(
                    "the consumer reads " + next,
                    Duration.ofMinutes(1),
                    () -> read.containsAll(next) || clients.stream().anyMatch(Future::isDone));
            for (Future<?> client : clients) {
                if (client.isDone()) {
                    client.get();
                }
            }
        }

        void assertAllAcknowledgedAreRead() throws Exception {
            producing.set(false);
            for (Future<?> producer : producers) {
                producer.get();
            }
            eventually(
                    "the consumer catches up",
                    () -> read.size() >= viaKafka.size() + viaGrpc.size());
            consuming.set(false);
            consumer.get();
            assertThat(read.stream().filter(value -> value.startsWith("kafka-")))
                    .containsExactlyElementsOf(viaKafka);
            assertThat(read.stream().filter(value -> value.startsWith("grpc-")))
                    .containsExactlyElementsOf(viaGrpc);
        }

        @Override
        public void close() {
            threads.shutdownNow();
        }
    }
}
