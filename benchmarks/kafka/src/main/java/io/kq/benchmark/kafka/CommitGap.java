package io.kq.benchmark.kafka;

import io.kq.benchmark.compare.Figures;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.clients.admin.Admin;

/** The longest time without a commit of a busy producer after kill -9 of its coordinator. */
final class CommitGap {

    private static final Duration WARM_UP = Duration.ofSeconds(3);

    /** A first commit may precede the markers, or miss the partitions that the victim led. */
    private static final Duration AFTERWARDS = Duration.ofSeconds(2);

    private static final int COMMITS_AFTERWARDS_MIN = 20;
    private static final Duration GAP_MAX = Duration.ofSeconds(90);

    private CommitGap() {}

    /** TOPIC NODE...: the process ids of the nodes, in the order of their ids. */
    static Figures run(Map<String, Object> connection, String[] args) {
        String topic = args[0];
        try (SmallTransactions producer = new SmallTransactions(connection, topic, 0, topic)) {
            long warmNanos = System.nanoTime() + WARM_UP.toNanos();
            while (System.nanoTime() - warmNanos < 0) {
                producer.next();
            }
            int node = coordinator(connection, topic);
            ProcessHandle victim = ProcessHandle.of(Long.parseLong(args[1 + node])).orElseThrow();
            long gapNanos = longestGap(producer, victim);
            SmallTransactions.verify(connection, topic, List.of(producer));
            return new Figures().with("gap", gapNanos / 1e9).with("node", node);
        }
    }

    private static int coordinator(Map<String, Object> connection, String id) {
        try (Admin admin = Admin.create(connection)) {
            return admin.describeTransactions(List.of(id))
                    .description(id)
                    .toCompletionStage()
                    .toCompletableFuture()
                    .join()
                    .coordinatorId();
        }
    }

    /** Another thread sends the signal, so that it meets a transaction at any stage. */
    private static long longestGap(SmallTransactions producer, ProcessHandle victim) {
        long lastNanos = System.nanoTime();
        CompletableFuture<Boolean> killed = CompletableFuture.supplyAsync(victim::destroyForcibly);
        long longest = 0;
        long resumedNanos = lastNanos;
        int commitsSince = 0;
        while (commitsSince < COMMITS_AFTERWARDS_MIN
                || lastNanos - resumedNanos < AFTERWARDS.toNanos()) {
            boolean committed = producer.next().isPresent();
            long now = System.nanoTime();
            if (now - lastNanos > GAP_MAX.toNanos()) {
                throw new IllegalStateException("no commit for " + GAP_MAX);
            }
            if (committed) {
                if (now - lastNanos > longest) {
                    longest = now - lastNanos;
                    resumedNanos = now;
                    commitsSince = 0;
                }
                commitsSince++;
                lastNanos = now;
            }
        }
        if (!killed.join()) {
            throw new IllegalStateException("cannot kill process " + victim.pid());
        }
        return longest;
    }
}
