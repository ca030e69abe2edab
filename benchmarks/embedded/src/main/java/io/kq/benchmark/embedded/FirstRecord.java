package io.kq.benchmark.embedded;

import io.kq.embedded.EmbeddedKq;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.springframework.kafka.test.EmbeddedKafkaKraftBroker;

/** Prints the time to the first record of two brokers of one product, one after the other. */
public final class FirstRecord {

    private static final String TOPIC = "first";

    private record Broker(String servers, Runnable stop) {}

    private FirstRecord() {}

    /** The argument is {@code kq} or {@code spring}. */
    public static void main(String[] arguments) throws Exception {
        String product = arguments[0];
        for (String which : List.of("first", "second")) {
            long began = System.nanoTime();
            Broker broker = product.equals("kq") ? kq() : spring();
            try {
                roundTrip(broker.servers());
                long millis = (System.nanoTime() - began) / 1_000_000;
                System.out.println("sample " + product + " " + which + " " + millis);
            } finally {
                broker.stop().run();
            }
        }
        System.exit(0);
    }

    private static Broker kq() {
        EmbeddedKq kq = EmbeddedKq.builder().topic(TOPIC, 1).start();
        return new Broker(kq.bootstrapServers(), kq::close);
    }

    private static Broker spring() {
        EmbeddedKafkaKraftBroker kafka = new EmbeddedKafkaKraftBroker(1, 1, TOPIC);
        kafka.afterPropertiesSet();
        return new Broker(kafka.getBrokersAsString(), kafka::destroy);
    }

    /** Without a group, for which Kafka would first have to create its offsets topic. */
    private static void roundTrip(String servers) throws Exception {
        Map<String, Object> config = Map.of("bootstrap.servers", servers);
        try (var producer =
                new KafkaProducer<>(config, new StringSerializer(), new StringSerializer())) {
            producer.send(new ProducerRecord<>(TOPIC, "record")).get();
        }
        var consumer =
                new KafkaConsumer<>(config, new StringDeserializer(), new StringDeserializer());
        try {
            TopicPartition partition = new TopicPartition(TOPIC, 0);
            consumer.assign(List.of(partition));
            consumer.seek(partition, 0);
            if (consumer.poll(Duration.ofMinutes(1)).count() != 1) {
                throw new IllegalStateException("the record was not read back");
            }
        } finally {
            // A longer close would wait for the next fetch, and that would be measured.
            consumer.close(Duration.ZERO);
        }
    }
}
