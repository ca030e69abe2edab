package io.kq.benchmark.tiered;

import io.kq.benchmark.compare.client.Batching;
import io.kq.benchmark.compare.cluster.Cluster;
import io.kq.benchmark.compare.load.Backlog;
import io.kq.benchmark.compare.load.Load;
import io.kq.benchmark.compare.load.Payloads;
import io.kq.benchmark.compare.load.Round;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;

/**
 * One producer writes a number of records at its maximum rate. CPU time counts until the last one
 * is uploaded, so an upload that falls behind hides no cost.
 *
 * <p>Figures: {@code rate} in acknowledged records per second; {@code brokers} and {@code store} in
 * CPU seconds per 10^9 bytes; and {@code perCpu} in records per CPU second of the brokers and the
 * producer, which limits the rate if the store runs on another machine.
 */
record ProduceCost(Tiers tiers, Store store, long recordCount, boolean tiered) implements Load {

    private static final int PARTITIONS = 6;
    private static final int VALUE_BYTES = 1 << 10;

    private record CpuNanos(long brokers, long producer, long store) {}

    @Override
    public Map<String, Double> run(Round round) throws InterruptedException {
        Cluster cluster = round.cluster();
        Payloads payloads = Payloads.random(VALUE_BYTES);
        String topic = cluster.topics().create(PARTITIONS, 0, tiered ? Tiers.ENABLED : Map.of());
        CpuNanos before = cpu(cluster);
        long startNanos = System.nanoTime();
        Backlog.write(round, topic, payloads, Batching.LARGE, PARTITIONS, recordCount);
        long nanos = System.nanoTime() - startNanos;
        if (tiered) {
            tiers.awaitUploaded(topic, recordCount);
        }
        CpuNanos after = cpu(cluster);
        cluster.topics().deleteAllBut(Optional.empty());

        double bytes = (double) recordCount * VALUE_BYTES;
        long brokers = after.brokers() - before.brokers();
        long producer = after.producer() - before.producer();
        return Map.of(
                "rate", recordCount * 1e9 / nanos,
                "perCpu", recordCount * 1e9 / (brokers + producer),
                "brokers", brokers / bytes,
                "store", (after.store() - before.store()) / bytes);
    }

    /** The relay runs in this process, but belongs to the store. */
    private CpuNanos cpu(Cluster cluster) {
        Duration own = ProcessHandle.current().info().totalCpuDuration().orElseThrow();
        Duration relay = store.relay().cpuTime();
        return new CpuNanos(
                cluster.cpuTime().toNanos(),
                own.minus(relay).toNanos(),
                store.cpuTime().plus(relay).toNanos());
    }
}
