package io.kq.system.operator;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.kq.protocol.RejectedException;
import io.kq.runtime.Threads;
import io.kq.system.driver.queue.QueueClient;
import io.kq.system.driver.transaction.TransactionalClients.Delivered;
import io.kq.system.faults.queue.KafkaQueueClient;
import io.kq.system.history.QueueEvent.Answer;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import org.apache.kafka.clients.consumer.CloseOptions;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.serialization.StringDeserializer;

/** A member of a consumer group and a worker, each on its own thread until they are closed. */
final class Consumers implements AutoCloseable {
    static final String GROUP = "billing";
    static final String QUEUE = "workers";

    private static final Duration POLL = Duration.ofMillis(200);

    private final Site site;
    private final Ledger ledger;
    private final List<CompletableFuture<Void>> threads;
    private volatile boolean closed;

    Consumers(Site site, Ledger ledger) {
        this.site = site;
        this.ledger = ledger;
        threads = List.of(supervise(GROUP, this::consume), supervise(QUEUE, this::work));
    }

    /** Restarts an application that fails, as its supervisor would. */
    private CompletableFuture<Void> supervise(String name, Runnable application) {
        ExecutorService thread = Threads.single(name);
        Runnable loop =
                () -> {
                    while (!closed) {
                        try {
                            application.run();
                        } catch (KafkaException | RejectedException failure) {
                            System.err.println(name + " failed: " + failure);
                        }
                    }
                };
        CompletableFuture<Void> ended = CompletableFuture.runAsync(loop, thread);
        thread.shutdown();
        return ended;
    }

    private void consume() {
        Map<String, Object> settings = site.kafkaSettings(Site.ADMIN);
        settings.put("group.id", GROUP);
        settings.put("group.protocol", "consumer");
        settings.put("isolation.level", "read_committed");
        settings.put("auto.offset.reset", "earliest");
        settings.put("auto.commit.interval.ms", 500);
        KafkaConsumer<String, String> consumer =
                new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer());
        try {
            consumer.subscribe(Kind.ORDERS.names());
            while (!closed) {
                consumer.poll(POLL).forEach(record -> ledger.processed.add(record.value()));
            }
        } finally {
            consumer.close(CloseOptions.timeout(Duration.ofSeconds(2)));
        }
    }

    private void work() {
        QueueClient client = new KafkaQueueClient(site.profile(Site.ADMIN));
        try (QueueClient.Member worker =
                client.join(site.bootstrap(), "worker", QUEUE, Set.copyOf(Kind.JOBS.names()))) {
            while (!closed) {
                List<Answer> answers = worker.poll(POLL).stream().map(this::run).toList();
                if (!answers.isEmpty()) {
                    var _ = worker.acknowledge(answers);
                }
            }
        }
    }

    private Answer run(Delivered job) {
        String value = new String(Objects.requireNonNull(job.value()), UTF_8);
        if (value.contains(Producers.BAD_JOB)) {
            return Answer.REJECT;
        }
        ledger.processed.add(value);
        return Answer.ACCEPT;
    }

    @Override
    public void close() {
        closed = true;
        threads.forEach(CompletableFuture::join);
    }
}
