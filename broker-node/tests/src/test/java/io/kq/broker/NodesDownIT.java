package io.kq.broker;

import static io.kq.runtime.Eventually.eventually;
import static java.util.stream.Collectors.toSet;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kq.broker.kafka.testing.KafkaCluster;
import io.kq.metadata.image.MetadataImage;
import io.kq.protocol.ShareStateTopic;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.NotEnoughReplicasException;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * The rows of the availability table in docs/start/guarantees.md in which two of a partition's
 * three replicas and a minority of the voters are down together.
 */
@Tag("slow")
@Timeout(300)
class NodesDownIT {

    private static final String MIN_ISR_1 = "min-isr-1";
    private static final String MIN_ISR_2 = "min-isr-2";
    private static final List<String> TOPICS = List.of(MIN_ISR_1, MIN_ISR_2);

    @TempDir private Path directory;

    @SuppressWarnings("NullAway.Init") // each test starts its own
    private KafkaCluster cluster;

    @AfterEach
    void stop() {
        cluster.close();
    }

    @Test
    void fiveCombinedVotersContinueWithoutTwoNodes() throws Exception {
        start(5, 5, false);
        int controller = activeController();
        int other = (controller + 1) % 5;
        int survivor = (controller + 2) % 5;
        writeToAllReplicas(controller, other, survivor);

        cluster.stopWithoutDraining(List.of(controller, other));

        assertAvailable(survivor);
    }

    @Test
    void dedicatedControllersContinueWithoutTwoBrokersAndOneController() throws Exception {
        start(6, 3, true);
        writeToAllReplicas(3, 4, 5);

        try (Admin admin = Admin.create(clientConfig(5));
                var worker = worker(admin, 5)) {
            accept(worker, "before");
            assertThat(shareStateConfigs(5)).doesNotContainKey("flush");
            set(admin, new ConfigResource(ConfigResource.Type.TOPIC, MIN_ISR_1), "flush", "fsync");

            cluster.stopWithoutDraining(List.of(3, 4, activeController()));

            assertAvailable(5);
            accept(worker, "after");
            assertThat(shareStateConfigs(5)).containsEntry("flush", "fsync");
            // Kafka's client waits its whole timeout to close a session on a broker that is gone.
            worker.close(Duration.ofSeconds(1));
        }
    }

    private KafkaShareConsumer<String, String> worker(Admin admin, int node) throws Exception {
        set(
                admin,
                new ConfigResource(ConfigResource.Type.GROUP, "workers"),
                "share.auto.offset.reset",
                "earliest");
        Map<String, Object> config = clientConfig(node);
        config.put("group.id", "workers");
        var worker =
                new KafkaShareConsumer<>(
                        config, new StringDeserializer(), new StringDeserializer());
        worker.subscribe(List.of(MIN_ISR_1));
        return worker;
    }

    private static void accept(KafkaShareConsumer<String, String> worker, String value) {
        eventually(
                "the queue has confirmed '" + value + "'",
                () -> {
                    List<String> received = new ArrayList<>();
                    worker.poll(Duration.ofMillis(100)).forEach(one -> received.add(one.value()));
                    return received.contains(value)
                            && worker.commitSync().values().stream().allMatch(Optional::isEmpty);
                });
    }

    private static void set(Admin admin, ConfigResource resource, String key, String value)
            throws Exception {
        AlterConfigOp change =
                new AlterConfigOp(new ConfigEntry(key, value), AlterConfigOp.OpType.SET);
        admin.incrementalAlterConfigs(Map.of(resource, List.of(change))).all().get();
    }

    private Map<String, String> shareStateConfigs(int node) {
        MetadataImage image = cluster.node(node).node().requests().log().image();
        return image.topic(ShareStateTopic.NAME).orElseThrow().configs();
    }

    private void start(int nodeCount, int voters, boolean dedicated) {
        cluster =
                KafkaCluster.start(
                        directory,
                        nodeCount,
                        voters,
                        id ->
                                List.of(
                                        "process.roles="
                                                + (dedicated && id < voters
                                                        ? "controller"
                                                        : "auto"),
                                        "min.insync.replicas=1",
                                        "group.initial.rebalance.delay.ms=0",
                                        // A slow machine must not drop the survivor from an ISR too
                                        // early.
                                        "broker.session.timeout=6s"));
    }

