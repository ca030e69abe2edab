package io.kq.benchmark.compare.load;

import io.kq.benchmark.compare.client.Acks;
import io.kq.benchmark.compare.client.Client;
import io.kq.benchmark.compare.cluster.Proc;
import io.kq.client.ProducerConfig;
import java.util.HashMap;
import java.util.Map;

/**
 * Ten producers each request the rate that one reached alone. The topic has {@code flush=fsync}, so
 * batches wait in the node for their acknowledgement. Figures: {@code rate} and the node's {@code
 * rss} with one producer, its {@code peak} in MiB since its start, and those of a {@link
 * LatencyLoad} afterwards.
 *
 * @param records of 1 KiB, for each producer
 */
public record OverloadLoad(int records) implements Load {

    private static final int PRODUCERS = 10;
    private static final int PARTITIONS = 6;

    /** Together five times the node's heap. compare.sh sizes this process for them. */
    private static final long BUFFER_BYTES = 128 << 20;

    @Override
    public Map<String, Double> run(Round round) throws Exception {
        String topic = round.topics().create(PARTITIONS, 0, Map.of("flush", "fsync"));
        long pid = round.cluster().pids().get(0);
        long startNanos = System.nanoTime();
        send(round, topic, Double.POSITIVE_INFINITY);
        double rate = records * 1e9 / (System.nanoTime() - startNanos);
        Map<String, Double> figures =
                new HashMap<>(Map.of("rate", rate, "rss", Proc.residentMebibytes(pid)));

        try (Workers producers =
                Workers.start(PRODUCERS, (workers, i) -> send(round, topic, rate))) {
            producers.join();
        }
        figures.put("peak", Proc.peakResidentMebibytes(pid));
        figures.putAll(new LatencyLoad(false).run(round));

        long sent = (PRODUCERS + 1L) * records;
        Checks.equal("records in the log", sent, round.topics().recordCount(topic));
        try (Client.Reader reader = round.grpcClient().reader(topic)) {
            new Progress(PARTITIONS).readUntil(sent, reader);
        }
        return figures;
    }

    private void send(Round round, String topic, double perSecond) {
        ProducerConfig settings = ProducerConfig.builder().bufferBytesMax(BUFFER_BYTES).build();
        byte[] value = new byte[1 << 10];
        Acks acks = new Acks();
        try (Client.Writer writer = round.grpcClient().writer(topic, settings, acks)) {
            Pace pace = new Pace(perSecond);
            for (int i = 0; i < records; i++) {
                pace.next();
                writer.send(Client.ANY_PARTITION, null, value);
            }
        }
        acks.verify();
    }
}
