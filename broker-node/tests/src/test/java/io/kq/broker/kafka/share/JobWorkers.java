package io.kq.broker.kafka.share;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import io.kq.client.ClientConfig;
import io.kq.client.KqShareConsumer;
import io.kq.client.share.ShareConfig;
import io.kq.runtime.Clock;
import io.kq.runtime.Threads;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.common.Metric;
import org.apache.kafka.common.MetricName;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;

/** Workers with their clients' default settings, each on its own thread. They accept every job. */
final class JobWorkers implements AutoCloseable {

    private static final Duration POLL = Duration.ofMillis(100);

    enum Client {
        KAFKA,
        GRPC
    }

    record Run(String key, long offset, long startNanos, long endNanos) {}

    private final JobQueue queue;
    private final Duration jobTime;
    private final Queue<Run> runs = new ConcurrentLinkedQueue<>();
    private final AtomicLong downloadedBytes = new AtomicLong();
    private final List<CompletableFuture<Void>> threads = new ArrayList<>();
    private volatile boolean closed;

    JobWorkers(JobQueue queue, Client client, int count, Duration jobTime) {
        this.queue = queue;
        this.jobTime = jobTime;
        for (int i = 0; i < count; i++) {
            threads.add(
                    CompletableFuture.runAsync(
                            client == Client.KAFKA ? this::pollKafka : this::pollGrpc,
                            task -> Threads.named("worker").newThread(task).start()));
        }
    }

    static KafkaShareConsumer<byte[], byte[]> kafkaConsumer(JobQueue queue) {
        Properties properties = queue.cluster().clientProperties();
        properties.put("group.id", queue.name());
        var consumer =
                new KafkaShareConsumer<>(
                        properties, new ByteArrayDeserializer(), new ByteArrayDeserializer());
        consumer.subscribe(List.of(queue.name()));
        return consumer;
    }

    private void pollKafka() {
        var consumer = kafkaConsumer(queue);
        try {
            while (!closed) {
                consumer.poll(POLL).forEach(job -> run(job.key(), job.offset()));
            }
            downloadedBytes.addAndGet(total(consumer.metrics(), "incoming-byte-total"));
        } finally {
            consumer.close(POLL);
        }
    }

    /** A Kafka client's count for all its connections. */
    static long total(Map<MetricName, ? extends Metric> metrics, String name) {
        return metrics.values().stream()
                .filter(metric ->
                        metric.metricName().name().equals(name)
                                && !metric.metricName().tags().containsKey("node-id"))
                .mapToLong(metric -> ((Number) metric.metricValue()).longValue())
                .sum();
    }

    private void pollGrpc() {
        try (KqShareConsumer consumer =
                KqShareConsumer.open(
                        ClientConfig.of(queue.cluster().bootstrapServers()),
                        ShareConfig.of(queue.name(), queue.name()))) {
            while (!closed) {
                for (var job : consumer.poll(POLL)) {
                    run(requireNonNull(job.record().key()), job.record().offset());
                    job.accept();
                }
            }
        }
    }

    private void run(byte[] key, long offset) {
        Clock clock = Clock.system();
        long startNanos = clock.nanoTime();
        long endNanos = startNanos + jobTime.toNanos();
        while (endNanos - clock.nanoTime() > 0) {
            LockSupport.parkNanos(endNanos - clock.nanoTime());
        }
        runs.add(new Run(new String(key, UTF_8), offset, startNanos, clock.nanoTime()));
    }

    /** In the order in which they ended. */
    List<Run> runs() {
        return List.copyOf(runs);
    }

    List<Long> offsets() {
        return runs.stream().map(Run::offset).distinct().toList();
    }

    /** Of Kafka's consumers, once they are closed. */
    long downloadedBytes() {
        return downloadedBytes.get();
    }

    @Override
    public void close() {
        closed = true;
        threads.forEach(CompletableFuture::join);
    }
}
