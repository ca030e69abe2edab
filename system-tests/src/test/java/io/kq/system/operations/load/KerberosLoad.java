package io.kq.system.operations.load;

import static io.kq.runtime.Eventually.eventually;
import static io.kq.system.harness.ClusterUnderLoad.TIMEOUT;
import static io.kq.system.harness.KerberosRealm.SERVER;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.kq.client.ClientConfig;
import io.kq.client.KqAdmin;
import io.kq.client.KqProducer;
import io.kq.client.ProducerConfig;
import io.kq.client.admin.NewTopic;
import io.kq.system.check.Verdict;
import io.kq.system.check.ledger.Findings;
import io.kq.system.driver.ClientProfile;
import io.kq.system.harness.Companion;
import io.kq.system.harness.KerberosRealm;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.stream.LongStream;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/**
 * A Kafka producer and a gRPC producer that log in with Kerberos, and keep their first tickets. V4:
 * none of their writes fails, and a Kafka consumer with a ticket reads each once and in order.
 */
public final class KerberosLoad implements Companion {
    private static final String TOPIC = "kerberos";
    private static final Duration PAUSE = Duration.ofMillis(500);

    private final List<String> nodes;
    private final ClientProfile profile;
    private final KerberosRealm realm;
    private final KafkaProducer<String, String> kafka;
    private final KqProducer grpc;
    private final List<Writer> writers;
    private final Repeater repeater = new Repeater();
    private final Findings findings = new Findings();
    private volatile boolean resting;

    /** Writes its name with the numbers from 0, one at a time. */
    private final class Writer {
        private final String name;
        private final Function<String, Future<?>> send;
        private final AtomicLong acknowledged = new AtomicLong();
        private volatile Optional<Throwable> failure = Optional.empty();

        Writer(String name, Function<String, Future<?>> send) {
            this.name = name;
            this.send = send;
        }

        synchronized void write() {
            if (resting || failure.isPresent()) {
                return;
            }
            try {
                send.apply(name + " " + acknowledged.get()).get();
                acknowledged.incrementAndGet();
            } catch (ExecutionException | RuntimeException failed) {
                failure = Optional.of(failed);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new CompletionException(e);
            }
        }

        List<String> values() {
            return LongStream.range(0, acknowledged.get()).mapToObj(i -> name + " " + i).toList();
        }
    }

    /** Of {@code profile}, the clients take all but the password. */
    public KerberosLoad(List<String> nodes, ClientProfile profile, KerberosRealm realm) {
        this.nodes = nodes;
        this.profile = profile;
        this.realm = realm;
        StringSerializer text = new StringSerializer();
        kafka = new KafkaProducer<>(kafkaSettings(SERVER), text, text);
        grpc = KqProducer.open(grpcConfig(SERVER), ProducerConfig.defaults());
        writers =
                List.of(
                        new Writer(
                                "kafka", value -> kafka.send(new ProducerRecord<>(TOPIC, value))),
                        new Writer(
                                "grpc",
                                value ->
                                        grpc.send(
                                                io.kq.client.ProducerRecord.of(
                                                        TOPIC, value.getBytes(UTF_8)))));
    }

    /** For a further Kafka client, with this instance of the user's principal. */
    public Map<String, Object> kafkaSettings(String instance) {
        Map<String, Object> settings = profile.kafkaSettings(nodes, TOPIC + "-" + instance);
        settings.putAll(realm.loginSettings(instance));
        return settings;
    }

    /** The same for kq's client. */
    public ClientConfig grpcConfig(String instance) {
        return profile.client(nodes, TOPIC + "-" + instance).withKerberos(realm.login(instance));
    }

    @Override
    public void start() {
        try (KqAdmin admin = KqAdmin.open(grpcConfig(SERVER))) {
            admin.createTopic(new NewTopic(TOPIC, 1, 3, List.of(), Map.of(), true, false)).join();
        }
        writers.forEach(writer -> repeater.every(PAUSE, "kerberos " + writer.name, writer::write));
    }

    @Override
    public Map<String, Long> counters() {
        Map<String, Long> counters = new HashMap<>();
        if (!resting) {
            writers.forEach(
                    one -> counters.put("writes of producer " + one.name, one.acknowledged.get()));
        }
        return counters;
    }

    @Override
    public void suspend() {
        resting = true;
        // While it rests, a write only waits for the one in flight.
        writers.forEach(Writer::write);
    }

    @Override
    public void resume() {
        resting = false;
    }

    @Override
    public void finish() {
        resting = true;
        repeater.finish();
        List<String> read = read();
        for (Writer writer : writers) {
            List<String> own = read.stream().filter(one -> one.startsWith(writer.name)).toList();
            if (!own.equals(writer.values())) {
                findings.violation(
                        "V4",
                        "%s has written %s, but the topic has %s",
                        writer.name,
                        writer.values(),
                        own);
            }
        }
    }

    private List<String> read() {
        List<TopicPartition> partition = List.of(new TopicPartition(TOPIC, 0));
        StringDeserializer text = new StringDeserializer();
        List<String> values = new ArrayList<>();
        try (var consumer = new KafkaConsumer<>(kafkaSettings(SERVER), text, text)) {
            consumer.assign(partition);
            consumer.seekToBeginning(partition);
            long end = consumer.endOffsets(partition).values().iterator().next();
            eventually(
                    "a consumer with a ticket reads all records",
                    TIMEOUT,
                    () -> {
                        consumer.poll(PAUSE).forEach(record -> values.add(record.value()));
                        return consumer.position(partition.get(0)) >= end;
                    });
        }
        return values;
    }

    @Override
    public Map<String, Verdict> check() {
        for (Writer writer : writers) {
            writer.failure.ifPresent(failure ->
                    findings.violation("V4", "a write over %s failed: %s", writer.name, failure));
        }
        long writes = writers.stream().mapToLong(writer -> writer.acknowledged.get()).sum();
        return Map.of("kerberos", Verdict.of(findings, List.of(), writes + " writes with tickets"));
    }

    @Override
    public void close() {
        repeater.close();
        kafka.close(Duration.ZERO);
        grpc.close();
    }
}
