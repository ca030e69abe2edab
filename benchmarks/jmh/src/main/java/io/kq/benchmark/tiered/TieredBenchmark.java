package io.kq.benchmark.tiered;

import io.kq.benchmark.compare.Log;
import io.kq.benchmark.compare.Testbed;
import io.kq.benchmark.compare.cluster.Cluster;
import io.kq.benchmark.compare.cluster.KqProduct;
import io.kq.benchmark.compare.cluster.NodeSetup;
import io.kq.benchmark.compare.cluster.Proc;
import io.kq.benchmark.compare.report.Contender;
import io.kq.benchmark.tiered.Rounds.Variant;
import io.kq.client.ClientConfig;
import io.kq.client.KqAdmin;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** Runs all measurements on one cluster, and prints each result as soon as it has it. */
public final class TieredBenchmark {

    // When each measurement is to end, since the start of the run.
    private static final Duration REPLICAS_END = Duration.ofSeconds(140);
    private static final Duration READS_END = Duration.ofSeconds(220);
    private static final Duration LATENCY_END = Duration.ofSeconds(325);
    private static final Duration PRODUCE_END = Duration.ofSeconds(435);

    /** A run that takes longer fails. */
    private static final Duration RUN_MAX = Duration.ofMinutes(30);

    /** The default intervals are longer than a round, and the balancer would move the history. */
    private static final List<String> SETTINGS =
            List.of(
                    "remote.upload.interval=1s",
                    "log.retention.check.interval.ms=1000",
                    "balancer.bootstrap.automatic=false");

    private static final String HEAP = "Leader's heap after GC (MiB)";
    private static final Duration REQUEST_DELAY = Duration.ofMillis(50);
    private static final int PARALLEL_DOWNLOADS = 8;

    private final Rounds rounds;
    private final Store store;
    private final Tiers tiers;
    private final Plan plan;
    private final List<String> lines = new ArrayList<>();

    private TieredBenchmark(Rounds rounds, Store store, Tiers tiers) {
        this.rounds = rounds;
        this.store = store;
        this.tiers = tiers;
        this.plan = rounds.plan();
    }

    /** Arguments: the checkout, its distribution, its commit, and then the script's options. */
    public static void main(String[] args) throws InterruptedException {
        List<String> options = List.of(args).subList(3, args.length);
        FutureTask<Boolean> run =
                new FutureTask<>(() -> {
                    run(Path.of(args[0]), Path.of(args[1]), args[2], options);
                    return true;
                });
        Thread thread = new Thread(run, "run");
        thread.start();
        int status = 1;
        try {
            run.get(RUN_MAX.toSeconds(), TimeUnit.SECONDS);
            status = 0;
        } catch (ExecutionException e) {
            e.printStackTrace(System.err);
        } catch (TimeoutException e) {
            System.err.println("error: The run did not end within " + RUN_MAX.toSeconds() + " s.");
            e.setStackTrace(thread.getStackTrace());
            e.printStackTrace(System.err);
        }
        // The testbed's shutdown hook stops the nodes.
        System.exit(status);
    }

    private static void run(Path root, Path distribution, String commit, List<String> options)
            throws Exception {
        boolean quick = options.contains("--quick");
        boolean tls = options.contains("--tls");
        boolean produceOnly = tls || options.contains("--produce");
        Log log = new Log();
        Store store = new Store();
        List<String> settings = new ArrayList<>(store.nodeSettings());
        settings.addAll(SETTINGS);
        KqProduct kq = new KqProduct(distribution, NodeSetup.STANDARD.with(settings));
        Testbed testbed = Testbed.startAlone(root, "tiered", kq, !quick);
        Cluster cluster = testbed.cluster(Contender.KQ);
        cluster.topics().awaitBrokers();
        log.say("The cluster is ready.");
        Plan full = tls ? Plan.TLS : Plan.FULL;
        Rounds rounds = new Rounds(cluster, testbed.machine(), quick ? Plan.QUICK : full, log);
        Proc.Share steal = Proc.steal();
        try (KqAdmin admin = KqAdmin.open(ClientConfig.of(cluster.bootstrap(false)))) {
            TieredBenchmark benchmark = new TieredBenchmark(rounds, store, new Tiers(admin));
            benchmark.report(
                    "# Figure: ratio of the medians; median (range) of each variant; rounds");
            if (!produceOnly) {
                benchmark.measureHistories();
            }
            // Last, on the warmest nodes.
            benchmark.produce();
            benchmark.report(
                    String.format(
                            Locale.ROOT,
                            "# kq %s on %s: %s. CPU steal: %.1f%%.",
                            commit,
                            LocalDate.now(ZoneOffset.UTC),
                            testbed.machine().describe(),
                            Proc.steal().percentSince(steal)));
            if (!quick && !options.contains("--produce")) {
                String file = tls ? "tiered-tls.txt" : "tiered.txt";
                Files.write(root.resolve("benchmarks/results").resolve(file), benchmark.lines);
            }
        }
        log.say("Done.");
    }

