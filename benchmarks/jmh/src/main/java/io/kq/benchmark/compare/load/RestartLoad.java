package io.kq.benchmark.compare.load;

import io.kq.benchmark.compare.cluster.Cluster;
import io.kq.benchmark.compare.cluster.Proc;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.util.Map;

/** Restarts node 0. Figures: {@code seconds} until it is ready, and then its {@code rss} in MiB. */
public record RestartLoad() implements Load {

    @Override
    public Map<String, Double> run(Round round) throws IOException, InterruptedException {
        Cluster cluster = round.cluster();
        cluster.shutDown(0);
        long startNanos = System.nanoTime();
        cluster.startNodes();
        long pid = cluster.pids().get(0);
        while (!isReady(cluster)) {
            if (ProcessHandle.of(pid).isEmpty()) {
                throw new IllegalStateException("The node exited before it was ready.");
            }
            Thread.sleep(10);
        }
        double seconds = (System.nanoTime() - startNanos) / 1e9;
        Thread.sleep(round.length().dividedBy(2).toMillis());
        return Map.of("seconds", seconds, "rss", Proc.residentMebibytes(pid));
    }

    private static boolean isReady(Cluster cluster) {
        try {
            return cluster.get(0, "/readyz").getResponseCode() == HttpURLConnection.HTTP_OK;
        } catch (IOException notListening) {
            return false;
        }
    }
}
