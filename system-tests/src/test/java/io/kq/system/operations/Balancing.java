package io.kq.system.operations;

import static io.kq.runtime.Eventually.eventually;
import static io.kq.system.harness.ClusterUnderLoad.TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;

import io.kq.protocol.balance.BalanceCommand;
import io.kq.system.harness.ClusterUnderLoad;
import io.kq.system.harness.NodeProcess;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;

/** The balancer moves the workloads' replicas to a new broker and back. */
record Balancing(ClusterUnderLoad load, Testbed testbed) {
    private static final double DEVIATION_MAX = 0.10;
    private static final double MOVED_MAX = 1.2;
    private static final Duration MOVES_TIMEOUT = Duration.ofMinutes(2);

    void growAndShrink(NodeProcess victim) throws IOException, GeneralSecurityException {
        try (NodeProcess added = testbed.prepareBroker(Schedule.NODES)) {
            // An earlier operation may have assigned its replicas explicitly, which pins them.
            load.admin().alterBalance(BalanceCommand.unpin(load.plan().topic())).join();
            load.begin("balancing, kill -9", victim);
            added.start();
            added.awaitReady();
            eventually(
                    "the balancer assigns a replica to the new broker",
                    TIMEOUT,
                    () -> {
                        load.admin()
                                .alterBalance(BalanceCommand.of(BalanceCommand.Action.RUN))
                                .exceptionally(error -> 0)
                                .join();
                        return hostsWorkload(added);
                    });
            victim.kill();
            load.awaitFailover(victim);
            victim.start();
            victim.awaitReady();
            remove(List.of(added));
            load.tookEffect("replicas moved to node " + added.id() + " and back");
        }
    }

    private boolean hostsWorkload(NodeProcess node) {
        return load.admin().describeTopic(load.plan().topic()).join().partitions().stream()
                .anyMatch(partition -> partition.replicas().contains(node.id()));
    }

    void remove(List<NodeProcess> brokers) {
        testbed.kq(
                "node decommission --no-input "
                        + brokers.stream()
                                .map(one -> Integer.toString(one.id()))
                                .collect(Collectors.joining(",")));
        for (NodeProcess broker : brokers) {
            broker.stop();
            eventually(
                    "the broker is unregistered",
                    TIMEOUT,
                    () ->
                            load.admin()
                                    .unregisterBroker(broker.id())
                                    .thenApply(done -> true)
                                    .join());
        }
    }

    /** The operator only starts and decommissions nodes. No write may fail. */
    void doubleAndHalve() throws IOException, GeneralSecurityException {
        List<String> topics =
                List.of(load.plan().topic(), fill("large", 96_000), fill("small", 24_000));
        String failures = failedWrites();
        try (NodeProcess fourth = testbed.prepareBroker(3);
                NodeProcess fifth = testbed.prepareBroker(4);
                NodeProcess sixth = testbed.prepareBroker(5)) {
            List<NodeProcess> added = List.of(fourth, fifth, sixth);
            load.begin("from three nodes to six and back");
            CopyLog growth = new CopyLog(load.admin(), topics, 3);
            added.forEach(NodeProcess::start);
            added.forEach(NodeProcess::awaitReady);
            judge(
                    growth,
                    6,
                    growth.bytesOn(0, 2) / 2,
                    () ->
                            growth.copiedBytes() > 0
                                    && !load.admin()
                                            .describeBalance(0)
                                            .join()
                                            .progress()
                                            .running());
            CopyLog shrinkage = new CopyLog(load.admin(), topics, 6);
            CompletableFuture<Void> removal = CompletableFuture.runAsync(() -> remove(added));
            judge(
                    shrinkage,
                    3,
                    shrinkage.bytesOn(3, 5),
                    () -> removal.thenApply(done -> true).getNow(false));
        }
        assertThat(failedWrites()).isEqualTo(failures);
    }

    private String failedWrites() {
        return load.workload().counts().replaceAll("(ok|commits)=\\d+", "");
    }

    private String fill(String topic, int kibibytes) {
        testbed.kq("topics --create --partitions 24 --replication-factor 3 --topic " + topic);
        testbed.kq(
                "perf produce --record-size 1024 --num-records " + kibibytes + " --topic " + topic);
        return topic;
    }

    private void judge(CopyLog copies, int brokers, long minimumBytes, BooleanSupplier ended) {
        eventually(
                "the moves end",
                MOVES_TIMEOUT,
                () -> {
                    copies.look();
                    return ended.getAsBoolean();
                });
        copies.look();
        List<Integer> counts = copies.replicaCounts(brokers);
        double mean = counts.stream().mapToInt(count -> count).average().orElseThrow();
        double moved = (double) copies.copiedBytes() / minimumBytes;
        assertThat(counts)
                .as("replicas per broker")
                .allMatch(count -> Math.abs(count - mean) <= DEVIATION_MAX * mean);
        assertThat(moved).as("moved bytes, relative to the minimum").isLessThanOrEqualTo(MOVED_MAX);
        load.tookEffect(
                String.format(
                        Locale.ROOT, "replicas %s; moved %.2f times the minimum", counts, moved));
    }
}
