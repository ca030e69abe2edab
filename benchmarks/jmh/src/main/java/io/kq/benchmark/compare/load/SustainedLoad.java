package io.kq.benchmark.compare.load;

import io.kq.benchmark.compare.client.Acks;
import io.kq.benchmark.compare.client.Batching;
import io.kq.benchmark.compare.client.Client;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;

/**
 * One producer of 100-byte records at its maximum rate, while a consumer reads them and retention
 * deletes them. Only consumed records count. The figure {@code kept} is the percentage that is
 * left.
 */
public record SustainedLoad() implements Load {
    private static final int PARTITIONS = 6;
    private static final int VALUE_BYTES = 100;
    private static final Map<String, String> RETENTION =
            Map.of("segment.bytes", "67108864", "retention.bytes", "268435456");

    /** The producer waits beyond this lag, so that retention deletes nothing that is unread. */
    private static final int LAG_MAX = 2_000_000;

    @Override
    public boolean isOnlyAClient() {
        return true;
    }

    @Override
    public Map<String, Double> run(Round round) throws Exception {
        String topic = round.topics().create(PARTITIONS, 0, RETENTION);
        Acks acks = new Acks();
        AtomicLong consumed = new AtomicLong();
        List<Workers.Task> tasks =
                List.of(
                        (workers, i) -> produce(round, topic, acks, consumed, workers),
                        (workers, i) -> consume(round, topic, consumed, workers));
        Usage used =
                Workers.measure(
                        round,
                        tasks.size(),
                        consumed::get,
                        (workers, i) -> tasks.get(i).run(workers, i));
        acks.verify();
        Checks.equal("records in the log", acks.count(), round.topics().recordCount(topic));
        Map<String, Double> figures = new HashMap<>(used.produced(VALUE_BYTES));
        figures.put("kept", 100 - 100.0 * round.topics().deletedCount(topic) / acks.count());
        return figures;
    }

    private static void produce(
            Round round, String topic, Acks acks, AtomicLong consumed, Workers workers)
            throws InterruptedException {
        Payloads payloads = Payloads.random(VALUE_BYTES);
        try (Client.Writer writer = round.client(false).writer(topic, Batching.LARGE, acks)) {
            workers.awaitOthers();
            long sent = 0;
            while (workers.isRunning()) {
                if (sent - consumed.get() < LAG_MAX) {
                    writer.send(Client.ANY_PARTITION, null, payloads.value(sent++));
                } else {
                    Thread.sleep(1);
                }
            }
        }
    }

    private static void consume(Round round, String topic, AtomicLong consumed, Workers workers)
            throws InterruptedException {
        Progress progress = new Progress(PARTITIONS);
        try (Client.Reader reader = round.client(false).reader(topic)) {
            workers.awaitOthers();
            while (workers.isRunning()) {
                reader.poll(Round.POLL, progress);
                consumed.set(progress.count());
            }
        }
    }
}
