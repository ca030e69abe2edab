package io.kq.system;

import static io.kq.runtime.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.kq.client.ClientConfig;
import io.kq.client.KqAdmin;
import io.kq.client.admin.NewTopic;
import io.kq.client.admin.ProducerDescription;
import io.kq.client.admin.ReplicaDescription;
import io.kq.client.group.GroupOffset;
import io.kq.protocol.TopicPartition;
import io.kq.system.harness.Cluster;
import io.kq.system.harness.NodeProcess;
import io.kq.system.harness.Ran;
import io.kq.system.harness.Shell;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestInstance.Lifecycle;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What Kafka's admin client can do, kq's own client and command can do too, through any node. */
@Tag("rotation")
@TestInstance(Lifecycle.PER_CLASS)
class KafkaParityIT {

    private static final int NODES = 3;
    private static final TopicPartition WRITTEN = new TopicPartition("orders", 0);
    private static final TopicPartition OTHER = new TopicPartition("other", 0);

    private Cluster cluster;
    private Shell shell;
    private KqAdmin admin;

    @BeforeAll
    void start(@TempDir Path directory) throws IOException {
        cluster =
                Cluster.prepare(directory, NODES, Map.of("group.initial.rebalance.delay.ms", "0"));
        cluster.nodes().forEach(NodeProcess::start);
        cluster.nodes().forEach(NodeProcess::awaitReady);
        shell =
                Shell.in(Files.createDirectories(directory.resolve("home")))
                        .against(cluster)
                        .embeddingCommands();
        admin = KqAdmin.open(ClientConfig.of(cluster.bootstrap()));
        admin.createTopics(List.of(NewTopic.of("orders", 2), NewTopic.of("other", 1))).join();
        Map<String, Object> config = Map.of("bootstrap.servers", cluster.bootstrap());
        try (var producer =
                new KafkaProducer<>(config, new StringSerializer(), new StringSerializer())) {
            for (long timestamp : new long[] {2000, 3000, 1000}) {
                var _ = producer.send(new ProducerRecord<>("orders", 0, timestamp, "key", "value"));
            }
        }
    }

    @AfterAll
    void stop() {
        cluster.close();
        admin.close();
    }

    private Ran through(int node, String command) {
        return shell.run("kq " + command + " -b " + cluster.bootstrap().split(",", -1)[node]);
    }

    @Test
    void listsTheProducersOfAPartition() {
        assertThat(admin.listProducers(WRITTEN).join())
                .extracting(ProducerDescription::lastSequence)
                .containsExactly(2);
        for (int node = 0; node < NODES; node++) {
            assertThat(through(node, "describe-producers -t orders").out().lines().skip(1))
                    .singleElement()
                    .asString()
                    .matches("orders +0 +\\d+ +0 +2 +\\S+Z +-");
        }
        assertThat(through(0, "describe-producers -t orders --partition 9").err())
                .contains("PARTITION_NOT_FOUND");
    }

    @Test
    void listsTheReplicasOfEachBroker() {
        for (int broker = 0; broker < NODES; broker++) {
            List<ReplicaDescription> replicas = admin.listReplicas(broker, Set.of("orders")).join();
            assertThat(replicas)
                    .extracting(replica -> replica.sizeBytes() > 0)
                    .containsExactly(true, false);
            assertThat(Path.of(replicas.get(0).directory())).isDirectory();
        }
        assertThat(through(0, "replicas -o jsonl").out().lines()).hasSize(3 * NODES);
        assertThat(through(0, "replicas -t other --broker-list 2").out().lines().skip(1))
                .singleElement()
                .asString()
                .matches("2 +other +0 +0B +/.*");
        assertThat(through(0, "replicas --broker-list 9").err()).contains("BROKER_NOT_FOUND");
    }

    @Test
    void findsTheRecordWithTheLargestTimestamp() {
        for (int node = 0; node < NODES; node++) {
            assertThat(through(node, "offsets -t orders --time max-timestamp").out())
                    .isEqualTo("orders:0:1\n");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"classic", "consumer"})
    void tidiesAGroupThatHasAStaticMember(String protocol) {
        String group = protocol + "-group";
        admin.setGroupOffsets(
                        group, Map.of(WRITTEN, GroupOffset.of(1), OTHER, GroupOffset.of(0)), false)
                .join();
        joinAndStop(group, protocol);
        String groups = "groups --group " + group;

        assertThat(through(0, groups + " --delete-offsets --topic other").err())
                .contains("GROUP_NOT_EMPTY");
        assertThat(through(0, groups + " --delete-offsets --all-topics --allow-active").err())
                .contains("subscribes to topic 'orders'");
        assertThat(admin.describeGroup(group).join().offsets()).containsKeys(WRITTEN, OTHER);
        for (int node = 0; node < NODES; node++) {
            assertThat(
                            through(node, groups + " --delete-offsets --topic other --allow-active")
                                    .out())
                    .contains(node == 0 ? "Successful" : "No offset");
            assertThat(through(node, groups + " --remove-member two").err())
                    .contains("no static member two");
        }
        assertThat(admin.describeGroup(group).join().offsets())
                .containsKey(WRITTEN)
                .doesNotContainKey(OTHER);

        assertThat(through(0, groups + " --remove-member one").out())
                .isEqualTo("Removed one from group " + group + ".\n");
        assertThat(admin.describeGroup(group).join().members()).isEmpty();
    }

    /** A static member stays in its group after it has stopped. */
    private void joinAndStop(String group, String protocol) {
        Map<String, Object> config =
                Map.of(
                        "bootstrap.servers",
                        cluster.bootstrap(),
                        "group.id",
                        group,
                        "group.instance.id",
                        "one",
                        "group.protocol",
                        protocol,
                        "enable.auto.commit",
                        false);
        try (var consumer =
                new KafkaConsumer<>(config, new StringDeserializer(), new StringDeserializer())) {
            consumer.subscribe(List.of("orders"));
            eventually(
                    "an assignment",
                    () -> {
                        consumer.poll(Duration.ofMillis(50));
                        return !consumer.assignment().isEmpty();
                    });
        }
    }
}