    /** The heaps are compared before reads fill the cache. */
    private void measureHistories() throws Exception {
        History shorter = history(2);
        Series heapBefore = heap(withRemote(shorter.remoteBytes()));
        History longer = history(25);
        Series heapAfter = heap(withRemote(shorter.remoteBytes() + longer.remoteBytes()));
        report(heapAfter.ratioLine(HEAP, "heap", heapBefore));
        addReplicas(shorter, longer);
        read(longer);
        report(heap("with a full read cache").line(HEAP, "heap"));
        latency(longer);
    }

    private History history(int segmentCount) throws IOException, InterruptedException {
        History history =
                History.write(rounds.round(0), tiers, store, plan.segmentBytes(), segmentCount);
        rounds.log().say(history.describe() + ", " + history.objects().size() + " objects");
        return history;
    }

    private static String withRemote(long bytes) {
        return "with " + (bytes >> 20) + " MiB remote";
    }

    private Series heap(String variant) throws IOException, InterruptedException {
        List<Map<String, Double>> samples = new ArrayList<>();
        for (int i = 0; i < plan.rounds(); i++) {
            samples.add(Map.of("heap", rounds.cluster().liveHeapBytes(0) / (double) (1 << 20)));
        }
        return new Series(variant, samples);
    }

    private void addReplicas(History shorter, History longer) throws Exception {
        List<Series> series =
                rounds.alternate(
                        REPLICAS_END,
                        new Variant("with " + shorter.describe(), shorter::addReplica),
                        new Variant("with " + longer.describe(), longer::addReplica));
        report(series.get(1).ratioLine("Add a replica (s)", "seconds", series.get(0)));
    }

    private void read(History history) throws Exception {
        RemoteRead read = new RemoteRead(store, history, plan.readBytes());
        store.relay().delayRequests(REQUEST_DELAY);
        List<Series> series =
                rounds.alternate(
                        READS_END,
                        new Variant("consumer", read::consume),
                        new Variant("download", round -> read.download(1)),
                        new Variant(
                                PARALLEL_DOWNLOADS + " parallel downloads",
                                round -> read.download(PARALLEL_DOWNLOADS)));
        store.relay().delayRequests(Duration.ZERO);
        String label = "Remote read, " + REQUEST_DELAY.toMillis() + " ms per request (MiB/s)";
        report(series.get(0).ratioLine(label, "rate", series.get(1)));
        report(series.get(0).ratioLine(label, "rate", series.get(2)));
    }

    private void latency(History history) throws Exception {
        LocalLatency latency = new LocalLatency(tiers, store.relay(), history);
        List<Series> series =
                rounds.alternate(
                        LATENCY_END,
                        new Variant("untiered", latency::untiered),
                        new Variant("store responds", latency::usual),
                        new Variant("store hangs", latency::whileHanging));
        for (Series reference : series.subList(0, 2)) {
            report(series.get(2).ratioLine("End-to-end latency, p99 (ms)", "p99", reference));
        }
    }

    private void produce() throws Exception {
        long count = plan.producedRecords();
        List<Series> series =
                rounds.alternate(
                        PRODUCE_END,
                        new Variant("untiered", new ProduceCost(tiers, store, count, false)),
                        new Variant("tiered", new ProduceCost(tiers, store, count, true)));
        Series untiered = series.get(0);
        Series tiered = series.get(1);
        report(tiered.ratioLine("Produce, beside the store (records/s)", "rate", untiered));
        report(
                tiered.ratioLine(
                        "Produce, without the store's CPU (records/CPU s)", "perCpu", untiered));
        report(tiered.ratioLine("Produce, broker CPU (s/GB)", "brokers", untiered));
        report(tiered.line("Produce, store CPU (s/GB)", "store"));
    }

    private void report(String line) {
        lines.add(line);
        System.out.println(line);
    }
}
