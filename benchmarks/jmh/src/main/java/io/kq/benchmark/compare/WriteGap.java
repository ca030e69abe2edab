package io.kq.benchmark.compare;

import io.kq.benchmark.compare.Product.Batching;
import io.kq.benchmark.compare.Product.Writer;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.LongStream;

/**
 * How long a partition takes no writes when the node that leads it gets a signal: 200 records a
 * second, and the longest time without an acknowledgement from the signal on. Then all is read
 * back.
 */
final class WriteGap {

    private static final double PER_SECOND = 200;
    private static final long WARM_UP_NANOS = 4_000_000_000L;
    private static final long LISTEN_MAX_NANOS = 90_000_000_000L;
    private static final long AFTERWARDS_MILLIS = 2_500;
    private static final int VALUE_BYTES = 100;
    private static final Duration SILENCE = Duration.ofSeconds(1);

    private final String topic;
    private final AtomicLong signalled = new AtomicLong(Long.MAX_VALUE);
    private final AtomicLong firstNew = new AtomicLong();
    private final AtomicLong lastAck = new AtomicLong();
    private final AtomicLong gapMax = new AtomicLong();
    private final AtomicLong failed = new AtomicLong();

    /** Each record has its number in it. */
    private final AtomicLong sentCount = new AtomicLong();

    WriteGap(String topic) {
        this.topic = topic;
    }

    /**
     * Signals one of these nodes.
     *
     * @param metadata whether it is to be the one that leads the metadata too
     */
    Figures run(Product product, String signal, boolean metadata, List<Long> nodes)
            throws IOException, InterruptedException {
        int node = chosen(product, metadata, nodes.size());
        AtomicBoolean stop = new AtomicBoolean();
        try (Writer writer = product.writer(Batching.DEFAULT)) {
            Thread sender = new Thread(() -> send(writer, stop), "sender");
            sender.start();
            WriteLoad.sleepUntil(System.nanoTime() + WARM_UP_NANOS);
            signal(signal, nodes.get(node));
            stop.set(true);
            sender.join();
        }
        if (firstNew.get() == 0 || failed.get() > 0) {
            throw new IllegalStateException(
                    failed.get() + " records failed, or none was acknowledged after the signal");
        }
        // A frozen node takes connections: a new client would wait for its answers.
        ProcessHandle.of(nodes.get(node))
                .filter(frozen -> signal.equals("STOP"))
                .ifPresent(ProcessHandle::destroyForcibly);
        readBack(product);
        return new Figures()
                .with("intact", sentCount.doubleValue())
                .with("gap", gapMax.get() / 1e9)
                .with("node", node);
    }

    /** All were acknowledged: each is there once, in its place, and nothing follows. */
    private void readBack(Product product) {
        List<Long> read = new ArrayList<>();
        long deadline = System.nanoTime() + LISTEN_MAX_NANOS;
        try (Product.Reader reader = product.reader(topic, true)) {
            int before;
            do {
                before = read.size();
                reader.poll(
                        SILENCE, (partition, value) -> read.add(ByteBuffer.wrap(value).getLong()));
            } while ((read.size() > before || read.size() < sentCount.get())
                    && System.nanoTime() < deadline);
        }
        if (!read.equals(LongStream.range(0, sentCount.get()).boxed().toList())) {
            throw new IllegalStateException(
                    "lost, duplicated or reordered: "
                            + sentCount
                            + " acknowledged, "
                            + read.size()
                            + " read");
        }
    }

    /** Creates the topic so that the node leads it. */
    private int chosen(Product product, boolean metadata, int count) throws InterruptedException {
        try (Administration administration = product.administration()) {
            int node = (administration.metadataLeader() + (metadata ? 0 : 1)) % count;
            List<Integer> replicas = new ArrayList<>();
            for (int i = 0; i < count; i++) {
                replicas.add((node + i) % count);
            }
            administration.create(topic, replicas);
            while (administration.whole(List.of(topic)) < 1) {
                Thread.sleep(10);
            }
            return node;
        }
    }

    /** Returns some time after the node has ended and another one acknowledges. */
    private void signal(String signal, long pid) throws IOException, InterruptedException {
        ProcessHandle node = ProcessHandle.of(pid).orElseThrow();
        new ProcessBuilder("kill", "-" + signal, Long.toString(pid)).inheritIO().start().waitFor();
        // Starting kill(1) takes a while itself: only what is sent from here on counts.
        signalled.set(System.nanoTime());
        long deadline = System.nanoTime() + LISTEN_MAX_NANOS;
        while (firstNew.get() == 0 && System.nanoTime() < deadline) {
            Thread.sleep(5);
        }
        try {
            if (!signal.equals("STOP")) {
                node.onExit().get();
            }
        } catch (ExecutionException e) {
            throw new IllegalStateException(e);
        }
        Thread.sleep(AFTERWARDS_MILLIS);
    }

    private void send(Writer writer, AtomicBoolean stop) {
        Pace pace = new Pace(PER_SECOND);
        lastAck.set(System.nanoTime()); // the first one may come only after the signal
        while (!stop.get()) {
            pace.next();
            long sent = System.nanoTime();
            byte[] value =
                    ByteBuffer.allocate(VALUE_BYTES).putLong(sentCount.getAndIncrement()).array();
            writer.send(topic, 0, value, well -> ended(sent, well));
        }
    }

    private void ended(long sent, boolean well) {
        if (!well) {
            failed.incrementAndGet();
            return;
        }
        long now = System.nanoTime();
        long before = lastAck.getAndSet(now);
        if (now > signalled.get()) {
            gapMax.accumulateAndGet(now - before, Math::max);
            if (sent > signalled.get()) {
                firstNew.compareAndSet(0, now);
            }
        }
    }
}
