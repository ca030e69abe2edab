package io.kq.benchmark.compare.load;

import io.kq.benchmark.compare.client.Batching;
import io.kq.benchmark.compare.cluster.Proc;
import java.io.IOException;
import java.util.Map;

/**
 * One node whose partitions have ten records each, and no clients. Figures: {@code cpu} in percent
 * of one CPU, and {@code rss} in MiB.
 */
public record IdlePartitionsLoad(int partitions) implements Load {

    /** In round lengths, as is the next. The writes cause background work for a while. */
    private static final int PAUSE = 30;

    private static final int MEASURED = 8;

    @Override
    public Map<String, Double> run(Round round) throws IOException, InterruptedException {
        Backlog.fill(round, Payloads.random(100), Batching.DEFAULT, partitions, 10L * partitions);
        Thread.sleep(round.length().multipliedBy(PAUSE).toMillis());
        Usage start = Usage.now(round.cluster(), 0);
        Thread.sleep(round.length().multipliedBy(MEASURED).toMillis());
        Usage used = Usage.now(round.cluster(), 0).since(start);
        double rss = Proc.residentMebibytes(round.cluster().pids().get(0));
        return Map.of("cpu", 100.0 * used.cpuNanos() / used.nanos(), "rss", rss);
    }
}
