package io.kq.benchmark.producer;

import io.kq.client.batch.Accumulator;
import io.kq.client.batch.AckMode;
import io.kq.client.batch.ProducerSettings;
import io.kq.client.batch.SendCallback;
import io.kq.client.metadata.ClusterView;
import io.kq.client.metadata.NodeRoutes;
import io.kq.protocol.RejectedException;
import io.kq.protocol.record.CompressionCodec;
import io.kq.runtime.Clock;
import io.kq.runtime.EventLoop;
import io.kq.runtime.RandomSource;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Fork;
import org.openjdk.jmh.annotations.Measurement;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OperationsPerInvocation;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.TearDown;
import org.openjdk.jmh.annotations.Warmup;

/**
 * Time per record of 100 B in a producer, from {@code send} to the callback, over a cluster that
 * takes every batch at once: what the client costs without sockets. Two threads, as always: the one
 * that sends, and the loop.
 */
@SuppressWarnings("NullAway.Init") // JMH calls the set-up methods before anything else
@State(Scope.Thread)
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(TimeUnit.NANOSECONDS)
@Warmup(iterations = 3, time = 1)
@Measurement(iterations = 5, time = 1)
@Fork(
        value = 1,
        jvmArgsAppend = {"-Xms512m", "-Xmx512m"})
public class ProducerBenchmark {

    private static final int RECORDS = 100_000;
    private static final int PARTITIONS = 6;
    private static final long NOW = 1_790_000_000_000L;

    private final byte[] value = new byte[100];
    private EventLoop loop;
    private Accumulator accumulator;

    /** Starts a producer with the settings that clients have by default. */
    @Setup
    public void start() {
        loop =
                EventLoop.start(
                        "kq-producer",
                        (where, bug) -> {
                            throw new AssertionError(where, bug);
                        });
        Clock clock = Clock.system();
        WillingCluster cluster = new WillingCluster(loop, PARTITIONS);
        ClusterView view =
                new ClusterView(
                        loop,
                        clock,
                        cluster,
                        topic -> new CompletableFuture<>(),
                        List.of(WillingCluster.ADDRESS));
        ProducerSettings settings =
                new ProducerSettings(
                        AckMode.ALL,
                        true,
                        Duration.ZERO,
                        256 << 10,
                        32 << 20,
                        Duration.ofSeconds(60),
                        Duration.ofSeconds(120),
                        Duration.ofSeconds(10),
                        CompressionCodec.NONE,
                        "");
        accumulator =
                new Accumulator(
                        loop,
                        clock,
                        RandomSource.seeded(1),
                        settings,
                        new Accumulator.Ports(view, new NodeRoutes(view, clock), cluster, cluster));
    }

    /** Ends the loop. */
    @TearDown
    public void stop() {
        loop.close();
    }

    /** Sends, and waits for the last acknowledgement. */
    @Benchmark
    @OperationsPerInvocation(RECORDS)
    public void send() {
        for (int i = 0; i < RECORDS; i++) {
            accumulator.send(WillingCluster.TOPIC, -1, NOW, null, value, List.of(), Told.NOTHING);
        }
        accumulator.flush().join();
    }

    /** Counts nothing: the producer's own part is measured. */
    private enum Told implements SendCallback {
        NOTHING;

        @Override
        public void onAcknowledged(int partition, long offset) {}

        @Override
        public void onFailed(RejectedException why) {
            throw new AssertionError("a record was refused", why);
        }
    }
}
