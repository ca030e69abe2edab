package io.kq.broker;

import static io.kq.runtime.Eventually.eventually;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.kq.log.LogConfig;
import io.kq.log.LogStore;
import io.kq.log.LogStoreConfig;
import io.kq.log.PartitionLog;
import io.kq.runtime.Clock;
import io.kq.runtime.FreePorts;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.function.Consumer;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Elections that may lose records, on brokers 1 and 2 with voter 0. */
class UncleanElectionIT {

    private static final String KEY = "unclean.leader.election.enable";
    private static final String TOPIC = "t";

    private Path directory;
    private InJvmNode voter;
    private Admin admin;
    private Producer<String, String> producer;

    @BeforeEach
    void start(@TempDir Path temporary) {
        directory = temporary;
        voter = InJvmNode.start(directory.resolve("0"), "admin.listener=127.0.0.1:0");
        Map<String, Object> config =
                Map.of("bootstrap.servers", voter.node().addresses().client().toString());
        admin = Admin.create(config);
        producer = new KafkaProducer<>(config, new StringSerializer(), new StringSerializer());
    }

    @AfterEach
    void stop() {
        producer.close(Duration.ZERO);
        admin.close();
        voter.close();
        assertThat(voter.faults()).isEmpty();
    }

    @Test
    void outOfSyncReplicaLeadsAndTheFormerLeaderTruncates() throws Exception {
        try (InJvmNode last = startBroker(2, 0)) {
            try (InJvmNode first = startBroker(1, 0)) {
                admin.createTopics(List.of(new NewTopic(TOPIC, Map.of(0, List.of(2, 1)))))
                        .all()
                        .get();
                assertThat(produce("kept")).isZero();
                assertThat(first.faults()).isEmpty();
            }
            assertThat(produce("lost")).isEqualTo(1);
            assertThat(last.faults()).isEmpty();
        }
        int adminPort = FreePorts.next();
        try (InJvmNode outOfSync = startBroker(1, adminPort)) {
            enableForAllBrokers();

            assertThat(produce("new")).isEqualTo(1);

            eventually(
                    "it is counted",
                    () -> metrics(adminPort).contains("kq_replication_unclean_elections_total 1"));
            try (InJvmNode former = startBroker(2, 0)) {
                eventually("both are in sync", () -> isrSize() == 2);
                assertThat(former.faults()).isEmpty();
            }
            assertThat(outOfSync.faults()).isEmpty();
        }
        withLogOf(1, log -> assertThat(log.history().mark().completeEpoch()).isPositive());
        withLogOf(2, log -> assertThat(log.history().mark().acceptedEpoch()).isPositive());
    }

    @Test
    void theLongestLogLeadsWithoutTheRecordsThatAShorterOneHasDeleted() throws Exception {
        try (InJvmNode last = startBroker(2, 0);
                InJvmNode first = startBroker(1, 0)) {
            admin.createTopics(List.of(new NewTopic(TOPIC, Map.of(0, List.of(2, 1))))).all().get();
            for (int i = 0; i < 8; i++) {
                assertThat(produce("" + i)).isEqualTo(i);
            }
            assertThat(isrSize()).isEqualTo(2);
            assertThat(first.faults()).isEmpty();
            assertThat(last.faults()).isEmpty();
        }
        // The last member's volume is now like a copy taken between a deletion and a write.
        withLogOf(
                2,
                log -> {
                    log.truncateTo(7);
                    log.deleteRecords(6);
                });
        Files.delete(dataOf(2).resolve("broker-epoch"));

        try (InJvmNode longer = startBroker(1, 0);
                InJvmNode restored = startBroker(2, 0)) {
            eventually("both are in sync", () -> isrSize() == 2);

            assertThat(offset(OffsetSpec.earliest())).isEqualTo(6);
            assertThat(offset(OffsetSpec.latest())).isEqualTo(8);
            assertThat(longer.faults()).isEmpty();
            assertThat(restored.faults()).isEmpty();
        }
    }

    private Path dataOf(int broker) {
        return directory.resolve(Integer.toString(broker));
    }

    /** Opens the only log of a stopped broker. */
    private void withLogOf(int broker, Consumer<PartitionLog> use) {
        try (LogStore store =
                LogStore.open(
                        dataOf(broker),
                        LogStoreConfig.defaults(),
                        Clock.system(),
                        (where, e) -> {})) {
            use.accept(
                    store.open(store.partitions().iterator().next(), TOPIC, LogConfig.defaults()));
        }
    }

    private long offset(OffsetSpec which) throws InterruptedException, ExecutionException {
        TopicPartition partition = new TopicPartition(TOPIC, 0);
        return admin.listOffsets(Map.of(partition, which))
                .partitionResult(partition)
                .get()
                .offset();
    }

    private InJvmNode startBroker(int id, int adminPort) {
        return InJvmNode.start(
                dataOf(id),
                "node.id=" + id,
                "admin.listener=127.0.0.1:" + adminPort,
                "drain.timeout=1s",
                "metadata.peers=0@" + voter.node().addresses().node());
    }

    private void enableForAllBrokers() throws InterruptedException, ExecutionException {
        AlterConfigOp enable =
                new AlterConfigOp(new ConfigEntry(KEY, "true"), AlterConfigOp.OpType.SET);
        admin.incrementalAlterConfigs(
                        Map.of(new ConfigResource(ConfigResource.Type.BROKER, ""), List.of(enable)))
                .all()
                .get();

        ConfigResource topic = new ConfigResource(ConfigResource.Type.TOPIC, TOPIC);
        ConfigEntry described =
                requireNonNull(admin.describeConfigs(List.of(topic)).all().get().get(topic))
                        .get(KEY);
        assertThat(described.value()).isEqualTo("true");
        assertThat(described.source())
                .isEqualTo(ConfigEntry.ConfigSource.DYNAMIC_DEFAULT_BROKER_CONFIG);
    }

    private long produce(String value) throws InterruptedException, ExecutionException {
        return producer.send(new ProducerRecord<>(TOPIC, value)).get().offset();
    }

    private int isrSize() throws InterruptedException, ExecutionException {
        return requireNonNull(admin.describeTopics(List.of(TOPIC)).allTopicNames().get().get(TOPIC))
                .partitions()
                .get(0)
                .isr()
                .size();
    }

    private static String metrics(int adminPort) throws IOException, InterruptedException {
        HttpRequest request =
                HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + adminPort + "/metrics"))
                        .build();
        return HttpClient.newHttpClient().send(request, BodyHandlers.ofString()).body();
    }
}
