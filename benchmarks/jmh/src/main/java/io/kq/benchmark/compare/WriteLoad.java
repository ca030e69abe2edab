package io.kq.benchmark.compare;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.kq.benchmark.compare.Product.Ack;
import io.kq.benchmark.compare.Product.Batching;
import io.kq.benchmark.compare.Product.Writer;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.LongAdder;
import java.util.stream.IntStream;
import org.HdrHistogram.ConcurrentHistogram;

/**
 * Producers that take turns and write for some seconds, as fast as it goes or at a rate. Counts
 * what is acknowledged in the measured time, and the CPU time of that time; the warm-up before it
 * is not counted.
 */
final class WriteLoad {

    private static final int VALUES_BYTES = 16 << 20;
    private static final int KEYS = 10_000;

    /**
     * The load.
     *
     * @param topics written to in turn
     * @param keyed whether records have one of {@value #KEYS} keys of 16 bytes, used in turn
     * @param clients producers, each with connections of its own
     * @param perSecond of all of them; 0: as fast as it goes
     */
    record Plan(
            List<String> topics,
            int recordBytes,
            boolean keyed,
            Batching batching,
            int clients,
            double perSecond,
            double warmUpSeconds,
            double seconds) {}

    private final Plan plan;
    private final byte[][] values;
    private final byte[][] keys;
    private final LongAdder acknowledged = new LongAdder();
    private final LongAdder failed = new LongAdder();
    private final ConcurrentHistogram latencies = new ConcurrentHistogram(3);
    private long fromNanos;
    private long untilNanos;

    WriteLoad(Plan plan) {
        this.plan = plan;
        this.values = letters(plan.recordBytes());
        this.keys =
                IntStream.range(0, plan.keyed() ? KEYS : 0)
                        .mapToObj(i -> "customer-%07d".formatted(i).getBytes(US_ASCII))
                        .toArray(byte[][]::new);
    }

    /** Made beforehand: what is measured is the client and the cluster. */
    static byte[][] letters(int length) {
        Random random = new Random(1);
        byte[][] values = new byte[Math.min(4096, VALUES_BYTES / length)][length];
        for (byte[] value : values) {
            for (int i = 0; i < length; i++) {
                value[i] = (byte) ('A' + random.nextInt(26));
            }
        }
        return values;
    }

    Figures run(Product product, List<Long> nodes) throws InterruptedException {
        List<Writer> writers = new ArrayList<>();
        Figures found;
        try {
            for (int i = 0; i < plan.clients(); i++) {
                writers.add(product.writer(plan.batching()));
                if (plan.clients() > 1) {
                    connect(writers.get(i));
                }
            }
            if (plan.clients() > 1) {
                // Otherwise the next young collections copy all these clients, in measured time.
                System.gc();
            }
            fromNanos = System.nanoTime() + (long) (plan.warmUpSeconds() * 1e9);
            untilNanos = fromNanos + (long) (plan.seconds() * 1e9);
            Thread sender = new Thread(() -> send(writers), "sender");
            sender.start();
            found = measure(nodes);
            sender.join();
        } finally {
            writers.forEach(Writer::close);
        }
        if (failed.sum() > 0) {
            throw new IllegalStateException(failed.sum() + " records failed");
        }
        return found.with(latencies).with("records", (double) acknowledged.sum());
    }

    /** By a first record: a thousand take longer for that than the warm-up lasts. */
    private void connect(Writer writer) {
        CompletableFuture<Boolean> well = new CompletableFuture<>();
        writer.send(plan.topics().get(0), -1, values[0], well::complete);
        (well.join() ? acknowledged : failed).increment();
    }

    private Figures measure(List<Long> nodes) throws InterruptedException {
        sleepUntil(fromNanos);
        CpuTime before = CpuTime.now(nodes);
        long count = -acknowledged.sum();
        long nanos = -System.nanoTime();
        sleepUntil(untilNanos);
        CpuTime after = CpuTime.now(nodes);
        count += acknowledged.sum();
        nanos += System.nanoTime();
        if (count == 0) {
            throw new IllegalStateException(
                    "nothing was acknowledged in the measured seconds; is the disk full?");
        }
        return new Figures()
                .with("rate", count * 1e9 / nanos)
                .with(after.perGigabyte(before, (double) count * plan.recordBytes()));
    }

    private void send(List<Writer> writers) {
        Pace pace = new Pace(plan.perSecond());
        int sent = 0;
        for (long now = pace.next(); now < untilNanos; now = pace.next()) {
            long moment = now;
            boolean timed = plan.perSecond() > 0 && moment >= fromNanos;
            Ack ack =
                    well -> {
                        (well ? acknowledged : failed).increment();
                        if (timed) {
                            latencies.recordValue(System.nanoTime() - moment);
                        }
                    };
            Writer writer = writers.get(sent % writers.size());
            String topic = plan.topics().get(sent % plan.topics().size());
            byte[] value = values[sent % values.length];
            if (plan.keyed()) {
                writer.sendKeyed(topic, keys[sent % keys.length], value, ack);
            } else {
                writer.send(topic, -1, value, ack);
            }
            sent = sent == Integer.MAX_VALUE ? 0 : sent + 1;
        }
    }

    static void sleepUntil(long nanos) throws InterruptedException {
        for (long left = nanos - System.nanoTime(); left > 0; left = nanos - System.nanoTime()) {
            Thread.sleep(left / 1_000_000, (int) (left % 1_000_000));
        }
    }
}
