package io.kq.examples;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.kafka.clients.producer.Callback;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;

/**
 * Sends each line of standard input as a record, with Kafka's unmodified producer. Only the address
 * has to do with kq.
 *
 * <p>Usage: {@code examples/run.sh KafkaLines HOST:PORT TOPIC < FILE}.
 */
public final class KafkaLines {

    private KafkaLines() {}

    /** Exits with 1 if a record is not acknowledged. */
    public static void main(String[] arguments) throws IOException {
        if (arguments.length != 2) {
            System.err.println("usage: examples/run.sh KafkaLines HOST:PORT TOPIC < FILE");
            System.exit(2);
        }
        Map<String, Object> config = Map.of("bootstrap.servers", arguments[0]);
        BufferedReader input = new BufferedReader(new InputStreamReader(System.in, UTF_8));
        AtomicReference<Exception> firstFailure = new AtomicReference<>();
        Callback callback = (metadata, failure) -> firstFailure.compareAndSet(null, failure);
        long sent = 0;
        // Closing the producer waits for all acknowledgements.
        try (KafkaProducer<String, String> producer =
                new KafkaProducer<>(config, new StringSerializer(), new StringSerializer())) {
            String line;
            while (firstFailure.get() == null && (line = input.readLine()) != null) {
                var _ = producer.send(new ProducerRecord<>(arguments[1], line), callback);
                sent++;
            }
        }
        Exception failure = firstFailure.get();
        if (failure != null) {
            System.err.println("error: " + failure.getMessage());
            System.exit(1);
        }
        System.out.println("sent " + sent + " records with Kafka's producer");
    }
}
