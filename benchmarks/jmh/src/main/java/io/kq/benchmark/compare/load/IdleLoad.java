package io.kq.benchmark.compare.load;

import io.kq.benchmark.compare.client.Batching;
import io.kq.benchmark.compare.cluster.Cluster;
import io.kq.benchmark.compare.cluster.Proc;
import java.io.IOException;
import java.util.Map;

/**
 * The resident memory of a node with six small partitions, as {@code rss} in MiB. Each round takes
 * another node. It must run before any other load.
 */
public final class IdleLoad implements Load {

    private static final int PARTITIONS = 6;

    @Override
    public Map<String, Double> run(Round round) throws IOException, InterruptedException {
        Backlog.fill(round, Payloads.random(100), Batching.DEFAULT, PARTITIONS, PARTITIONS);
        Thread.sleep(round.length().dividedBy(4).toMillis());
        long pid = round.cluster().pids().get(round.number() % Cluster.NODES);
        return Map.of("rss", Proc.residentMebibytes(pid));
    }
}
