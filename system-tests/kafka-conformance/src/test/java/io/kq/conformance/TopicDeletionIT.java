package io.kq.conformance;

import static io.kq.runtime.Eventually.eventually;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewPartitionReassignment;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.errors.TopicDeletionDisabledException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;
import org.apache.kafka.common.test.ClusterInstance;
import org.apache.kafka.common.test.api.ClusterConfigProperty;
import org.apache.kafka.common.test.api.ClusterTest;
import org.apache.kafka.common.test.api.ClusterTestDefaults;
import org.junit.jupiter.api.AfterEach;

/**
 * The cases of Kafka's {@code DeleteTopicTest} and {@code ProducerSendWhileDeletionTest} that call
 * its log manager. These use the admin client, and look for replicas in the data directories.
 */
@ClusterTestDefaults(
        brokers = 3,
        serverProperties = @ClusterConfigProperty(key = "log.cleaner.backoff.ms", value = "100"))
class TopicDeletionIT {

    private static final String TOPIC = "orders";
    private static final TopicPartition PARTITION = new TopicPartition(TOPIC, 0);
    private static final List<Integer> ALL = List.of(0, 1, 2);

    private final ClusterInstance cluster;
    private final Admin admin;
    private final Producer<byte[], byte[]> producer;

    TopicDeletionIT(ClusterInstance cluster) {
        this.cluster = cluster;
        this.admin = cluster.admin();
        this.producer = cluster.producer(Map.of("linger.ms", 0));
    }

    @AfterEach
    void closeClients() {
        producer.close(Duration.ZERO);
        admin.close(Duration.ZERO);
    }

    private Uuid create(List<Integer> replicas, Map<String, String> configs) throws Exception {
        NewTopic topic = new NewTopic(TOPIC, Map.of(0, replicas)).configs(configs);
        return admin.createTopics(List.of(topic)).topicId(TOPIC).get();
    }

    /** Returns once each of the replicas has a record on its disk. */
    private Uuid createWithRecord(List<Integer> replicas) throws Exception {
        Uuid id = create(replicas, Map.of());
        assertThat(send()).isZero();
        awaitReplicasOn(id, replicas);
        return id;
    }

    private long send() throws Exception {
        return producer.send(new ProducerRecord<>(TOPIC, 0, "key".getBytes(UTF_8), new byte[3000]))
                .get()
                .offset();
    }

    private KafkaFuture<Void> delete(String topic) {
        return admin.deleteTopics(List.of(topic)).all();
    }

    private KafkaFuture<Void> reassign(List<Integer> replicas) {
        return admin.alterPartitionReassignments(
                        Map.of(PARTITION, Optional.of(new NewPartitionReassignment(replicas))))
                .all();
    }

    private KafkaFuture<Void> addPartitions() {
        return admin.createPartitions(Map.of(TOPIC, NewPartitions.increaseTo(3))).all();
    }

    private TopicDescription describe() throws Exception {
        return admin.describeTopics(List.of(TOPIC)).allTopicNames().get().get(TOPIC);
    }

    private void awaitReplicasOn(Uuid topicId, List<Integer> brokers) {
        eventually(
                "the topic has files on exactly the brokers " + brokers,
                () -> brokersWithFiles(topicId).equals(Set.copyOf(brokers)));
    }

    private Set<Integer> brokersWithFiles(Uuid topicId) throws IOException {
        String prefix =
                new UUID(topicId.getMostSignificantBits(), topicId.getLeastSignificantBits()) + "-";
        Set<Integer> brokers = new TreeSet<>();
        for (int id : cluster.brokerIds()) {
            Path partitions =
                    Path.of(cluster.brokers().get(id).config().logDirs().get(0), "partitions");
            if (Files.isDirectory(partitions)) {
                try (Stream<Path> files = Files.list(partitions)) {
                    if (files.anyMatch(file -> file.getFileName().toString().startsWith(prefix))) {
                        brokers.add(id);
                    }
                }
            }
        }
        return brokers;
    }

