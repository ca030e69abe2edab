package io.kq.system.migration;

import static io.kq.runtime.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.kq.runtime.FreePorts;
import io.kq.runtime.Threads;
import io.kq.system.harness.Shell;
import io.kq.system.harness.Window;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/**
 * A producer of numbered events, and four kinds of consumer. They are stopped on one cluster and
 * started on another.
 */
final class Applications implements AutoCloseable {

    private static final Duration TIMEOUT = Duration.ofMinutes(2);
    private static final Duration POLL = Duration.ofMillis(100);
    private static final TopicPartition EVENTS = new TopicPartition("events", 0);
    private static final TopicPartition COUNTS = new TopicPartition("counts", 0);

    private final Shell shell;
    private final Path sinkFile;
    private final List<Window> processes = new ArrayList<>();
    private final ScheduledExecutorService traffic = Threads.scheduler("traffic");
    private final AtomicInteger sent = new AtomicInteger();
    private final Set<String> jobs = new HashSet<>();
    private final List<String> checkpointed = new ArrayList<>();
    private long checkpoint;
    private final Map<Map<String, Object>, KafkaProducer<String, String>> producers =
            new ConcurrentHashMap<>();

    Applications(Shell shell) {
        this.shell = shell;
        this.sinkFile = shell.directory().resolve("sink.txt");
    }

    /** Returns when each has done some work. Events keep coming. */
    void startOn(Map<String, Object> client, Admin admin) throws Exception {
        admin.createTopics(
                        Stream.of(EVENTS, COUNTS)
                                .map(one -> new NewTopic(one.topic(), 1, (short) 3))
                                .toList())
                .all()
                .get();
        admin.incrementalAlterConfigs(
                        Map.of(
                                new ConfigResource(ConfigResource.Type.GROUP, "workers"),
                                List.of(
                                        new AlterConfigOp(
                                                new ConfigEntry(
                                                        "share.auto.offset.reset", "earliest"),
                                                AlterConfigOp.OpType.SET))))
                .all()
                .get();
        launch(client);
        send(client);
        consume(client, 1);
        var _ = traffic.scheduleWithFixedDelay(() -> send(client), 0, 300, TimeUnit.MILLISECONDS);
    }

    /** Leaves an event waiting for each of them. */
    void stopOn(Map<String, Object> client) throws InterruptedException {
        // The positions move after the first sync, so the promotion must copy them again.
        consume(client, sent.get());
        processes.forEach(Window::interrupt);
        processes.forEach(Window::awaitEnd);
        traffic.shutdown();
        assertThat(traffic.awaitTermination(1, TimeUnit.MINUTES)).isTrue();
        send(client);
    }

    /** Each must get every event, and only the queue may get one twice. */
    void finishOn(Map<String, Object> client) throws IOException {
        launch(client);
        send(client);
        List<String> all =
                IntStream.rangeClosed(1, sent.get()).mapToObj(Integer::toString).toList();
        assertThat(consume(client, sent.get()))
                .as("Streams")
                .isEqualTo(all.stream().map(event -> event + "=" + event).toList());
        assertThat(Files.readAllLines(sinkFile)).as("Connect").isEqualTo(all);
        assertThat(checkpointed).as("offsets stored elsewhere").isEqualTo(all);
        assertThat(jobs).as("the queue").containsAll(all);
    }

    private void launch(Map<String, Object> client) throws IOException {
        Path directory = shell.directory();
        Files.writeString(directory.resolve("client.properties"), properties("", client));
        String converter = ".converter=org.apache.kafka.connect.storage.StringConverter";
        Files.write(
                directory.resolve("worker.properties"),
                List.of(
                        properties("", client),
                        properties("consumer.", client),
                        "listeners=http://127.0.0.1:" + FreePorts.next(),
                        "key" + converter,
                        "value" + converter,
                        "offset.storage.file.filename=connect.offsets",
                        "offset.flush.interval.ms=500",
                        "plugin.discovery=service_load"));
        Files.write(
                directory.resolve("sink.properties"),
                List.of(
                        "name=warehouse",
                        "connector.class=FileStreamSink",
                        "topics=events",
                        "file=" + sinkFile));
        String java = "exec " + KafkaInstallation.java(directory) + " ";
        processes.add(
                shell.open(
                        java
                                + "org.apache.kafka.connect.cli.ConnectStandalone worker.properties"
                                + " sink.properties"));
        processes.add(
                shell.open(
                        java
                                + Path.of("migration/Counter.java").toAbsolutePath()
                                + " client.properties"));
    }

    private static String properties(String prefix, Map<String, Object> client) {
        return client.entrySet().stream()
                .map(one -> prefix + one.getKey() + "=" + one.getValue())
                .collect(Collectors.joining("\n"));
    }

    private static Map<String, Object> with(Map<String, Object> client, Map<String, String> more) {
        Map<String, Object> all = new HashMap<>(client);
        all.putAll(more);
        return all;
    }

    private void send(Map<String, Object> client) {
        KafkaProducer<String, String> producer =
                producers.computeIfAbsent(
                        client,
                        config ->
                                new KafkaProducer<>(
                                        config, new StringSerializer(), new StringSerializer()));
        var _ =
                producer.send(
                        new ProducerRecord<>(
                                EVENTS.topic(), "key", Integer.toString(sent.incrementAndGet())));
        producer.flush();
    }

    /** Waits until each has processed the event, and returns the output of Streams. */
    private List<String> consume(Map<String, Object> client, int event) {
        String last = Integer.toString(event);
        try (var worker =
                new KafkaShareConsumer<>(
                        with(client, Map.of("group.id", "workers")),
                        new StringDeserializer(),
                        new StringDeserializer())) {
            worker.subscribe(List.of(EVENTS.topic()));
            eventually(
                    "the queue has job " + last,
                    TIMEOUT,
                    () -> {
                        worker.poll(POLL).forEach(job -> jobs.add(job.value()));
                        worker.commitSync();
                        return jobs.contains(last);
                    });
        }
        checkpoint = read(client, EVENTS, checkpoint, last, checkpointed);
        List<String> counts = new ArrayList<>();
        read(client, COUNTS, 0, last + "=", counts);
        eventually(
                "the sink has " + last,
                TIMEOUT,
                () -> Files.exists(sinkFile) && Files.readAllLines(sinkFile).contains(last));
        return counts;
    }

    private static long read(
            Map<String, Object> client,
            TopicPartition partition,
            long from,
            String last,
            List<String> values) {
        try (var consumer =
                new KafkaConsumer<>(
                        with(
                                client,
                                Map.of(
                                        "isolation.level",
                                        "read_committed",
                                        "auto.offset.reset",
                                        "none")),
                        new StringDeserializer(),
                        new StringDeserializer())) {
            consumer.assign(List.of(partition));
            consumer.seek(partition, from);
            eventually(
                    partition + " has " + last,
                    TIMEOUT,
                    () -> {
                        consumer.poll(POLL).forEach(record -> values.add(record.value()));
                        return values.stream().anyMatch(value -> value.startsWith(last));
                    });
            return consumer.position(partition);
        }
    }

    @Override
    public void close() {
        traffic.shutdownNow();
        producers.values().forEach(producer -> producer.close(Duration.ZERO));
        processes.forEach(Window::close);
    }
}