    private int activeController() throws Exception {
        try (Admin admin = Admin.create(clientConfig(0))) {
            return admin.describeMetadataQuorum().quorumInfo().get().leaderId();
        }
    }

    /**
     * One topic will need an election. The survivor leads the other from the start, because a new
     * leader below min ISR may not know its high watermark (rule 15).
     */
    private void writeToAllReplicas(int first, int second, int survivor) throws Exception {
        try (Admin admin = Admin.create(clientConfig(survivor));
                var producer = producer(survivor, Map.of())) {
            List<NewTopic> topics =
                    List.of(
                            topic(MIN_ISR_1, List.of(first, second, survivor), 1),
                            topic(MIN_ISR_2, List.of(survivor, first, second), 2));
            admin.createTopics(topics).all().get();
            for (String topic : TOPICS) {
                producer.send(new ProducerRecord<>(topic, "before")).get();
            }
            awaitIsr(admin, Set.of(first, second, survivor));
        }
    }

    private void assertAvailable(int survivor) throws Exception {
        try (Admin admin = Admin.create(clientConfig(survivor))) {
            awaitIsr(admin, Set.of(survivor));
            admin.createTopics(List.of(topic("new", List.of(survivor), 1))).all().get();
        }
        try (var producer = producer(survivor, Map.of("enable.idempotence", false, "retries", 0))) {
            assertThatThrownBy(producer.send(new ProducerRecord<>(MIN_ISR_2, "rejected"))::get)
                    .hasCauseInstanceOf(NotEnoughReplicasException.class);
        }
        try (var producer = producer(survivor, Map.of("transactional.id", "writer"))) {
            producer.initTransactions();
            producer.beginTransaction();
            producer.send(new ProducerRecord<>(MIN_ISR_1, "after")).get();
            producer.commitTransaction();
        }
        assertThat(consumeAndCommit(survivor, 3))
                .containsExactlyInAnyOrder(
                        "min-isr-1 before", "min-isr-1 after", "min-isr-2 before");
    }

    private List<String> consumeAndCommit(int node, int count) {
        Map<String, Object> config = clientConfig(node);
        config.put("group.id", "readers");
        config.put("auto.offset.reset", "earliest");
        config.put("isolation.level", "read_committed");
        List<String> read = new ArrayList<>();
        try (var consumer =
                new KafkaConsumer<>(config, new StringDeserializer(), new StringDeserializer())) {
            consumer.subscribe(TOPICS);
            eventually(
                    "the group has read " + count + " records",
                    () -> {
                        consumer.poll(Duration.ofMillis(100))
                                .forEach(one -> read.add(one.topic() + " " + one.value()));
                        return read.size() >= count;
                    });
            consumer.commitSync();
        }
        return read;
    }

    private static void awaitIsr(Admin admin, Set<Integer> members) {
        eventually(
                "the ISRs are " + members,
                () ->
                        admin.describeTopics(TOPICS).allTopicNames().get().values().stream()
                                .map(topic -> topic.partitions().get(0).isr())
                                .map(isr -> isr.stream().map(node -> node.id()).collect(toSet()))
                                .allMatch(members::equals));
    }

    private static NewTopic topic(String name, List<Integer> replicas, int minIsr) {
        return new NewTopic(name, Map.of(0, replicas))
                .configs(Map.of("min.insync.replicas", Integer.toString(minIsr)));
    }

    private KafkaProducer<String, String> producer(int node, Map<String, Object> overrides) {
        Map<String, Object> config = clientConfig(node);
        config.putAll(overrides);
        return new KafkaProducer<>(config, new StringSerializer(), new StringSerializer());
    }

    private Map<String, Object> clientConfig(int node) {
        String address = cluster.node(node).node().addresses().client().toString();
        return new HashMap<>(Map.of("bootstrap.servers", address));
    }
}