    private static void assertUnknownTopic(KafkaFuture<?> result) {
        assertThatThrownBy(result::get).hasCauseInstanceOf(UnknownTopicOrPartitionException.class);
    }

    @ClusterTest
    void recreatedTopicHasAnotherIdAndItsProducerStartsAtZero() throws Exception {
        Uuid first = createWithRecord(ALL);
        assertThat(send()).isEqualTo(1);

        delete(TOPIC).get();
        awaitReplicasOn(first, List.of());

        assertThat(createWithRecord(ALL)).isNotEqualTo(first);
        assertThat(send()).isEqualTo(1);
    }

    /** The producer has seen a higher leader epoch than the new topic has. */
    @ClusterTest
    void producerRecreatesATopicThatWasDeletedAfterALeaderChange() throws Exception {
        Uuid first = createWithRecord(List.of(0));
        reassign(List.of(1)).get();
        awaitReplicasOn(first, List.of(1));
        assertThat(send()).isEqualTo(1);

        delete(TOPIC).get();
        awaitReplicasOn(first, List.of());

        assertThat(send()).isZero();
        assertThat(describe().topicId()).isNotEqualTo(first);
    }

    @ClusterTest
    void deletingAnUnknownTopicLeavesTheOthers() throws Exception {
        Uuid id = createWithRecord(ALL);

        assertUnknownTopic(delete("order"));

        assertThat(send()).isEqualTo(1);
        awaitReplicasOn(id, ALL);
    }

    @ClusterTest
    void compactedTopicIsDeleted() throws Exception {
        Uuid id =
                create(
                        ALL,
                        Map.of(
                                "cleanup.policy", "compact",
                                "segment.bytes", "4096",
                                "min.cleanable.dirty.ratio", "0"));
        for (int i = 0; i < 10; i++) {
            send();
        }
        try (Consumer<byte[], byte[]> consumer = cluster.consumer()) {
            consumer.assign(List.of(PARTITION));
            eventually(
                    "the cleaner has removed the first record",
                    () -> {
                        consumer.seek(PARTITION, 0);
                        var records = consumer.poll(Duration.ofSeconds(1)).records(PARTITION);
                        return !records.isEmpty() && records.get(0).offset() > 0;
                    });
        }

        delete(TOPIC).get();

        awaitReplicasOn(id, List.of());
    }

    @ClusterTest
    void followerThatMissedTheDeletionDeletesItsReplicaWhenItReturns() throws Exception {
        Uuid id = createWithRecord(ALL);
        cluster.shutdownBroker(2);

        delete(TOPIC).get();
        awaitReplicasOn(id, List.of(2));
        assertUnknownTopic(reassign(List.of(1, 0)));
        assertUnknownTopic(addPartitions());
        cluster.startBroker(2);

        awaitReplicasOn(id, List.of());
        assertThat(admin.listTopics().names().get()).doesNotContain(TOPIC);
    }

    @ClusterTest
    void deletionEndsAReassignmentAndCoversAddedPartitions() throws Exception {
        Uuid id = createWithRecord(List.of(0, 1));
        // Its target is down, so the reassignment cannot finish.
        cluster.shutdownBroker(2);
        reassign(List.of(0, 2)).get();
        addPartitions().get();
        assertThat(admin.listPartitionReassignments().reassignments().get())
                .containsOnlyKeys(PARTITION);

        delete(TOPIC).get();
        cluster.startBroker(2);
        cluster.waitForReadyBrokers();

        assertThat(admin.listPartitionReassignments().reassignments().get()).isEmpty();
        awaitReplicasOn(id, List.of());
    }

    @ClusterTest(
            brokers = 1,
            serverProperties = @ClusterConfigProperty(key = "delete.topic.enable", value = "false"))
    void topicStaysIfDeletionIsDisabled() throws Exception {
        Uuid id = createWithRecord(List.of(0));

        assertThatThrownBy(delete(TOPIC)::get)
                .hasCauseInstanceOf(TopicDeletionDisabledException.class);

        assertThat(describe().topicId()).isEqualTo(id);
        assertThat(send()).isEqualTo(1);
    }
}
