package io.kq.system.release;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/**
 * Leaves in a cluster what only Kafka's clients create, for {@code
 * system-tests/release/write-data.sh}. It ends without closing a client, so that a transaction
 * stays open and the group keeps its member.
 */
final class KafkaClientState {

    private static final TopicPartition LEDGER = new TopicPartition("ledger", 0);

    private KafkaClientState() {}

    /** {@code KafkaClientState BOOTSTRAP}. */
    public static void main(String[] arguments) throws ExecutionException, InterruptedException {
        KafkaProducer<String, String> finished = producer(arguments[0], "finished");
        begin(finished, "committed-1", "committed-2");
        finished.commitTransaction();
        begin(finished, "aborted");
        finished.abortTransaction();

        KafkaConsumer<String, String> member = member(arguments[0]);
        member.subscribe(List.of(LEDGER.topic()));
        while (member.assignment().isEmpty()) {
            var _ = member.poll(Duration.ofMillis(100));
        }
        member.commitSync(Map.of(LEDGER, new OffsetAndMetadata(1, "metadata")));

        KafkaProducer<String, String> open = producer(arguments[0], "open");
        begin(open, "open");
        open.sendOffsetsToTransaction(
                Map.of(LEDGER, new OffsetAndMetadata(2)), member.groupMetadata());

        begin(finished, "committed-after-the-open-one");
        finished.commitTransaction();
        Runtime.getRuntime().halt(0);
    }

    private static KafkaProducer<String, String> producer(String bootstrap, String id) {
        KafkaProducer<String, String> producer =
                new KafkaProducer<>(
                        Map.of("bootstrap.servers", bootstrap, "transactional.id", id),
                        new StringSerializer(),
                        new StringSerializer());
        producer.initTransactions();
        return producer;
    }

    private static KafkaConsumer<String, String> member(String bootstrap) {
        return new KafkaConsumer<>(
                Map.of(
                        "bootstrap.servers",
                        bootstrap,
                        "group.id",
                        "classic",
                        "group.protocol",
                        "classic",
                        "session.timeout.ms",
                        10_000,
                        "enable.auto.commit",
                        false),
                new StringDeserializer(),
                new StringDeserializer());
    }

    private static void begin(KafkaProducer<String, String> producer, String... values)
            throws ExecutionException, InterruptedException {
        producer.beginTransaction();
        for (String value : values) {
            producer.send(new ProducerRecord<>(LEDGER.topic(), value)).get();
        }
    }
}
