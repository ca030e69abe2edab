package io.kq.embedded;

import static io.kq.runtime.Eventually.eventually;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.HttpURLConnection;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Properties;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/** What an application's test does with a cluster, through Kafka's client and HTTP. */
final class Clients {

    private Clients() {}

    static void send(EmbeddedKq kq, String topic, String value)
            throws ExecutionException, InterruptedException {
        StringSerializer text = new StringSerializer();
        try (var producer = new KafkaProducer<>(kq.clientProperties(), text, text)) {
            producer.send(new ProducerRecord<>(topic, 0, null, value)).get();
        }
    }

    /** The first values of a topic, as a member of a new group reads them. */
    static List<String> read(EmbeddedKq kq, String topic, String group, int count) {
        Properties properties = kq.clientProperties();
        properties.setProperty("group.id", group);
        properties.setProperty("auto.offset.reset", "earliest");
        StringDeserializer text = new StringDeserializer();
        List<String> values = new ArrayList<>();
        try (var consumer = new KafkaConsumer<>(properties, text, text)) {
            consumer.subscribe(List.of(topic));
            eventually(
                    count + " records",
                    () -> {
                        consumer.poll(Duration.ofMillis(100)).forEach(r -> values.add(r.value()));
                        return values.size() >= count;
                    });
        }
        return values;
    }

    /** Registers a schema, and returns the response. */
    static String register(EmbeddedKq kq, String subject) throws IOException {
        URI uri = URI.create(kq.schemaRegistryUrl() + "/subjects/" + subject + "/versions");
        HttpURLConnection http = (HttpURLConnection) uri.toURL().openConnection();
        http.setRequestProperty("Content-Type", "application/vnd.schemaregistry.v1+json");
        http.setRequestProperty("Connection", "close");
        http.setDoOutput(true);
        try (OutputStream out = http.getOutputStream()) {
            out.write("{\"schema\": \"\\\"string\\\"\"}".getBytes(UTF_8));
        }
        try (InputStream in = http.getInputStream()) {
            return new String(in.readAllBytes(), UTF_8);
        }
    }
}
