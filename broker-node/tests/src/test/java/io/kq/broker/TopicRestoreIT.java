package io.kq.broker;

import static io.kq.runtime.Eventually.eventually;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kq.broker.backup.StoredPoints;
import io.kq.client.ClientConfig;
import io.kq.client.KqAdmin;
import io.kq.client.admin.DeletedTopicDescription;
import io.kq.client.admin.TopicRestore;
import io.kq.log.remote.ObjectContent;
import io.kq.log.remote.ObjectStore;
import io.kq.log.remote.ObjectStoreException;
import io.kq.protocol.DeliveryTime;
import io.kq.protocol.OffsetRanges;
import io.kq.protocol.SharePosition;
import io.kq.runtime.Clock;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/** Topics come back with their applications: after a deletion, alone from a point, or all. */
@Tag("slow")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class TopicRestoreIT {
    private static final int JOBS = 50;
    private static final SharePosition ONE_WAITS =
            new SharePosition(0, OffsetRanges.of(1, JOBS + 1));

    private BackedUpNode node;
    private String address;
    private KqAdmin admin;

    @BeforeAll
    void start(@TempDir Path directory) throws Exception {
        node = new BackedUpNode(directory);
        try (Admin kafka = node.admin()) {
            address = "127.0.0.1:" + kafka.describeCluster().nodes().get().iterator().next().port();
        }
        admin = KqAdmin.open(ClientConfig.of(address));
        node.awaitPoint();
    }

    @AfterAll
    void stop() {
        admin.close();
        node.close();
    }

    @Test
    void aDeletedTopicReturnsWithItsPositionsAndNamesWhatWasNotUploaded() throws Exception {
        startApplications("mails");
        try (KafkaProducer<String, String> open = transaction("mails", 7)) {
            commit("ahead", "mails", JOBS + 5);
            admin.deleteTopic("mails").join();
            open.abortTransaction();
        }
        DeletedTopicDescription deleted = admin.deletedTopics().describe().join().get(0);
        assertThat(deleted.groupCount()).isEqualTo(3);
        assertThat(deleted.warnings()).singleElement().asString().contains("lost 7 of its offsets");

        admin.deletedTopics().restore(TopicRestore.of("mails")).join();

        assertApplicationsResume("mails", "mails");
        assertThat(committed("ahead", "mails")).isEqualTo(JOBS + 1);
    }

    @Test
    void oneTopicIsCopiedFromAPointBesideItsOriginal() throws Exception {
        startApplications("orders");
        List<String> then = node.read("orders");
        Instant at = point();
        send("orders", "bad", 3);
        commit("orders-app", "orders", JOBS + 4);
        try (Admin kafka = node.admin()) {
            kafka.deleteRecords(
                            Map.of(
                                    new TopicPartition("orders", 0),
                                    RecordsToDelete.beforeOffset(JOBS + 1)))
                    .all()
                    .get();
        }
        node.awaitPoint();

        TopicRestore restore = TopicRestore.of("orders").as("orders-then");
        UUID copy = copy(restore, at);
        assertThat(copy(restore, at)).as("a repeated copy").isEqualTo(copy);
        assertThatThrownBy(() -> copy(restore.as("orders"), at))
                .hasMessageContaining("already exists");
        assertThatThrownBy(() -> copy(TopicRestore.of("typo"), at))
                .hasMessageContaining("has no topic 'typo'");
        assertThatThrownBy(() -> copy(restore, Instant.EPOCH))
                .hasMessageContaining("The oldest is from");
        admin.deletedTopics().restore(restore.withTopicId(copy)).join();

        assertThat(node.read("orders-then")).isEqualTo(then);
        assertApplicationsResume("orders", "orders-then");
        assertThat(node.read("orders")).hasSize(3);
        assertThat(committed("orders-app", "orders")).isEqualTo(JOBS + 4);

        TopicRestore again = restore.as("orders-again");
        UUID beforePurge = copy(again, at);
        assertThatThrownBy(admin.purgeDeletedRecords("orders")::join)
                .hasMessageContainingAll("Nothing was purged", beforePurge.toString());
        assertThat(admin.purgeDeletedRecords("orders", /* force= */ true).join())
                .satisfiesExactly(
                        kept -> assertThat(kept).contains(beforePurge.toString()),
                        restored -> assertThat(restored).contains("Topic 'orders-then'"));
        UUID afterPurge = copy(again, at);
        assertThat(afterPurge).isNotEqualTo(beforePurge);
        admin.deletedTopics().restore(again.withTopicId(afterPurge)).join();
        send("orders-again", "next", 1);
        assertThat(node.read("orders-again")).containsExactly((JOBS + 1) + " 0=next");

        admin.deleteTopic("orders").join();
        admin.deletedTopics().purge("orders", Optional.empty()).join();
        assertThatThrownBy(() -> copy(TopicRestore.of("orders"), at))
                .hasMessageContaining("purged since");
    }

    @Test
    void aCopyRightAfterAPurgeLosesThePurgedRecordsToo() throws Exception {
        create("people");
        try (KafkaProducer<String, String> producer = node.producer(Map.of("linger.ms", 60_000))) {
            for (String name : List.of("forget-me", "keep-me")) {
                var _ = producer.send(new ProducerRecord<>("people", "k", name));
            }
        }
        Instant at = point();
        try (Admin kafka = node.admin()) {
            kafka.deleteRecords(
                            Map.of(
                                    new TopicPartition("people", 0),
                                    RecordsToDelete.beforeOffset(1)))
                    .all()
                    .get();
        }
        admin.purgeDeletedRecords("people").join();
        TopicRestore restore = TopicRestore.of("people").as("people-then");
        UUID copy = copy(restore, at);

        eventually("the record is erased", () -> lacks("forget-me"));
        admin.deletedTopics().restore(restore.withTopicId(copy)).join();
        assertThat(node.read("people-then")).containsExactly("1 k=keep-me");
    }

    private boolean lacks(String text) {
        try {
            return node.objectsWith(text).isEmpty();
        } catch (ObjectStoreException deletedSinceTheListing) {
            return false;
        }
    }

    @Test
    @Order(Integer.MAX_VALUE)
    void theClusterGoesBackInTimeAndListsItsLaterTopics() throws Exception {
        startApplications("jobs");
        String at = point().toString();
        create("later");
        send("later", "kept", 2);
        node.awaitPoint();
        admin.close();
        node.stop();

        String command = "restore --from-bucket --at " + at;
        assertThat(node.command(command))
                .contains("restore point " + at, "data directories aside", "deleted topics: later");
        assertThatThrownBy(() -> node.command(command + " --execute"))
                .hasMessageContaining("data from after the restore point");
        node.restore("--at", at);
        node.start();
        admin = KqAdmin.open(ClientConfig.of(address));

        assertApplicationsResume("jobs", "jobs");
        admin.deletedTopics().restore(TopicRestore.of("later")).join();
        assertThat(node.read("later")).containsExactly("0 0=kept", "1 1=kept");
    }

    /** A queue finishes all jobs but the first, which is for three days ahead. */
    private void startApplications(String topic) throws Exception {
        create(topic);
        try (Admin kafka = node.admin();
                KafkaProducer<String, String> producer = node.producer(Map.of())) {
            kafka.incrementalAlterConfigs(
                            Map.of(
                                    new ConfigResource(
                                            ConfigResource.Type.GROUP, topic + "-workers"),
                                    List.of(
                                            set("share.delivery.delay.ms", "0"),
                                            set("share.auto.offset.reset", "earliest"))))
                    .all()
                    .get();
            ProducerRecord<String, String> waiting = new ProducerRecord<>(topic, "waiting");
            waiting.headers()
                    .add(
                            DeliveryTime.HEADER,
                            DeliveryTime.format(
                                    Clock.system().epochMillis() + Duration.ofDays(3).toMillis()));
            producer.send(waiting).get();
        }
        send(topic, "done", JOBS);
        assertThat(work(topic + "-workers", topic, JOBS)).containsOnly("done");
        commit(topic + "-app", topic, 30);
    }

    private void assertApplicationsResume(String original, String topic) throws Exception {
        assertThat(committed(original + "-app", topic)).isEqualTo(30);
        send(topic, "new", 1);
        assertThat(admin.shareGroups().positions(original + "-workers").join())
                .containsEntry(new io.kq.protocol.TopicPartition(topic, 0), ONE_WAITS);
        assertThat(work(original + "-workers", topic, 1)).containsExactly("new");
    }

    private static AlterConfigOp set(String name, String value) {
        return new AlterConfigOp(new ConfigEntry(name, value), AlterConfigOp.OpType.SET);
    }

    /** On a slow machine a point is soon thinned out, so it is saved as a former cluster's. */
    private Instant point() throws ObjectStoreException {
        node.awaitPoint();
        ObjectStore store = node.store();
        StoredPoints.Name newest = new StoredPoints(store).list().get(0);
        store.put(
                new StoredPoints.Name("former", 1, newest.takenAtMillis()).key(),
                ObjectContent.of(store.get(newest.key())));
        return Instant.ofEpochMilli(newest.takenAtMillis());
    }

    private UUID copy(TopicRestore restore, Instant at) {
        return admin.deletedTopics().copyFromPoint(restore, at, fraction -> {}).join();
    }

    private void create(String topic) throws Exception {
        try (Admin kafka = node.admin()) {
            kafka.createTopics(List.of(new NewTopic(topic, 1, (short) 1))).all().get();
        }
    }

    private void send(String topic, String value, int count) throws Exception {
        try (KafkaProducer<String, String> producer = node.producer(Map.of())) {
            send(producer, topic, value, count);
        }
    }

    private static void send(
            KafkaProducer<String, String> producer, String topic, String value, int count)
            throws Exception {
        for (int i = 0; i < count; i++) {
            producer.send(new ProducerRecord<>(topic, Integer.toString(i), value)).get();
        }
    }

    /** Its records are not uploaded while it is open. */
    private KafkaProducer<String, String> transaction(String topic, int count) throws Exception {
        KafkaProducer<String, String> producer = node.producer(Map.of("transactional.id", topic));
        producer.initTransactions();
        producer.beginTransaction();
        send(producer, topic, "open", count);
        return producer;
    }

    private void commit(String group, String topic, long offset) throws Exception {
        try (Admin kafka = node.admin()) {
            kafka.alterConsumerGroupOffsets(
                            group,
                            Map.of(new TopicPartition(topic, 0), new OffsetAndMetadata(offset)))
                    .all()
                    .get();
        }
    }

    private long committed(String group, String topic) throws Exception {
        try (Admin kafka = node.admin()) {
            return requireNonNull(
                            kafka.listConsumerGroupOffsets(group)
                                    .partitionsToOffsetAndMetadata()
                                    .get()
                                    .get(new TopicPartition(topic, 0)))
                    .offset();
        }
    }

    /** Accepts at least this many jobs. */
    private List<String> work(String group, String topic, int count) {
        List<String> jobs = new ArrayList<>();
        Map<String, Object> config =
                Map.of("bootstrap.servers", address, "group.id", group, "fetch.max.wait.ms", 50);
        try (var worker =
                new KafkaShareConsumer<>(
                        config, new StringDeserializer(), new StringDeserializer())) {
            worker.subscribe(List.of(topic));
            eventually(
                    count + " jobs",
                    () -> {
                        worker.poll(Duration.ofMillis(50)).forEach(job -> jobs.add(job.value()));
                        return jobs.size() >= count;
                    });
            assertThat(worker.commitSync().values()).allMatch(Optional::isEmpty);
        }
        return jobs;
    }
}
