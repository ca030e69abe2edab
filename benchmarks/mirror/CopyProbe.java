import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.LockSupport;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.LongDeserializer;
import org.apache.kafka.common.serialization.LongSerializer;

/** Times the copy of a backlog, and then each record's way from the source to the copy. */
public final class CopyProbe {

    private static final TopicPartition BACKLOG = new TopicPartition("events", 0);
    private static final TopicPartition STEADY = new TopicPartition("steady", 0);
    private static final Duration POLL = Duration.ofMillis(20);
    private static final int RECORDS_PER_SECOND = 1_000;

    private CopyProbe() {}

    /** Takes the source, the target, the backlog's records, seconds, and the copying processes. */
    public static void main(String[] arguments) {
        try (var target =
                new KafkaConsumer<>(
                        Map.<String, Object>of(
                                "bootstrap.servers", arguments[1],
                                "allow.auto.create.topics", false),
                        new LongDeserializer(),
                        new LongDeserializer())) {
            target.listTopics();
            System.err.println("watching");
            List<String> pids = List.of(arguments).subList(4, arguments.length);
            timeBacklog(target, Long.parseLong(arguments[2]), pids);
            timeRecords(arguments[0], target, Integer.parseInt(arguments[3]) * RECORDS_PER_SECOND);
        }
    }

    private static void timeBacklog(KafkaConsumer<?, ?> target, long records, List<String> pids) {
        long first = awaitEnd(target, BACKLOG, 1);
        long beganNanos = System.nanoTime();
        long cpuBefore = cpuNanos(pids);
        if (first >= records) {
            throw new IllegalStateException("The backlog is too small to be timed.");
        }
        long copied = awaitEnd(target, BACKLOG, records) - first;
        System.out.printf(
                "  backlog: %.0f records/s, %.0f ns of CPU per record%n",
                copied * 1e9 / (System.nanoTime() - beganNanos),
                (double) (cpuNanos(pids) - cpuBefore) / copied);
    }

    private static long awaitEnd(KafkaConsumer<?, ?> target, TopicPartition partition, long least) {
        while (!target.listTopics().containsKey(partition.topic())) {
            LockSupport.parkNanos(POLL.toNanos());
        }
        while (true) {
            long end = target.endOffsets(List.of(partition)).get(partition);
            if (end >= least) {
                return end;
            }
            LockSupport.parkNanos(POLL.toNanos());
        }
    }

    private static long cpuNanos(List<String> pids) {
        return pids.stream()
                .map(pid -> ProcessHandle.of(Long.parseLong(pid)).orElseThrow())
                .mapToLong(process -> process.info().totalCpuDuration().orElseThrow().toNanos())
                .sum();
    }

    /** As many records before the measured ones warm the JVMs up. */
    private static void timeRecords(String source, KafkaConsumer<Long, Long> target, int count) {
        awaitEnd(target, STEADY, 0);
        target.assign(List.of(STEADY));
        target.seek(STEADY, 0);
        long[] lags = new long[2 * count];
        CompletableFuture<Void> sent = CompletableFuture.runAsync(() -> send(source, lags.length));
        int received = 0;
        while (received < lags.length && !sent.isCompletedExceptionally()) {
            for (ConsumerRecord<Long, Long> record : target.poll(POLL)) {
                lags[received++] = System.nanoTime() - record.value();
            }
        }
        sent.join();
        long[] measured = Arrays.stream(lags).skip(count).sorted().toArray();
        System.out.printf(
                "  lag at %d records/s: p50 %.1f ms, p99 %.1f ms%n",
                RECORDS_PER_SECOND, measured[count / 2] / 1e6, measured[count / 100 * 99] / 1e6);
    }

    /** A record has the time at which it was due, so that a stall counts for all that it delays. */
    private static void send(String source, int count) {
        try (var producer =
                new KafkaProducer<>(
                        Map.<String, Object>of("bootstrap.servers", source, "linger.ms", 0),
                        new LongSerializer(),
                        new LongSerializer())) {
            long dueNanos = System.nanoTime();
            for (int i = 0; i < count; i++) {
                dueNanos += 1_000_000_000 / RECORDS_PER_SECOND;
                while (dueNanos - System.nanoTime() > 0) {
                    LockSupport.parkNanos(dueNanos - System.nanoTime());
                }
                producer.send(new ProducerRecord<>(STEADY.topic(), dueNanos));
            }
        }
    }
}
