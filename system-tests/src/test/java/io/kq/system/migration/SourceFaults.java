package io.kq.system.migration;

import static io.kq.runtime.Eventually.eventually;
import static io.kq.system.migration.Credentials.succeed;
import static org.assertj.core.api.Assertions.assertThat;

import io.kq.system.harness.Shell;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringSerializer;

/** Faults of Kafka during a migration. The shell's commands reach kq at {@code kqAddress}. */
record SourceFaults(Shell shell, ThreeBrokers brokers, String kqAddress) {

    private static final Duration TIMEOUT = Duration.ofMinutes(2);
    private static final TopicPartition MOVED = new TopicPartition("moved", 0);

    private static Admin admin(String address) {
        return Admin.create(Map.of("bootstrap.servers", address));
    }

    /** Interrupts the copy in a transaction, until Streams has purged what followed. */
    void purgePastTheCopy() throws Exception {
        try (Admin kafka = admin(brokers.address(1));
                Admin kq = admin(kqAddress)) {
            TopicPartition purged = new TopicPartition("counter-events-repartition", 0);
            eventually(
                    "the copy is paused in a transaction",
                    TIMEOUT,
                    () -> {
                        succeed(shell, "kq mirror resume old");
                        eventually("a transaction is open", () -> hasOpenTransaction(kq, purged));
                        succeed(shell, "kq mirror pause old");
                        return hasOpenTransaction(kq, purged);
                    });
            long copied = offset(kq, purged, OffsetSpec.latest());
            eventually(
                    "Streams has purged uncopied records",
                    TIMEOUT,
                    () -> offset(kafka, purged, OffsetSpec.earliest()) > copied + 5);
            succeed(shell, "kq mirror resume old");
            eventually(
                    "the copy continues",
                    () -> offset(kq, purged, OffsetSpec.earliest()) > copied + 5);
        }
    }

    private static boolean hasOpenTransaction(Admin admin, TopicPartition partition)
            throws Exception {
        return admin
                .describeProducers(List.of(partition))
                .partitionResult(partition)
                .get()
                .activeProducers()
                .stream()
                .anyMatch(one -> one.currentTransactionStartOffset().isPresent());
    }

    private static long offset(Admin admin, TopicPartition partition, OffsetSpec which)
            throws Exception {
        return admin.listOffsets(Map.of(partition, which))
                .partitionResult(partition)
                .get()
                .offset();
    }

    /** The mirror's only bootstrap address is a leader that is replaced without knowing it. */
    void promotePastAStaleLeader() throws Exception {
        try (Admin kafka = admin(brokers.address(1));
                Admin kq = admin(kqAddress)) {
            kafka.createTopics(List.of(new NewTopic(MOVED.topic(), Map.of(0, List.of(3, 1)))))
                    .all()
                    .get();
            write(100);
            Files.writeString(
                    shell.directory().resolve("mirrors/stale.properties"),
                    "bootstrap.servers=" + brokers.address(3));
            succeed(shell, "kq mirror create stale --topic moved --group readers");
            eventually(
                    "the first records are copied",
                    () -> offset(kq, MOVED, OffsetSpec.latest()) == 100);

            brokers.cutOffController();
            eventually("Kafka has fenced both brokers", TIMEOUT, () -> brokersKnownTo(1) == 1);
            write(400);
            assertThat(brokersKnownTo(3)).as("in the stale metadata").isEqualTo(3);

            succeed(shell, "kq mirror promote stale");
            assertThat(offset(kq, MOVED, OffsetSpec.latest())).isEqualTo(500);
        }
    }

    /** A new client's metadata come from its bootstrap address. */
    private int brokersKnownTo(int id) {
        try (var producer = producer(id)) {
            return (int)
                    Stream.of(producer.partitionsFor("orders").get(0).replicas())
                            .filter(node -> !node.isEmpty())
                            .count();
        }
    }

    private KafkaProducer<String, String> producer(int brokerId) {
        return new KafkaProducer<>(
                Map.of("bootstrap.servers", brokers.address(brokerId)),
                new StringSerializer(),
                new StringSerializer());
    }

    private void write(int count) throws Exception {
        try (var producer = producer(1)) {
            var sent =
                    Stream.generate(() ->
                                    producer.send(new ProducerRecord<>(MOVED.topic(), "value")))
                            .limit(count)
                            .toList();
            for (var one : sent) {
                one.get();
            }
        }
    }
}
