package io.kq.system.drill;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;

/** Places orders, and notes each in the journal that the connector reads. One thread at a time. */
final class Customers implements AutoCloseable {

    static final int COUNT = 20;

    private final KafkaProducer<String, String> producer;
    private final Path journal;
    private final String prefix;
    private final AtomicInteger placed = new AtomicInteger();

    /** {@code prefix} makes the orders unique. */
    Customers(String bootstrap, Path journal, String prefix) {
        this.producer =
                new KafkaProducer<>(
                        Map.of("bootstrap.servers", bootstrap),
                        new StringSerializer(),
                        new StringSerializer());
        this.journal = journal;
        this.prefix = prefix;
    }

    /** Returns the order without waiting for its acknowledgement. The customers take turns. */
    String order() {
        int number = placed.getAndIncrement();
        String order = prefix + number;
        try {
            Files.writeString(journal, order + "\n", StandardOpenOption.APPEND);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        var _ = producer.send(new ProducerRecord<>("orders", "customer-" + number % COUNT, order));
        return order;
    }

    /** The order that comes after so many others from now. Any thread. */
    String upcoming(int others) {
        return prefix + (placed.get() + others);
    }

    @Override
    public void close() {
        producer.close(Duration.ZERO);
    }
}
