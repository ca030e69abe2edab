package io.kq.system.schemas;

import static io.kq.runtime.Eventually.eventually;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.kq.client.ClientConfig;
import io.kq.client.KqAdmin;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.schema.NewSchema;
import io.kq.protocol.schema.RegistryRecord;
import io.kq.protocol.schema.SchemaDefinition;
import io.kq.protocol.schema.SchemaType;
import io.kq.runtime.FreePorts;
import io.kq.runtime.Threads;
import io.kq.system.harness.Cluster;
import io.kq.system.harness.NodeProcess;
import io.kq.system.harness.Ran;
import io.kq.system.harness.Shell;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/** The registry on node processes that are killed, paused, and restored from a backup. */
@Tag("slow")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class SchemaClusterIT {

    private static final int NODES = 3;
    private static final int REGISTRATIONS_PER_PHASE = 30;
    private static final String REST_LISTENER = "schema.registry.listener";

    private static Cluster shared;

    @TempDir private Path directory;

    private final Map<Integer, SchemaDefinition> acknowledged = new ConcurrentHashMap<>();
    private final AtomicBoolean stopping = new AtomicBoolean();

    @BeforeAll
    static void prepare(@TempDir Path home) {
        shared = Cluster.prepare(home, NODES);
        shared.nodes().forEach(node -> node.set(REST_LISTENER, "127.0.0.1:" + FreePorts.next()));
    }

    @BeforeEach
    void awaitHealthy() {
        shared.startDeadNodes();
        try (KqAdmin admin = open(shared.bootstrap())) {
            eventually("HEALTHY", () -> admin.health().join().healthy());
        }
    }

    @AfterAll
    static void stop() {
        shared.close();
    }

    private static KqAdmin open(String bootstrap) {
        return KqAdmin.open(ClientConfig.of(bootstrap));
    }

    /** All clients register the same sequence, so they race for each id. */
    private void registerUntilStopped(NodeProcess node) {
        try (KqAdmin admin = open(node.address())) {
            for (int i = 0; !stopping.get(); i++) {
                SchemaDefinition schema =
                        SchemaDefinition.of(
                                SchemaType.JSON,
                                "{\"title\":\"" + i + (i % 2 == 0 ? "" : "@" + node.id()) + "\"}");
                try {
                    int id =
                            admin.schemas().register(NewSchema.of("s" + i % 5, schema)).join().id();
                    assertThat(acknowledged.computeIfAbsent(id, first -> schema))
                            .as("id " + id)
                            .isEqualTo(schema);
                } catch (CompletionException e) {
                    assertThat(e.getCause())
                            .isInstanceOfSatisfying(
                                    RejectedException.class,
                                    rejection ->
                                            assertThat(
                                                            rejection.code().isRetriable()
                                                                    || rejection.code()
                                                                            == ErrorCode
                                                                                    .DEADLINE_EXCEEDED)
                                                    .as(rejection.toString())
                                                    .isTrue());
                }
            }
        }
    }

    private void awaitProgress(List<CompletableFuture<Void>> clients) {
        int goal = acknowledged.size() + REGISTRATIONS_PER_PHASE;
        eventually(
                goal + " schemas",
                () ->
                        acknowledged.size() >= goal
                                || clients.stream().anyMatch(CompletableFuture::isDone));
    }

    private static int inSync(KqAdmin admin) {
        return admin.describeTopic(RegistryRecord.TOPIC).join().partitions().get(0).isr().size();
    }

    private static NodeProcess healthyLeader(Cluster cluster, KqAdmin admin) {
        eventually("all replicas are in sync", () -> inSync(admin) == NODES);
        return cluster.node(
                admin.describeTopic(RegistryRecord.TOPIC).join().partitions().get(0).leader());
    }

    @Test
    void idsStayUniqueWhileLeadersAreKilledAndPaused() {
        try (KqAdmin admin = open(shared.bootstrap())) {
            List<CompletableFuture<Void>> clients =
                    shared.nodes().stream()
                            .map(node ->
                                    CompletableFuture.runAsync(
                                            () -> registerUntilStopped(node),
                                            task ->
                                                    Threads.named("registrar")
                                                            .newThread(task)
                                                            .start()))
                            .toList();
            try {
                awaitProgress(clients);
                for (int kill = 0; kill < 2; kill++) {
                    NodeProcess leader = healthyLeader(shared, admin);
                    leader.kill();
                    awaitProgress(clients);
                    shared.startDeadNodes();
                }
                NodeProcess leader = healthyLeader(shared, admin);
                leader.pause();
                awaitProgress(clients);
                leader.resume();
                awaitProgress(clients);
            } finally {
                stopping.set(true);
            }
            clients.forEach(CompletableFuture::join);
            assertThat(acknowledged.values()).doesNotHaveDuplicates();
            for (NodeProcess node : shared.nodes()) {
                try (KqAdmin one = open(node.address())) {
                    acknowledged.forEach((id, schema) ->
                            assertThat(one.schemas().schema(id).join()).isEqualTo(schema));
                }
            }
        }
    }

    @Test
    void anAcknowledgedSchemaIsAtOnceUsableOnEveryNode() {
        List<Kq> nodes = shared.nodes().stream().map(node -> new Kq(node.address())).toList();
        nodes.get(0)
                .ok(
                        "topics --create --topic t --partitions 3 --config"
                                + " value.schema.validation=id");
        for (int i = 0; i < 2 * NODES; i++) {
            String schema = "{'title':'" + i + "'}";
            nodes.get(i % NODES)
                    .ok("schemas register --subject t-value --type json --file -", schema);
            for (int other = 0; other < NODES; other++) {
                assertThat(nodes.get(other).ok("schemas get --subject t-value"))
                        .isEqualTo(schema + "\n");
                nodes.get(other)
                        .ok(
                                "produce --topic t --value-subject t-value --partition " + other,
                                "{}\n");
            }
        }
        for (Kq node : nodes) {
            assertThat(
                            node.run(
                                            "schemas register --subject t-value --type json"
                                                    + " --file -",
                                            "{'type':'null'}")
                                    .err())
                    .contains("INCOMPATIBLE_SCHEMA");
        }
    }

    /** First, because the registry's topic must not exist yet. */
    @Test
    @Order(1)
    void aFrozenNodeDoesNotAnswerFromItsOldState() throws IOException {
        // One node misses the creation of the topic, and one the election of its successor.
        assertReadsWhatItMissed(shared, shared.node(NODES - 1), "int");
        try (KqAdmin admin = open(shared.node(0).address())) {
            assertReadsWhatItMissed(shared, healthyLeader(shared, admin), "long");
        }
    }

    /** The request is in the node's socket when it resumes, ahead of any news. */
    private static void assertReadsWhatItMissed(Cluster cluster, NodeProcess frozen, String type)
            throws IOException {
        Kq other = new Kq(cluster.node((frozen.id() + 1) % NODES).address());
        String path = "/subjects/" + type + "/versions/1";
        try (Socket before = restRequest(frozen, path)) {
            assertThat(response(before)).contains("40401");
        }
        frozen.pause();
        eventually(
                "the others have registered the schema",
                () ->
                        other.run(
                                                "schemas register --type avro --file - --subject "
                                                        + type,
                                                "'" + type + "'")
                                        .exitCode()
                                == 0);
        try (Socket after = restRequest(frozen, path)) {
            frozen.resume();
            assertThat(response(after)).startsWith("HTTP/1.1 200");
        }
    }

    private static Socket restRequest(NodeProcess node, String path) throws IOException {
        String listener = requireNonNull(node.setting(REST_LISTENER));
        Socket socket =
                new Socket(
                        InetAddress.getLoopbackAddress(),
                        Integer.parseInt(listener.substring(listener.indexOf(':') + 1)));
        String request =
                "GET " + path + " HTTP/1.1\r\nHost: localhost\r\nConnection: close\r\n\r\n";
        socket.getOutputStream().write(request.getBytes(UTF_8));
        return socket;
    }

    private static String response(Socket socket) throws IOException {
        return new String(socket.getInputStream().readAllBytes(), UTF_8);
    }

    @Test
    void theTopicGrowsWithTheClusterAndALostLogDoesNotFreeItsIds() throws IOException {
        try (Cluster cluster = Cluster.prepare(directory, 2)) {
            cluster.node(0).startInJvm();
            Kq kq = new Kq(cluster.node(0).awaitReady().address());
            kq.ok("schemas register --subject lost --type avro --file -", "'int'");
            cluster.startDeadNodes();
            try (KqAdmin admin = open(cluster.node(0).address())) {
                eventually("the new broker is in sync", () -> inSync(admin) == 2);
            }

            kq.ok(
                    "reassign --execute --partition 0 --replicas 1 --wait --topic "
                            + RegistryRecord.TOPIC);
            cluster.node(1).close();
            Files.move(cluster.node(1).dataDirectory(), directory.resolve("lost-disk"));
            cluster.startInJvmExcept();

            assertThat(kq.ok("schemas register --subject new --type avro --file -", "'long'"))
                    .startsWith("Schema 1000001 ");
        }
    }

    @Test
    void anUnusedRegistryLoadsNoSchemaLibrary() throws IOException {
        Path loaded = directory.resolve("classes.log");
        try (Cluster cluster = Cluster.prepare(directory.resolve("cluster"), 1)) {
            cluster.node(0).addJvmOption("-Xlog:class+load=info:file=" + loaded);
            cluster.startDeadNodes();
            Kq kq = new Kq(cluster.bootstrap());
            kq.ok("topics --create --topic t --partitions 1");
            kq.ok("produce --topic t", "plain\n");
            assertThat(kq.ok("topics --list")).isEqualTo("t\n");
        }
        assertThat(Files.readString(loaded))
                .contains("io.kq.broker.Node ")
                .doesNotContain(
                        "org.apache.avro",
                        "com.fasterxml",
                        "com.squareup",
                        "com.networknt",
                        "io.kq.schema.",
                        "io.kq.broker.schema.");
    }

    @Test
    void aBackupBringsSchemasBackWithoutReusingLaterIds() throws IOException {
        try (Cluster cluster = Cluster.start(directory.resolve("cluster"), 1)) {
            Kq kq = new Kq(cluster.bootstrap());
            kq.ok("schemas register --subject kept --type avro --file -", "'int'");
            kq.ok("cluster backup " + directory.resolve("backup"));
            kq.ok("schemas register --subject lost --type avro --file -", "'long'");
            NodeProcess node = cluster.node(0);
            node.close();
            Files.move(node.dataDirectory(), directory.resolve("lost-disk"));
            Ran restore =
                    Shell.in(directory)
                            .run(
                                    "kq server restore backup --execute --config "
                                            + node.configFile());
            assertThat(restore.exitCode()).as(restore.err()).isZero();
            cluster.startInJvmExcept();
            assertThat(kq.ok("schemas get --id 1")).isEqualTo("'int'\n");
            assertThat(kq.ok("schemas register --subject new --type avro --file -", "'null'"))
                    .startsWith("Schema 1000002 ");
        }
    }
}
