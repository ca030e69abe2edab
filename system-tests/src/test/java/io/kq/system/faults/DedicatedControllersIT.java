package io.kq.system.faults;

import static io.kq.runtime.Eventually.eventually;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.kq.client.ClientConfig;
import io.kq.client.KqAdmin;
import io.kq.client.KqTransactionalProducer;
import io.kq.protocol.schema.NewSchema;
import io.kq.protocol.schema.RegistryRecord;
import io.kq.protocol.schema.SchemaDefinition;
import io.kq.protocol.schema.SchemaType;
import io.kq.system.check.HistoryCheck;
import io.kq.system.check.Verdict;
import io.kq.system.driver.ClientProfile;
import io.kq.system.driver.Clients;
import io.kq.system.driver.Plan;
import io.kq.system.driver.Workload;
import io.kq.system.harness.Cluster;
import io.kq.system.harness.ClusterUnderLoad;
import io.kq.system.harness.EmbeddedCli;
import io.kq.system.harness.NodeProcess;
import io.kq.system.history.Event.Acks;
import io.kq.system.history.Event.Mark;
import io.kq.system.transactions.NativeClients;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.GroupListing;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Three controllers and three brokers, replication factor 3 and {@code min.insync.replicas=1}. Each
 * pair of brokers is killed while clients of both protocols run.
 */
@Tag("slow")
@Timeout(900)
class DedicatedControllersIT {

    private static final Duration TIMEOUT = ClusterUnderLoad.TIMEOUT;
    private static final String TRANSACTIONS = "transactions";
    private static final int ACKNOWLEDGED_MIN = 100;

    /** A slow machine must not drop the survivor from an ISR just before the others are killed. */
    private static final Map<String, String> PATIENT =
            Map.of(
                    "broker.session.timeout",
                    "15s",
                    "replica.lag.time.max",
                    "30s",
                    "metadata.election.timeout",
                    "2s");

    @TempDir private Path directory;

    private final Map<String, Workload> workloads = new TreeMap<>();
    private final Map<Integer, SchemaDefinition> schemas = new TreeMap<>();
    private final List<String> committed = new ArrayList<>();
    private Cluster cluster;
    private List<NodeProcess> controllers;
    private List<NodeProcess> brokers;
    private EmbeddedCli kq;
    private KqAdmin admin;

    @BeforeEach
    void prepare() {
        cluster = Cluster.prepare(directory.resolve("cluster"), 6, PATIENT);
        controllers = cluster.nodes().subList(0, 3);
        brokers = cluster.nodes().subList(3, 6);
        controllers.forEach(node -> node.set("process.roles", "controller"));
        kq = EmbeddedCli.against(cluster);
        admin = KqAdmin.open(ClientConfig.of(cluster.bootstrap()));
    }

    @AfterEach
    void close() {
        workloads.values().forEach(Workload::close);
        admin.close();
        cluster.close();
    }

    @Test
    void clientsContinueWithAnyTwoBrokersDeadAndLoseNothing() throws Exception {
        controllers.forEach(NodeProcess::startInJvm);
        controllers.forEach(NodeProcess::awaitReady);
        awaitHealthy();
        assertThat(kq.run(List.of("topics", "--create", "--topic", "early"), "").err())
                .contains("only 0 broker(s) are registered");

        cluster.startDeadNodes();
        awaitHealthy();
        kq.output(
                "topics", "--create", "--topic", TRANSACTIONS, "--config", "min.insync.replicas=1");
        registerSchema();
        kq.output(
                "configs",
                "--alter",
                "--topic",
                RegistryRecord.TOPIC,
                "--add-config",
                "min.insync.replicas=1");
        startWorkload("grpc", Clients.GRPC);
        startWorkload("kafka", KafkaClients.COOPERATIVE);
        awaitProgress();

        for (NodeProcess survivor : brokers) {
            survive(survivor);
        }

        assertNothingIsLost();
    }

    /** Only a broker that a later round kills has to be a process. */
    private void restart(List<NodeProcess> victims, NodeProcess survivor) {
        List<NodeProcess> laterSurvivors =
                brokers.subList(brokers.indexOf(survivor) + 1, brokers.size());
        for (NodeProcess victim : victims) {
            if (laterSurvivors.stream().anyMatch(later -> later.id() != victim.id())) {
                victim.start();
            } else {
                victim.startInJvm();
            }
        }
        victims.forEach(NodeProcess::awaitReady);
    }

    /** Clients are given only the brokers' addresses. */
    private List<String> bootstrap() {
        return brokers.stream().map(NodeProcess::address).toList();
    }

    private void startWorkload(String topic, Clients clients) {
        Plan plan =
                new Plan(
                        bootstrap(),
                        topic,
                        3,
                        3,
                        1,
                        List.of(),
                        Map.of(),
                        List.of(Acks.ALL, Acks.ALL),
                        Duration.ofMillis(500),
                        TIMEOUT,
                        ClientProfile.PLAIN);
        Workload workload = new Workload(plan, clients, history(topic));
        workloads.put(topic, workload);
        workload.start();
    }

