package io.kq.benchmark.compare;

import static io.kq.benchmark.compare.report.Row.Unit.MEBIBYTES;
import static io.kq.benchmark.compare.report.Row.Unit.MEBIBYTES_PER_SECOND;
import static io.kq.benchmark.compare.report.Row.Unit.MILLISECONDS;
import static io.kq.benchmark.compare.report.Row.Unit.PER_SECOND;
import static io.kq.benchmark.compare.report.Row.Unit.RECORDS_PER_SECOND;
import static io.kq.benchmark.compare.report.Row.Unit.SECONDS;
import static io.kq.benchmark.compare.report.Row.Unit.SECONDS_PER_GIGABYTE;

import io.kq.benchmark.compare.client.Batching;
import io.kq.benchmark.compare.load.Backlog;
import io.kq.benchmark.compare.load.CommitLoad;
import io.kq.benchmark.compare.load.ConsumeLoad;
import io.kq.benchmark.compare.load.FailoverLoad;
import io.kq.benchmark.compare.load.FailoverLoad.Fault;
import io.kq.benchmark.compare.load.FleetLoad;
import io.kq.benchmark.compare.load.GroupsLoad;
import io.kq.benchmark.compare.load.IdleCpuLoad;
import io.kq.benchmark.compare.load.IdleLoad;
import io.kq.benchmark.compare.load.KeyOrderLoad;
import io.kq.benchmark.compare.load.LatencyLoad;
import io.kq.benchmark.compare.load.MoveLoad;
import io.kq.benchmark.compare.load.Payloads;
import io.kq.benchmark.compare.load.ProduceLoad;
import io.kq.benchmark.compare.load.QueueLoad;
import io.kq.benchmark.compare.load.ScheduledJobsLoad;
import io.kq.benchmark.compare.load.SlowJobsLoad;
import io.kq.benchmark.compare.load.TransactionLoad;
import io.kq.benchmark.compare.load.WaitingJobsLoad;
import io.kq.benchmark.compare.report.Row;
import io.kq.benchmark.compare.report.Sample;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/** The workloads of the comparison. To add a row, add it here and describe it in the docs. */
final class Workloads {

    private static final int PARTITIONS = 6;
    private static final Duration ZONE_ROUND_TRIP = Duration.ofMillis(2);

    private Workloads() {}

    /**
     * In the order in which they run. Idle memory needs nodes that have done nothing. Small
     * requests warm up a path faster than large ones, so default batching comes before the other
     * producers, and latency before the backlog. Commits warm up the heartbeats' path for the idle
     * CPU. Failovers leave cold nodes behind.
     */
    static List<Workload> all() {
        return Stream.of(
                        idle(),
                        produce(),
                        latency(),
                        consume(),
                        commits(),
                        idleCpu(),
                        acrossZones(),
                        queues(),
                        move(),
                        fleet(),
                        failovers())
                .flatMap(List::stream)
                .toList();
    }

    static List<Row> rows(List<Workload> workloads) {
        return workloads.stream().flatMap(workload -> workload.rows().stream()).toList();
    }

    private static List<Workload> idle() {
        return List.of(
                Workload.of("idle", new IdleLoad())
                        .warmUpWeight(0)
                        .overheadSeconds(0)
                        .row("rss", "Memory of an idle node", MEBIBYTES));
    }

