package io.kq.benchmark.compare;

import io.kq.benchmark.compare.cluster.Cluster;
import io.kq.benchmark.compare.cluster.NodeSetup;
import io.kq.benchmark.compare.cluster.Volume;
import io.kq.benchmark.compare.load.BurstLoad;
import io.kq.benchmark.compare.load.CatchUpLoad;
import io.kq.benchmark.compare.load.CoordinatorFailoverLoad;
import io.kq.benchmark.compare.load.IdlePartitionsLoad;
import io.kq.benchmark.compare.load.LatencyLoad;
import io.kq.benchmark.compare.load.ManyCommitsLoad;
import io.kq.benchmark.compare.load.OverloadLoad;
import io.kq.benchmark.compare.load.RestartLoad;
import io.kq.benchmark.compare.load.SchemaLookupLoad;
import io.kq.benchmark.compare.load.ValidatedProduceLoad;
import io.kq.benchmark.compare.report.Row.Unit;
import java.util.List;
import java.util.Optional;
import java.util.function.IntUnaryOperator;

/**
 * Workloads outside the usual comparison, and the nodes that they need.
 *
 * @param volumes of each node; empty: all share the machine's disk
 */
record Suite(
        NodeSetup nodes,
        List<Workload> workloads,
        boolean besideKafka,
        Optional<Volume.Limits> volumes) {

    private Suite(NodeSetup nodes, Workload... workloads) {
        this(nodes, List.of(workloads), false, Optional.empty());
    }

    /** {@code size} maps the suite's default size to that of this run. */
    static Suite named(String name, IntUnaryOperator size) {
        return switch (name) {
            case "catch-up" -> catchUp(size.applyAsInt(5_000_000));
            case "groups" -> groups(size.applyAsInt(20_000));
            case "idle" -> idle(size.applyAsInt(10_000));
            case "overload" -> overload(size.applyAsInt(2_000_000));
            case "schemas" -> schemas(size.applyAsInt(100_000));
            case "sustained" -> SustainedSuites.throughput();
            case "sustained-single" -> SustainedSuites.singleNodeThroughput();
            case "latency-curve" -> SustainedSuites.latencyCurve(size.applyAsInt(96_000));
            case "volumes" -> SustainedSuites.volumes();
            case "sick-disks" -> SustainedSuites.sickDisks();
            case "reads" -> SustainedSuites.reads(true);
            case "unchecked-reads" -> SustainedSuites.reads(false);
            case "burst" -> burst(size.applyAsInt(128));
            case "scale-out" -> SustainedSuites.scaleOut(size.applyAsInt(3));
            default -> throw new IllegalArgumentException("Unknown suite " + name + ".");
        };
    }

    private static Suite catchUp(int records) {
        return new Suite(
                NodeSetup.STANDARD,
                Workload.of("latency", new LatencyLoad(false))
                        .row("p50", "End-to-end latency, p50", Unit.MILLISECONDS)
                        .row("p99", "End-to-end latency, p99", Unit.MILLISECONDS),
                Workload.of("catch-up", new CatchUpLoad(records))
                        .warmUpWeight(0)
                        .row("p50", "Latency during a catch-up, p50", Unit.MILLISECONDS)
                        .row("p99", "Latency during a catch-up, p99", Unit.MILLISECONDS)
                        .row("rate", "Catch-up", Unit.MEBIBYTES_PER_SECOND));
    }

    private static Suite groups(int commitsPerSecond) {
        return new Suite(
                NodeSetup.STANDARD.with(List.of("coordination.shards=1")),
                Workload.of("many-commits", new ManyCommitsLoad(commitsPerSecond))
                        .row("commit-p50", "Commit, p50", Unit.MILLISECONDS)
                        .row("commit-p99", "Commit, p99", Unit.MILLISECONDS)
                        .row("mixed-commit-p99", "Commit beside creations, p99", Unit.MILLISECONDS)
                        .row("create-p99", "Topic creation, p99", Unit.MILLISECONDS)
                        .row("mixed-create-p99", "Creation beside commits, p99", Unit.MILLISECONDS)
                        .row("failed", "Failed commits", Unit.PERCENT),
                Workload.of("failover-coordinator", new CoordinatorFailoverLoad())
                        .warmUpWeight(0)
                        .row("gap", "Commit gap after kill -9 of the coordinator", Unit.SECONDS)
                        .row("failed", "Failed commits around that kill", Unit.PERCENT));
    }

    private static Suite idle(int partitions) {
        return new Suite(
                NodeSetup.single(),
                Workload.of("restart", new RestartLoad())
                        .warmUpWeight(0)
                        .row("seconds", "Empty node: restart", Unit.SECONDS)
                        .row("rss", "Empty node: memory", Unit.MEBIBYTES),
                Workload.of("idle-partitions", new IdlePartitionsLoad(partitions))
                        .warmUpWeight(0)
                        .row("cpu", partitions + " idle partitions: one CPU", Unit.PERCENT)
                        .row("rss", partitions + " idle partitions: memory", Unit.MEBIBYTES));
    }

    private static Suite overload(int records) {
        return new Suite(
                NodeSetup.single("-Xms256m", "-Xmx256m"),
                Workload.of("overload", new OverloadLoad(records))
                        .warmUpWeight(0)
                        .row("rate", "One producer", Unit.RECORDS_PER_SECOND)
                        .row("rss", "One producer: memory", Unit.MEBIBYTES)
                        .row("peak", "Ten producers: peak memory", Unit.MEBIBYTES)
                        .row("p99", "End-to-end latency afterwards, p99", Unit.MILLISECONDS));
    }

    /** The heap and the memory are the Helm chart's. Nothing enforces the limit. */
    private static Suite burst(int clients) {
        List<String> largeHost =
                List.of(
                        "-XX:InitialRAMPercentage=15",
                        "-XX:MaxRAMPercentage=40",
                        "-XX:MaxRAM=1g",
                        "-XX:ActiveProcessorCount=64");
        return new Suite(
                new NodeSetup(Cluster.NODES, largeHost, List.of()),
                burst("burst", clients, false),
                burst("burst-tls", clients, true));
    }

    private static Workload burst(String name, int clients, boolean tls) {
        String label = clients + " producers and consumers" + (tls ? " with TLS" : "");
        return Workload.of(name, new BurstLoad(clients, tls))
                .warmUpWeight(0)
                .row("peak", label + ": peak anonymous memory of a node", Unit.MEBIBYTES)
                .row("threads", label + ": largest node", Unit.THREADS);
    }

    /** The lookups come first, because they expect consecutive ids in a growing registry. */
    private static Suite schemas(int versions) {
        return new Suite(
                NodeSetup.single("-Xmx2g"),
                lookup("lookup-small", Math.min(1_000, versions)),
                lookup("lookup-large", versions),
                validation(1 << 10),
                validation(100));
    }

    private static Workload lookup(String name, int versions) {
        return Workload.of(name, new SchemaLookupLoad(versions))
                .row("p50", "Lookup among " + versions + " versions, p50", Unit.MICROSECONDS);
    }

    private static Workload validation(int valueBytes) {
        String label = "Produce " + valueBytes + "-byte records with id validation";
        return Workload.of("validation-" + valueBytes, new ValidatedProduceLoad(valueBytes))
                .row("rate", label, Unit.RECORDS_PER_SECOND)
                .row("ratio", label + ": ratio to none", Unit.RATIO);
    }
}
