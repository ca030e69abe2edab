package io.kq.benchmark.compare.load;

import io.kq.benchmark.compare.client.Batching;
import io.kq.benchmark.compare.cluster.Cluster;
import java.util.HashMap;
import java.util.Map;

/**
 * Restarts a node that has missed some records of 1 KiB. Figures: {@code rate} in MiB per second,
 * from its registration until it is in sync, and those of a {@link LatencyLoad} that starts with
 * the catch-up.
 */
public record CatchUpLoad(int records) implements Load {

    private static final int PARTITIONS = 6;
    private static final int VALUE_BYTES = 1 << 10;

    @Override
    public Map<String, Double> run(Round round) throws Exception {
        String missed = round.topics().create(PARTITIONS, 0);
        String other = round.topics().create(1, 0);
        round.cluster().shutDown(Cluster.NODES - 1);
        Backlog.write(
                round, missed, Payloads.random(VALUE_BYTES), Batching.LARGE, PARTITIONS, records);
        round.cluster().startNodes();
        round.topics().awaitBrokers();

        Usage start = Usage.now(round.cluster(), 0);
        Map<String, Double> figures = new HashMap<>();
        LatencyLoad latency = new LatencyLoad(false);
        try (Workers probe =
                Workers.start(1, (workers, i) -> figures.putAll(latency.run(round, other)))) {
            round.topics().awaitInSync(missed);
            Usage used = Usage.now(round.cluster(), records).since(start);
            probe.join();
            figures.putAll(used.consumed(VALUE_BYTES));
        }
        return figures;
    }
}
