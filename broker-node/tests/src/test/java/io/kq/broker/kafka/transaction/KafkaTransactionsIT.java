package io.kq.broker.kafka.transaction;

import static io.kq.broker.kafka.transaction.TransactionalClients.transform;
import static io.kq.broker.kafka.transaction.TransactionalClients.write;
import static io.kq.runtime.Eventually.eventually;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kq.broker.kafka.testing.KafkaCluster;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.TransactionState;
import org.apache.kafka.clients.consumer.CloseOptions;
import org.apache.kafka.clients.consumer.CommitFailedException;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.ProducerFencedException;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Kafka's Java client on one node. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("smoke")
class KafkaTransactionsIT {

    private static final int LONG_TIMEOUT = 600_000;

    private KafkaCluster cluster;
    private TransactionalClients clients;

    @BeforeAll
    void start(@TempDir Path directory) {
        cluster =
                KafkaCluster.start(
                        directory,
                        1,
                        "coordination.shards=2",
                        "group.initial.rebalance.delay.ms=0");
        clients = new TransactionalClients(cluster);
    }

    @AfterAll
    void stop() {
        cluster.close();
    }

    private void awaitState(String id, TransactionState state) {
        try (Admin admin = cluster.admin()) {
            eventually(
                    id + " is " + state,
                    () ->
                            admin.describeTransactions(List.of(id)).description(id).get().state()
                                    == state);
        }
    }

    @Test
    void commitsAndAbortsWithAnEpochForEachTransaction() throws Exception {
        clients.createTopics(1, "outcomes");
        try (var producer = clients.producer("outcomes", LONG_TIMEOUT);
                Admin admin = cluster.admin()) {
            write(producer, "outcomes", List.of("a", "b"));
            producer.commitTransaction();
            write(producer, "outcomes", List.of("aborted", "aborted"));
            assertThat(admin.listTransactions().all().get())
                    .anyMatch(one ->
                            one.transactionalId().equals("outcomes")
                                    && one.state() == TransactionState.ONGOING);
            producer.abortTransaction();
            write(producer, "outcomes", List.of("c", "d"));
            producer.commitTransaction();

            assertThat(
                            admin.describeFeatures()
                                    .featureMetadata()
                                    .get()
                                    .finalizedFeatures()
                                    .get("transaction.version"))
                    .returns((short) 2, level -> level.maxVersionLevel());
            assertThat(
                            admin.describeTransactions(List.of("outcomes"))
                                    .description("outcomes")
                                    .get()
                                    .producerEpoch())
                    .isEqualTo(3);
        }
        assertThat(clients.readCommitted("outcomes")).containsExactlyInAnyOrder("a", "b", "c", "d");
    }

    @Test
    void aNewInstanceFencesTheOldOne() throws Exception {
        clients.createTopics(1, "fencing");
        try (var zombie = clients.producer("fencing", LONG_TIMEOUT)) {
            write(zombie, "fencing", List.of("zombie", "zombie"));
            try (var successor = clients.producer("fencing", LONG_TIMEOUT)) {
                write(successor, "fencing", List.of("a", "b"));
                assertThatThrownBy(zombie::commitTransaction)
                        .isInstanceOf(ProducerFencedException.class);
                successor.commitTransaction();
            }
        }
        assertThat(clients.readCommitted("fencing")).containsExactlyInAnyOrder("a", "b");
    }

    @Test
    @Tag("heavy")
    void aTransactionThatTimesOutIsAborted() throws Exception {
        clients.createTopics(1, "timeout");
        // The timeout starts before the coordinator's fsync, and the write must end within it.
        try (var producer = clients.producer("timeout", 3_000)) {
            write(producer, "timeout", List.of("late"));
            awaitState("timeout", TransactionState.COMPLETE_ABORT);
            assertThatThrownBy(producer::commitTransaction)
                    .isInstanceOf(ProducerFencedException.class);
        }
        assertThat(clients.readCommitted("timeout")).isEmpty();
    }

    @Test
    void aTransactionCompletesAfterOneOfItsTopicsIsDeleted() throws Exception {
        clients.createTopics(1, "kept", "deleted");
        try (var producer = clients.producer("deletion", LONG_TIMEOUT);
                Admin admin = cluster.admin()) {
            write(producer, "deleted", List.of("gone"));
            producer.send(new ProducerRecord<>("kept", "a".getBytes(UTF_8))).get();
            admin.deleteTopics(List.of("deleted")).all().get();
            producer.commitTransaction();
        }
        awaitState("deletion", TransactionState.COMPLETE_COMMIT);
        assertThat(clients.readCommitted("kept")).containsExactly("a");
    }

    @Test
    @Tag("heavy")
    void anOpenTransactionSurvivesARestart() throws Exception {
        clients.createTopics(1, "restart");
        try (var producer = clients.producer("restart", LONG_TIMEOUT)) {
            write(producer, "restart", List.of("a", "b"));
            cluster.stopNode(0);
            cluster.startNode(0);
            producer.send(new ProducerRecord<>("restart", "c".getBytes(UTF_8))).get();
            producer.commitTransaction();
        }
        assertThat(clients.readCommitted("restart")).containsExactlyInAnyOrder("a", "b", "c");
    }

    @ParameterizedTest
    @ValueSource(strings = {"classic", "consumer"})
    void transformsEachRecordOnceAlthoughAnInstanceDies(String protocol) throws Exception {
        String input = protocol + "-in";
        String output = protocol + "-out";
        List<String> values = IntStream.range(0, 12).mapToObj(Integer::toString).toList();
        clients.createTopics(1, input, output);
        int copied;
        try (var producer = clients.producer(protocol, LONG_TIMEOUT);
                var consumer = clients.member(protocol, protocol)) {
            write(producer, input, values);
            producer.commitTransaction();
            consumer.subscribe(List.of(input));
            copied = transform(consumer, producer, output);
            producer.commitTransaction();
            transform(consumer, producer, output);
            // Closing without a timeout sends no abort.
            producer.close(Duration.ZERO);
        }
        try (var producer = clients.producer(protocol, LONG_TIMEOUT);
                var consumer = clients.member(protocol, protocol)) {
            consumer.subscribe(List.of(input));
            while (copied < values.size()) {
                copied += transform(consumer, producer, output);
                producer.commitTransaction();
            }
        }
        assertThat(clients.readCommitted(output)).containsExactlyInAnyOrderElementsOf(values);
    }

    @Test
    void aConsumerThatLeftItsGroupCannotCommit() throws Exception {
        clients.createTopics(1, "left-in", "left-out");
        try (var producer = clients.producer("left", LONG_TIMEOUT);
                var consumer = clients.member("left", "classic")) {
            write(producer, "left-in", List.of("a"));
            producer.commitTransaction();
            consumer.subscribe(List.of("left-in"));
            transform(consumer, producer, "left-out");
            var former = consumer.groupMetadata();
            consumer.close(
                    CloseOptions.groupMembershipOperation(
                            CloseOptions.GroupMembershipOperation.LEAVE_GROUP));

            assertThatThrownBy(() ->
                            producer.sendOffsetsToTransaction(
                                    Map.of(
                                            new TopicPartition("left-in", 0),
                                            new OffsetAndMetadata(1)),
                                    former))
                    .isInstanceOf(CommitFailedException.class);
            producer.abortTransaction();
        }
        assertThat(clients.readCommitted("left-out")).isEmpty();
    }
}
