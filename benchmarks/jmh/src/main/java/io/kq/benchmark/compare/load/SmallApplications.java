package io.kq.benchmark.compare.load;

import io.kq.benchmark.compare.client.Acks;
import io.kq.benchmark.compare.client.Batching;
import io.kq.benchmark.compare.client.Client;
import io.kq.client.ProducerConfig.Compression;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.function.ToDoubleFunction;
import org.HdrHistogram.Histogram;
import org.HdrHistogram.Recorder;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;

/**
 * Kafka clients at their defaults that {@code produce}, {@code commit} and run a {@code
 * transaction} again and again, beside steady bulk writes.
 */
final class SmallApplications implements AutoCloseable {
    static final int BULK_BYTES = 16 << 10;

    private static final Batching BULK =
            new Batching(128 << 10, Duration.ofMillis(100), Compression.NONE);
    private static final int SMALL_PARTITIONS = 6;

    /** Of each application, so that they are likely to have coordinators on all nodes. */
    private static final int COPIES = 4;

    private static final Duration PAUSE = Duration.ofMillis(200);

    private interface Call {
        void run(int number) throws Exception;
    }

    private final Round round;
    private final String bulk;
    private final String small;
    private final Acks acks = new Acks();
    private final Recorder writes = new Recorder(3);
    private final Recorder commits = new Recorder(3);
    private final Recorder transactions = new Recorder(3);
    private final Workers threads;

    SmallApplications(Round round, int bulkPartitions, int mebibytesPerSecond)
            throws InterruptedException {
        this.round = round;
        this.bulk = round.topics().create(bulkPartitions, 0);
        this.small = round.topics().create(SMALL_PARTITIONS, 0);
        this.threads =
                Workers.start(3 * COPIES + 1, (workers, i) -> run(i, mebibytesPerSecond, workers));
    }

    /** Waits until all clients run and the lead-in is over, and forgets their calls so far. */
    void awaitSteady() throws InterruptedException {
        threads.awaitReady();
        runFor(round.leadIn());
        forgetCalls();
    }

    /** Returns early if a client has failed. */
    void runFor(Duration time) throws InterruptedException {
        threads.awaitEnd(time.toNanos());
    }

    /** Waits for the calls that are open, and throws if any has failed. */
    void finish() throws InterruptedException, ExecutionException {
        threads.join();
        acks.verify();
    }

    /** The acknowledged bulk writes. */
    Usage usage() {
        return Usage.now(round.cluster(), acks.count());
    }

    void awaitInSync() throws InterruptedException {
        round.topics().awaitInSync(bulk);
    }

    void forgetCalls() {
        writes.reset();
        commits.reset();
        transactions.reset();
    }

    /** Of the calls that have ended since the last figures. */
    Map<String, Double> p99Millis() {
        return figures(nanos -> nanos.getValueAtPercentile(99) / 1e6);
    }

    /** The same with the longest call. */
    Map<String, Double> longestSeconds() {
        return figures(nanos -> nanos.getMaxValue() / 1e9);
    }

    private Map<String, Double> figures(ToDoubleFunction<Histogram> statistic) {
        Map<String, Double> figures = new HashMap<>();
        figures.put("produce", statistic.applyAsDouble(writes.getIntervalHistogram()));
        figures.put("commit", statistic.applyAsDouble(commits.getIntervalHistogram()));
        figures.put("transaction", statistic.applyAsDouble(transactions.getIntervalHistogram()));
        return figures;
    }

    private void run(int index, int mebibytesPerSecond, Workers workers) throws Exception {
        switch (index / COPIES) {
            case 0 -> produce(workers);
            case 1 -> commit(small + index, workers);
            case 2 -> transact(small + index, workers);
            default -> writeBulk(mebibytesPerSecond, workers);
        }
    }

    private void writeBulk(int mebibytesPerSecond, Workers workers) throws InterruptedException {
        Payloads payloads = Payloads.random(BULK_BYTES);
        try (Client.Writer writer = round.kafkaClient().writer(bulk, BULK, acks)) {
            workers.awaitOthers();
            Pace pace = new Pace((double) (mebibytesPerSecond << 20) / BULK_BYTES);
            for (long i = 0; workers.isRunning(); i++) {
                pace.next();
                writer.send(Client.ANY_PARTITION, null, payloads.value(i));
            }
        }
    }

    private void produce(Workers workers) throws Exception {
        try (var producer = round.kafkaClient().producer(Map.of())) {
            repeat(workers, writes, number -> producer.send(record(number)).get());
        }
    }

    private void commit(String group, Workers workers) throws Exception {
        TopicPartition partition = new TopicPartition(small, 0);
        try (var consumer =
                round.kafkaClient()
                        .consumer(Map.of("group.id", group, "enable.auto.commit", false))) {
            repeat(
                    workers,
                    commits,
                    number ->
                            consumer.commitSync(Map.of(partition, new OffsetAndMetadata(number))));
        }
    }

    private void transact(String id, Workers workers) throws Exception {
        try (var producer = round.kafkaClient().producer(Map.of("transactional.id", id))) {
            producer.initTransactions();
            repeat(
                    workers,
                    transactions,
                    number -> {
                        producer.beginTransaction();
                        var _ = producer.send(record(number));
                        producer.flush();
                        producer.commitTransaction();
                    });
        }
    }

    private ProducerRecord<byte[], byte[]> record(int number) {
        return new ProducerRecord<>(small, number % SMALL_PARTITIONS, null, new byte[100]);
    }

    /** The first calls open the connections. A long call also counts for those that it held up. */
    private static void repeat(Workers workers, Recorder nanos, Call call) throws Exception {
        int number = 0;
        while (number < SMALL_PARTITIONS) {
            call.run(number++);
        }
        workers.awaitOthers();
        while (workers.isRunning()) {
            long start = System.nanoTime();
            call.run(number++);
            nanos.recordValueWithExpectedInterval(System.nanoTime() - start, PAUSE.toNanos());
            Thread.sleep(PAUSE.toMillis());
        }
    }

    @Override
    public void close() {
        threads.close();
    }
}
