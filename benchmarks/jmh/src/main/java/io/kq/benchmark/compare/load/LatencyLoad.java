package io.kq.benchmark.compare.load;

import io.kq.benchmark.compare.client.Acks;
import io.kq.benchmark.compare.client.Batching;
import io.kq.benchmark.compare.client.Client;
import io.kq.benchmark.compare.report.Sample;
import java.nio.ByteBuffer;
import java.util.Map;
import org.HdrHistogram.Histogram;

/**
 * The time from a record's scheduled send to the poll that returns it, at a steady rate in one
 * partition. Figures: {@code p50} and {@code p99}, in milliseconds, and {@link Sample#ACHIEVED}.
 *
 * @param queue whether the consumer is the member of a share group
 * @param rate in records per second
 */
public record LatencyLoad(boolean queue, int rate) implements Load {

    private static final int PER_SECOND = 500;

    /** At the measured rate, code that runs once per request would stay uncompiled for minutes. */
    private static final int WARM_UP_PER_SECOND = 2000;

    private static final int VALUE_BYTES = 1 << 10;

    public LatencyLoad(boolean queue) {
        this(queue, PER_SECOND);
    }

    @Override
    public boolean isOnlyAClient() {
        return true;
    }

    @Override
    public Map<String, Double> run(Round round) throws Exception {
        return run(round, round.topics().create(1, 0));
    }

    /** A round on an empty topic with one partition. */
    public Map<String, Double> run(Round round, String topic) throws Exception {
        int perSecond = round.isWarmUp() ? Math.max(WARM_UP_PER_SECOND, rate) : rate;
        long skipped = 1 + perSecond * round.leadIn().toMillis() / 1000;
        long count = skipped + perSecond * round.length().toSeconds();
        Histogram nanos = new Histogram(3);
        Progress progress = new Progress(1);
        Client.Visitor timer =
                (partition, offset, value) -> {
                    if (offset >= skipped) {
                        nanos.recordValue(System.nanoTime() - ByteBuffer.wrap(value).getLong());
                    }
                    progress.visit(partition, offset, value);
                };
        Acks acks = new Acks();
        long startNanos;
        long endNanos;
        try (Client.Reader reader = reader(round, topic);
                Client.Writer writer =
                        round.client(false).writer(topic, Batching.NO_LINGER, acks)) {
            // Once this record has arrived, both clients are connected.
            writer.send(0, null, new byte[VALUE_BYTES]);
            progress.readUntil(1, reader);
            startNanos = System.nanoTime();
            try (Workers sender =
                    Workers.start(1, (workers, i) -> send(writer, perSecond, count - 1))) {
                while (progress.count() < count && !Thread.currentThread().isInterrupted()) {
                    reader.poll(Round.POLL, timer);
                    acks.verify();
                }
                endNanos = System.nanoTime();
                sender.join();
            }
        }
        double deliveredPerSecond = (count - 1) * 1e9 / (endNanos - startNanos);
        return Map.of(
                Sample.ACHIEVED,
                100 * deliveredPerSecond / perSecond,
                "p50",
                nanos.getValueAtPercentile(50) / 1e6,
                "p99",
                nanos.getValueAtPercentile(99) / 1e6);
    }

    private Client.Reader reader(Round round, String topic) throws InterruptedException {
        return queue
                ? round.kafkaClient().shareReader(topic, round.topics().newShareGroup())
                : round.client(false).reader(topic);
    }

    private static void send(Client.Writer writer, int perSecond, long count) {
        Pace pace = new Pace(perSecond);
        for (long i = 0; i < count; i++) {
            writer.send(0, null, ByteBuffer.allocate(VALUE_BYTES).putLong(pace.next()).array());
        }
    }
}
