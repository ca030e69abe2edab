package io.kq.benchmark.compare;

import io.kq.benchmark.compare.client.Batching;
import io.kq.benchmark.compare.cluster.Cluster;
import io.kq.benchmark.compare.cluster.NodeSetup;
import io.kq.benchmark.compare.cluster.Product;
import io.kq.benchmark.compare.cluster.Volume;
import io.kq.benchmark.compare.load.Backlog;
import io.kq.benchmark.compare.load.BulkWritesLoad;
import io.kq.benchmark.compare.load.ConsumeLoad;
import io.kq.benchmark.compare.load.LatencyLoad;
import io.kq.benchmark.compare.load.Payloads;
import io.kq.benchmark.compare.load.ScaleOutLoad;
import io.kq.benchmark.compare.load.SickDiskLoad;
import io.kq.benchmark.compare.load.SustainedLoad;
import io.kq.benchmark.compare.load.UncachedReadLoad;
import io.kq.benchmark.compare.report.LatencyPlot;
import io.kq.benchmark.compare.report.Row.Unit;
import java.util.List;
import java.util.Optional;

/** The suites whose rounds are meant to last minutes, so that they load the disks. */
final class SustainedSuites {
    private static final Volume.Limits NETWORK_VOLUME = new Volume.Limits(500, 60);

    /**
     * So slow that nine brokers reach it long before they exhaust the processors that they share.
     */
    private static final Volume.Limits SLOW_VOLUME = new Volume.Limits(3_000, 3);

    /** In records per second. Steps of two would be too coarse for a ratio of rates. */
    private static final List<Integer> RATES =
            List.of(
                    250, 500, 1_000, 2_000, 4_000, 6_000, 8_000, 12_000, 16_000, 24_000, 32_000,
                    48_000, 64_000, 96_000);

    private SustainedSuites() {}

    static Suite throughput() {
        return throughput("sustained", "Three nodes, three replicas", Cluster.NODES);
    }

    /** Three nodes and their clients can need more CPUs than the machine has. */
    static Suite singleNodeThroughput() {
        return throughput("sustained-single", "One node, one replica", 1);
    }

    private static Suite throughput(String name, String label, int nodeCount) {
        Workload workload =
                Workload.of(name, new SustainedLoad())
                        .withKqClient()
                        .overheadSeconds(40)
                        .row(
                                "rate",
                                label + ": 100-byte records with a consumer and retention",
                                Unit.RECORDS_PER_SECOND)
                        .row("cpu", "The same: broker CPU", Unit.SECONDS_PER_GIGABYTE)
                        .row("kept", "The same: not yet deleted at the end", Unit.PERCENT);
        NodeSetup nodes =
                new NodeSetup(
                        nodeCount,
                        Product.HEAP_OPTIONS,
                        List.of("log.retention.check.interval.ms=2000"));
        return new Suite(nodes, List.of(workload), true, Optional.empty());
    }

    static Suite latencyCurve(int rateMax) {
        List<Workload> points =
                RATES.stream()
                        .filter(rate -> rate <= Math.max(RATES.get(1), rateMax))
                        .map(SustainedSuites::point)
                        .toList();
        return new Suite(NodeSetup.STANDARD, points, true, Optional.empty());
    }

    private static Workload point(int rate) {
        return Workload.of(LatencyPlot.PREFIX + rate, new LatencyLoad(false, rate))
                .overheadSeconds(10)
                .row("p99", "End-to-end latency at " + rate + " records/s, p99", Unit.MILLISECONDS);
    }

    static Suite volumes() {
        Backlog backlog = new Backlog(Payloads.random(1 << 10), Batching.LARGE, 6, 20_000, true);
        Workload read =
                Workload.of("consume-uncached", new UncachedReadLoad(backlog))
                        .warmUpWeight(0)
                        .row(
                                "rate",
                                "Consume a backlog from the volume",
                                Unit.MEBIBYTES_PER_SECOND);
        return new Suite(
                NodeSetup.STANDARD,
                List.of(bulk(12, 20), bulk(300, 10), bulk(12, 30), read),
                true,
                Optional.of(NETWORK_VOLUME));
    }

    private static Workload bulk(int partitions, int rate) {
        String label = rate + " MiB/s to " + partitions + " partitions: ";
        return Workload.of("bulk-" + partitions + "-" + rate, new BulkWritesLoad(partitions, rate))
                .overheadSeconds(12)
                .row("commit", label + "commitSync, p99", Unit.MILLISECONDS)
                .row("transaction", label + "transaction, p99", Unit.MILLISECONDS)
                .row("produce", label + "small write, p99", Unit.MILLISECONDS);
    }

    static Suite sickDisks() {
        List<Workload> workloads =
                List.of(
                        bulk(SickDiskLoad.PARTITIONS, SickDiskLoad.MEBIBYTES_PER_SECOND),
                        hung("controller", "The controller's", true),
                        hung("other", "Another node's", false),
                        slow("controller", "The controller's", true),
                        slow("other", "Another node's", false));
        return new Suite(NodeSetup.STANDARD, workloads, true, Optional.of(NETWORK_VOLUME));
    }

    private static Workload hung(String name, String whose, boolean controller) {
        String label = whose + " volume hangs: longest ";
        return Workload.of("hung-" + name, new SickDiskLoad(true, controller))
                .warmUpWeight(0)
                .overheadSeconds(25)
                .row("commit", label + "commitSync", Unit.SECONDS)
                .row("transaction", label + "transaction", Unit.SECONDS)
                .row("produce", label + "small write", Unit.SECONDS);
    }

    private static Workload slow(String name, String whose, boolean controller) {
        String label = whose + " volume is slow: p99 slowdown of ";
        return Workload.of("slow-" + name, new SickDiskLoad(false, controller))
                .warmUpWeight(0)
                .overheadSeconds(110)
                .row("commit", label + "commitSync", Unit.SLOWDOWN)
                .row("transaction", label + "transactions", Unit.SLOWDOWN)
                .row("produce", label + "small writes", Unit.SLOWDOWN);
    }

    /** The backlog of the usual comparison. */
    static Suite reads(boolean checked) {
        String label = "Consume a backlog " + (checked ? "with" : "without") + " the CRC check";
        Workload workload =
                Workload.of(
                                checked ? "reads" : "unchecked-reads",
                                new ConsumeLoad(Workloads.backlog(), false))
                        .overheadSeconds(8)
                        .row("rate", label, Unit.MEBIBYTES_PER_SECOND)
                        .row("cpu", label + ": broker CPU", Unit.SECONDS_PER_GIGABYTE);
        NodeSetup nodes = NodeSetup.STANDARD.with(List.of("log.fetch.check.crcs=" + checked));
        return new Suite(nodes, List.of(workload), true, Optional.empty());
    }

    /** Writes are synced, or the page cache would hide the volumes' limit. */
    static Suite scaleOut(int size) {
        int brokers = Math.max(Cluster.NODES, size);
        NodeSetup nodes = new NodeSetup(brokers, List.of(), List.of("flush=fsync"));
        String label = "Produce to " + brokers + " brokers";
        Workload workload =
                Workload.of("scale-out-" + brokers, new ScaleOutLoad(brokers))
                        .row("rate", label, Unit.RECORDS_PER_SECOND)
                        .row("each", label + ": per broker", Unit.RECORDS_PER_SECOND)
                        .row("busy", label + ": their share of all CPUs", Unit.PERCENT);
        return new Suite(nodes, List.of(workload), false, Optional.of(SLOW_VOLUME));
    }
}