    private static List<Workload> produce() {
        Payloads random = Payloads.random(1 << 10);
        ProduceLoad small = new ProduceLoad(random, Batching.DEFAULT, PARTITIONS, false);
        ProduceLoad large = new ProduceLoad(random, Batching.LARGE, PARTITIONS, false);
        ProduceLoad tiny = new ProduceLoad(Payloads.random(100), Batching.LARGE, PARTITIONS, false);
        ProduceLoad keyed = new ProduceLoad(Payloads.keyedJson(), Batching.LZ4, 60, false);
        ProduceLoad zstd =
                new ProduceLoad(Payloads.keyedJson(), Batching.LARGE_ZSTD, PARTITIONS, false);
        ProduceLoad tls = new ProduceLoad(random, Batching.LARGE, PARTITIONS, true);
        return List.of(
                Workload.of("produce-default", small)
                        .withKqClient()
                        .warmUpWeight(10)
                        .headline("rate", "Produce, default batching", RECORDS_PER_SECOND),
                Workload.of("produce-large", large)
                        .withKqClient()
                        .overheadSeconds(6)
                        .headline("rate", "Produce, 256 KiB batches", RECORDS_PER_SECOND)
                        .row("cpu", "Produce, 256 KiB batches: broker CPU", SECONDS_PER_GIGABYTE)
                        .row(
                                Sample.OF_BARE_LOG,
                                "Produce, 256 KiB batches: ratio to a bare log",
                                Row.Unit.RATIO),
                Workload.of("produce-100-bytes", tiny)
                        .withKqClient()
                        .headline(
                                "rate",
                                "Produce 100-byte records, 256 KiB batches",
                                RECORDS_PER_SECOND),
                Workload.of("produce-keyed", keyed)
                        .withKqClient()
                        .warmUpWeight(2)
                        .row("rate", "Produce keyed JSON, lz4, 60 partitions", RECORDS_PER_SECOND)
                        .row("cpu", "Produce keyed JSON: broker CPU", SECONDS_PER_GIGABYTE),
                Workload.of("produce-zstd", zstd)
                        .row("rate", "Produce JSON, zstd, 256 KiB batches", RECORDS_PER_SECOND)
                        .row(
                                "cpu",
                                "Produce zstd, 256 KiB batches: broker CPU",
                                SECONDS_PER_GIGABYTE),
                Workload.of("produce-tls", tls)
                        .withKqClient()
                        .warmUpWeight(2)
                        .row("rate", "Produce with TLS, 256 KiB batches", RECORDS_PER_SECOND));
    }

    private static List<Workload> latency() {
        return List.of(
                Workload.of("latency", new LatencyLoad(false))
                        .withKqClient()
                        .warmUpWeight(2)
                        .overheadSeconds(1)
                        .row("p50", "End-to-end latency, p50", MILLISECONDS)
                        .headline("p99", "End-to-end latency, p99", MILLISECONDS));
    }

    static Backlog backlog() {
        return new Backlog(Payloads.random(1 << 10), Batching.LARGE, PARTITIONS, 300_000, true);
    }

    private static List<Workload> consume() {
        Backlog backlog = backlog();
        return List.of(
                Workload.of("consume-backlog", new ConsumeLoad(backlog, false))
                        .withKqClient()
                        .overheadSeconds(8)
                        .headline("rate", "Consume a backlog", MEBIBYTES_PER_SECOND)
                        .row("cpu", "Consume a backlog: broker CPU", SECONDS_PER_GIGABYTE),
                Workload.of("consume-groups", new GroupsLoad(backlog, 10))
                        .withKqClient()
                        .row("rate", "Ten groups reading one topic", MEBIBYTES_PER_SECOND),
                Workload.of("consume-tls", new ConsumeLoad(backlog, true))
                        .withKqClient()
                        .row("rate", "Consume a backlog with TLS", MEBIBYTES_PER_SECOND));
    }

    private static List<Workload> commits() {
        return List.of(
                Workload.of("commit", new CommitLoad(1))
                        .warmUpWeight(2)
                        .overheadSeconds(1)
                        .headline("rate", "commitSync in a loop", PER_SECOND)
                        .row("cpu", "commitSync: broker CPU per commit", MILLISECONDS),
                Workload.of("transactions", new TransactionLoad(16))
                        .warmUpWeight(3)
                        .headline("rate", "Small transactions, 16 producers", PER_SECOND));
    }

    private static List<Workload> idleCpu() {
        return List.of(
                Workload.of("idle-cpu", new IdleCpuLoad())
                        .overheadSeconds(1)
                        .row("cpu", "Three idle nodes: share of one CPU", Row.Unit.PERCENT));
    }

    private static List<Workload> acrossZones() {
        Payloads random = Payloads.random(1 << 10);
        ProduceLoad small = new ProduceLoad(random, Batching.DEFAULT, PARTITIONS, false);
        ProduceLoad large = new ProduceLoad(random, Batching.LARGE, PARTITIONS, false);
        return Stream.of(
                        Workload.of("zones-produce-default", small)
                                .row(
                                        "rate",
                                        "Across zones: produce, default batching",
                                        RECORDS_PER_SECOND),
                        Workload.of("zones-produce-large", large)
                                .row(
                                        "rate",
                                        "Across zones: produce, 256 KiB batches",
                                        RECORDS_PER_SECOND),
                        Workload.of("zones-latency", new LatencyLoad(false))
                                .overheadSeconds(1)
                                .row("p50", "Across zones: end-to-end latency, p50", MILLISECONDS)
                                .row("p99", "Across zones: end-to-end latency, p99", MILLISECONDS),
                        Workload.of("zones-commit", new CommitLoad(32))
                                .row("rate", "Across zones: commitSync in 32 groups", PER_SECOND),
                        Workload.of("zones-transactions", new TransactionLoad(16))
                                .row(
                                        "rate",
                                        "Across zones: small transactions, 16 producers",
                                        PER_SECOND))
                .map(workload -> workload.roundTrip(ZONE_ROUND_TRIP))
                .toList();
    }

