package io.kq.benchmark.kafka;

import io.kq.benchmark.compare.Figures;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import org.HdrHistogram.Histogram;

/** Small transactions per second and their commit latency, with each producer in a closed loop. */
final class TransactionRate {

    private static final int SIGNIFICANT_DIGITS = 3;

    private TransactionRate() {}

    /** TOPIC PRODUCERS WARM_UP_SECONDS SECONDS */
    static Figures run(Map<String, Object> connection, String[] args) {
        String topic = args[0];
        double seconds = Double.parseDouble(args[3]);
        List<SmallTransactions> producers = new ArrayList<>();
        Histogram commits = new Histogram(SIGNIFICANT_DIGITS);
        try {
            for (int i = 0; i < Integer.parseInt(args[1]); i++) {
                producers.add(new SmallTransactions(connection, topic + "-" + i, i, topic));
            }
            long fromNanos = System.nanoTime() + (long) (Double.parseDouble(args[2]) * 1e9);
            long toNanos = fromNanos + (long) (seconds * 1e9);
            producers.stream()
                    .map(
                            one ->
                                    CompletableFuture.supplyAsync(
                                            () -> loop(one, fromNanos, toNanos),
                                            task -> new Thread(task, "transactions").start()))
                    .toList()
                    .forEach(done -> commits.add(done.join()));
        } finally {
            producers.forEach(SmallTransactions::close);
        }
        SmallTransactions.verify(connection, topic, producers);
        return new Figures().with("rate", commits.getTotalCount() / seconds).with(commits);
    }

    /** Counts the commits that end in the interval, and the one that is in progress at its end. */
    private static Histogram loop(SmallTransactions producer, long fromNanos, long toNanos) {
        Histogram commits = new Histogram(SIGNIFICANT_DIGITS);
        while (System.nanoTime() - toNanos < 0) {
            OptionalLong nanos = producer.next();
            if (System.nanoTime() - fromNanos >= 0) {
                nanos.ifPresent(commits::recordValue);
            }
        }
        return commits;
    }
}
