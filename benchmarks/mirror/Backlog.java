import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.FutureTask;
import java.util.stream.IntStream;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;

/** JSON records in zstd batches, which are written while the copiers are paused. */
record Backlog(Topics source, Topics target) {

    static final String TOPIC = "events";
    static final int PARTITIONS = 6;

    private static final int RECORDS = Example.IS_QUICK ? 100_000 : 1_000_000;
    private static final long POLL_MILLIS = 20;

    /** Far more than a batch holds, so that no batch has one twice. */
    private static final List<String> ORDERS =
            IntStream.range(0, 10_007).mapToObj(Backlog::order).toList();

    record Result(double recordsPerSecond, double cpuMicrosPerRecord) {}

    private record Sample(long records, long nanos, Duration cpu) {}

    private static String order(int id) {
        SplittableRandom random = new SplittableRandom(id);
        StringBuilder json = new StringBuilder("{\"id\":" + id + ",\"items\":[");
        for (int i = 0; i < 8; i++) {
            json.append(i == 0 ? "{\"sku\":\"" : ",{\"sku\":\"")
                    .append(Long.toHexString(random.nextLong()))
                    .append("\",\"state\":\"reserved\",\"cents\":")
                    .append(random.nextInt(100_000))
                    .append('}');
        }
        return json.append("]}").toString();
    }

    void write() {
        Map<String, Object> settings =
                Map.of("compression.type", "zstd", "batch.size", 262_144, "linger.ms", 50);
        try (var producer = source.producer(settings)) {
            for (int i = 0; i < RECORDS; i++) {
                String order = ORDERS.get(i % ORDERS.size());
                producer.send(new ProducerRecord<>(TOPIC, i % PARTITIONS, null, order));
            }
        }
    }

    /** Counts from the last poll that saw no progress, so that resuming is not measured. */
    Result copy(Copier copier) throws Exception {
        long total = sum(source.endOffsets(TOPIC));
        Map<TopicPartition, Long> before = target.endOffsets(copier.copyOf(TOPIC));
        // The copy may be over before the command that resumes it has ended.
        FutureTask<Void> resumed =
                new FutureTask<>(
                        () -> {
                            copier.resume();
                            return null;
                        });
        Sample first = new Sample(sum(before), System.nanoTime(), copier.cpuTime());
        Sample last = first;
        long deadlineNanos = first.nanos() + MirrorBenchmark.ROUND_TIMEOUT.toNanos();
        try (var consumer = target.consumer(Map.of())) {
            consumer.assign(before.keySet());
            new Thread(resumed).start();
            while (last.records() < total && last.nanos() - deadlineNanos < 0) {
                Thread.sleep(POLL_MILLIS);
                long records = sum(consumer.endOffsets(before.keySet()));
                last = new Sample(records, System.nanoTime(), copier.cpuTime());
                first = records == first.records() ? last : first;
            }
        }
        resumed.get();
        copier.pause();
        long copied = last.records() - first.records();
        if (last.records() != total || copied < RECORDS / 2) {
            throw new AssertionError(
                    "The copy went from %d to %d of %d records."
                            .formatted(first.records(), last.records(), total));
        }
        return new Result(
                copied * 1e9 / (last.nanos() - first.nanos()),
                last.cpu().minus(first.cpu()).toNanos() / 1e3 / copied);
    }

    private static long sum(Map<TopicPartition, Long> ends) {
        return ends.values().stream().mapToLong(Long::longValue).sum();
    }
}