    private void survive(NodeProcess survivor) throws Exception {
        awaitHealthy();
        List<NodeProcess> victims =
                brokers.stream().filter(node -> node.id() != survivor.id()).toList();
        mark(Mark.FAULT, "kill -9 of all brokers but " + survivor.id());
        victims.forEach(NodeProcess::kill);
        eventually(
                "broker " + survivor.id() + " leads every partition",
                TIMEOUT,
                () ->
                        workloads.keySet().stream()
                                .flatMap(topic ->
                                        admin.describeTopic(topic).join().partitions().stream())
                                .allMatch(partition -> partition.leader() == survivor.id()));
        mark(Mark.BIT, "broker " + survivor.id() + " leads every partition");

        awaitProgress();
        commitTransactions(survivor);
        registerSchema();
        try (Admin kafka = Admin.create(Map.of("bootstrap.servers", survivor.address()))) {
            assertThat(kafka.listGroups().all().get())
                    .extracting(GroupListing::groupId)
                    .containsAll(workloads.keySet());
        }

        restart(victims, survivor);
        mark(Mark.HEALED, "all brokers run");
        awaitProgress();
    }

    private void mark(Mark mark, String text) {
        workloads.values().forEach(workload -> workload.mark(mark, -1, text));
    }

    private void awaitProgress() {
        require("writes", workload -> workload.awaitWrites(TIMEOUT));
        require("commits", workload -> workload.awaitCommits(TIMEOUT));
        require("offset queries", workload -> workload.awaitOffsets(TIMEOUT));
        require("metadata changes", workload -> workload.awaitChange(TIMEOUT));
    }

    private void require(String what, Predicate<Workload> happens) {
        workloads.forEach((topic, workload) ->
                assertThat(happens.test(workload))
                        .as("%s of %s: %s", what, topic, workload.state())
                        .isTrue());
    }

    /** This includes full ISRs. */
    private void awaitHealthy() {
        eventually("HEALTHY", TIMEOUT, () -> admin.health().join().healthy());
    }

    /** The producers are new, so they find their coordinators while the brokers are dead. */
    private void commitTransactions(NodeProcess survivor) {
        try (NativeClients clients = new NativeClients(survivor.address());
                KqTransactionalProducer producer = clients.producer("grpc")) {
            NativeClients.write(producer, TRANSACTIONS, "grpc-" + survivor.id());
            producer.commitTransaction();
            committed.add("grpc-" + survivor.id());
        }
        Map<String, Object> settings =
                Map.of("bootstrap.servers", survivor.address(), "transactional.id", "kafka");
        try (KafkaProducer<String, String> producer =
                new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer())) {
            producer.initTransactions();
            producer.beginTransaction();
            var _ = producer.send(new ProducerRecord<>(TRANSACTIONS, "kafka-" + survivor.id()));
            producer.commitTransaction();
            committed.add("kafka-" + survivor.id());
        }
    }

    private void registerSchema() {
        String subject = "s" + schemas.size();
        SchemaDefinition schema =
                SchemaDefinition.of(SchemaType.JSON, "{\"title\":\"" + subject + "\"}");
        // A new leader first loads the schema libraries, which can outlast one call on a busy
        // machine. Registering a schema again returns the same id.
        AtomicInteger registered = new AtomicInteger();
        eventually(
                subject + " is registered",
                TIMEOUT,
                () -> {
                    registered.set(
                            admin.schemas().register(NewSchema.of(subject, schema)).join().id());
                    return true;
                });
        int id = registered.get();
        assertThat(schemas.put(id, schema)).as("an earlier schema with id " + id).isNull();
    }

    private void assertNothingIsLost() throws IOException {
        awaitHealthy();
        schemas.forEach(
                (id, schema) -> assertThat(admin.schemas().schema(id).join()).isEqualTo(schema));
        String consumed =
                kq.output(
                        "consume",
                        "--topic",
                        TRANSACTIONS,
                        "--from-beginning",
                        "--until-end",
                        "--isolation-level",
                        "read_committed");
        assertThat(consumed.lines()).containsExactlyElementsOf(committed);
        require("the final read", Workload::finish);
        assertThat(admin.describeCluster().join().brokers().subList(0, 3))
                .allMatch(node -> node.replicaCount() == 0);
        brokers.forEach(NodeProcess::stop);
        for (String topic : workloads.keySet()) {
            checkHistory(topic);
        }
    }

    private void checkHistory(String topic) throws IOException {
        Map<Integer, Path> dumps = new TreeMap<>();
        for (NodeProcess node : brokers) {
            String dump =
                    kq.output(
                            "inspect",
                            node.dataDirectory().toString(),
                            "--topic",
                            topic,
                            "--records",
                            "-o",
                            "jsonl");
            dumps.put(node.id(), Files.writeString(directory.resolve(topic + node.id()), dump));
        }
        Verdict verdict = HistoryCheck.check(history(topic), dumps, ACKNOWLEDGED_MIN);
        ByteArrayOutputStream report = new ByteArrayOutputStream();
        verdict.print(new PrintStream(report, true, UTF_8));
        System.out.print(report.toString(UTF_8));
        assertThat(verdict.exitCode()).as(report.toString(UTF_8)).isZero();
    }

    private Path history(String topic) {
        return directory.resolve(topic + ".jsonl");
    }
}