    private static List<Workload> fleet() {
        return List.of(
                Workload.of("fleet", new FleetLoad())
                        .warmUpWeight(3)
                        .overheadSeconds(8)
                        .row("rate", "Fleet of 40 clients on 600 partitions", RECORDS_PER_SECOND)
                        .row("cpu", "Fleet: broker CPU", SECONDS_PER_GIGABYTE));
    }

    private static List<Workload> queues() {
        Backlog backlog = new Backlog(Payloads.random(100), Batching.DEFAULT, 1, 300_000, false);
        return List.of(
                Workload.of("queue-1", new QueueLoad(backlog, 1))
                        .warmUpWeight(2)
                        .overheadSeconds(6)
                        .row("rate", "Queue, 1 consumer: accepted records", RECORDS_PER_SECOND),
                Workload.of("queue-16", new QueueLoad(backlog, 16))
                        .overheadSeconds(3)
                        .row("rate", "Queue, 16 consumers: accepted records", RECORDS_PER_SECOND),
                Workload.of("queue-latency", new LatencyLoad(true))
                        .overheadSeconds(3)
                        .row("p99", "Queue delivery latency, p99", MILLISECONDS));
    }

    /** kq runs alone. The usual rows come first, and warm up its nodes. */
    static List<Workload> jobs() {
        return Stream.concat(queues().stream(), beyondKafka().stream()).toList();
    }

    private static List<Workload> beyondKafka() {
        return List.of(
                Workload.of("slow-jobs", new SlowJobsLoad())
                        .warmUpWeight(0)
                        .overheadSeconds(12)
                        .row("runs", "Slow jobs: runs", Row.Unit.PER_JOB)
                        .row("seconds", "Slow jobs: time for all", SECONDS),
                Workload.of("scheduled", new ScheduledJobsLoad())
                        .warmUpWeight(0)
                        .row("late", "Scheduled jobs: the latest", SECONDS),
                Workload.of("key-order", new KeyOrderLoad())
                        .overheadSeconds(12)
                        .row("rate", "Order per key", RECORDS_PER_SECOND)
                        .row("ratio", "Order per key: to unordered", Row.Unit.RATIO),
                waiting("million-scheduled", "A million scheduled", true),
                waiting("million-in-backoff", "A million in backoff", false));
    }

    private static Workload waiting(String name, String label, boolean scheduled) {
        return Workload.of(name, new WaitingJobsLoad(scheduled))
                .warmUpWeight(0)
                .overheadSeconds(25)
                .row("ratio", label + ": rate to an empty queue", Row.Unit.RATIO)
                .row("delivery", label + ": delivery after a kill", SECONDS);
    }

    private static List<Workload> move() {
        return List.of(
                Workload.of("move", new MoveLoad())
                        .overheadSeconds(6)
                        .row(
                                "p99",
                                "End-to-end latency while another topic moves, p99",
                                MILLISECONDS));
    }

    private static List<Workload> failovers() {
        return List.of(
                Workload.of("failover-leader", new FailoverLoad(false, true, Fault.KILL))
                        .warmUpWeight(0)
                        .overheadSeconds(19)
                        .headline("gap", "Write gap after kill -9 of the leader", SECONDS)
                        .row("delivery", "Queue delivery gap after that kill", SECONDS)
                        .row("restart", "Restart of that node, until it is in sync", SECONDS),
                Workload.of("failover-controller", new FailoverLoad(true, false, Fault.KILL))
                        .warmUpWeight(0)
                        .overheadSeconds(21)
                        .row("gap", "Write gap if the leader is also the controller", SECONDS),
                Workload.of("failover-frozen", new FailoverLoad(false, false, Fault.FREEZE))
                        .warmUpWeight(0)
                        .overheadSeconds(23)
                        .headline("gap", "Write gap if the leader freezes", SECONDS));
    }

    /** Not among the usual ones, because it needs root. */
    static List<Workload> starved() {
        return List.of(
                Workload.of(
                                "failover-starved",
                                new FailoverLoad(true, false, Fault.KILL_AND_STARVE))
                        .warmUpWeight(0)
                        .overheadSeconds(90)
                        .row("gap", "Write gap after kill -9 of a starved controller", SECONDS));
    }
}
