package io.kq.benchmark.compare;

import io.kq.benchmark.compare.cluster.Network;
import io.kq.benchmark.compare.report.Contender;
import io.kq.benchmark.compare.report.LatencyPlot;
import io.kq.benchmark.compare.report.Report;
import io.kq.benchmark.compare.report.Results;
import io.kq.benchmark.compare.report.Row;
import io.kq.benchmark.compare.report.Sample;
import io.kq.benchmark.compare.report.Tables;
import io.kq.benchmark.compare.report.Validity;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;
import org.apache.kafka.common.utils.internals.AppInfoParser;

/** Runs the selected workloads, and publishes each one's samples as soon as it has them. */
public final class Comparison {

    /** BBR sizes a connection's window by the shortest round trip of the last ten seconds. */
    private static final Duration TCP_MEMORY = Duration.ofSeconds(11);

    private final Path root;
    private final Path distribution;
    private final String commit;
    private final Options options;
    private final Log log = new Log();
    private final List<Workload> workloads;
    private final Report report;

    private Comparison(Path root, Path distribution, String commit, Options options) {
        this.root = root;
        this.distribution = distribution;
        this.commit = commit;
        this.options = options;
        this.workloads =
                options.existing().isPresent()
                        ? ExistingClusters.possible(options.workloads())
                        : options.workloads();
        this.report = report(root);
    }

    static Report report(Path root) {
        return new Report(
                root,
                Workloads.rows(Workloads.all()),
                Publication.all().stream().map(Publication::table).toList());
    }

    /** Arguments: the checkout, its distribution, its commit, and then the user's options. */
    public static void main(String[] args) {
        int status = 1;
        try {
            Options options = new Options(List.of(args).subList(3, args.length));
            status = new Comparison(Path.of(args[0]), Path.of(args[1]), args[2], options).run();
        } catch (IllegalArgumentException e) {
            System.err.println("error: " + e.getMessage());
            System.err.println("  next: see the top of benchmarks/compare.sh");
            status = 2;
        } catch (IOException | InterruptedException | RuntimeException e) {
            e.printStackTrace(System.err);
        }
        // The clients of a round that timed out may still have threads.
        System.exit(status);
    }

    private int run() throws IOException, InterruptedException {
        if (options.reportOnly()) {
            report.write();
            report.explain().forEach(System.out::println);
            return 0;
        }
        Path file =
                options.table()
                        .map(report::resultsFile)
                        .orElse(report.resultsFile(Runtime.version().feature()));
        Results results = options.storesSamples() ? Results.read(file) : new Results();
        List<Workload> remaining = selected(results);
        if (remaining.isEmpty()) {
            log.say("Every selected workload has valid samples.");
            return 0;
        }
        List<String> names = remaining.stream().map(Workload::name).toList();
        Testbed testbed = Testbed.start(root, distribution, options);
        if (options.existing().isPresent()) {
            log.say("Connected to " + existingClusters(testbed) + ".");
        }
        Network network = new Network(root, testbed.clusters());
        List<String> failed = new ArrayList<>();
        for (; !remaining.isEmpty(); remaining.remove(0)) {
            Workload workload = remaining.get(0);
            setRoundTrip(network, options.roundTrip(workload));
            Duration allowance =
                    WarmUpPolicy.allowance(remaining, options.time().minus(log.elapsed()), options);
            List<Contender> contenders = contenders(workload, results);
            if (!contenders.equals(options.contenders(workload))) {
                log.say(workload.name() + " skips what has fallen behind at a lower rate.");
            }
            List<Sample> samples =
                    new WorkloadRun(workload, contenders, testbed, options, log).run(allowance);
            boolean allFailed = samples.isEmpty() && !contenders.isEmpty();
            if (!allFailed) {
                results.replace(workload.name(), conditions(testbed), samples);
            }
            if (allFailed || !isComplete(workload, results)) {
                failed.add(workload.name());
            }
            if (options.storesSamples() && !allFailed) {
                results.write(file);
                report.write();
            }
        }
        print(results, names);
        log.say(failed.isEmpty() ? "Done." : "Failed: " + String.join(", ", failed));
        return failed.isEmpty() ? 0 : 1;
    }

    /** The run's own report has the invalid rows too, and says what is wrong with them. */
    private void print(Results results, List<String> measured) throws IOException {
        String reference = options.baseline().isPresent() ? "Baseline" : "Kafka";
        List<Row> rows = Workloads.rows(workloads);
        System.out.print(Tables.full(rows, results, reference));
        options.validity().explain(results, measured, reference).forEach(System.out::println);
        Optional<String> plot = LatencyPlot.of(rows, results, reference);
        if (plot.isPresent()) {
            Path svg = root.resolve("benchmarks/jmh/target/latency-curve.svg");
            log.say("Wrote " + Files.writeString(svg, plot.get()));
        }
    }

    /** A product that has fallen behind would take ever longer for the higher rates of a curve. */
    private List<Contender> contenders(Workload workload, Results results) {
        List<Contender> contenders = new ArrayList<>(options.contenders(workload));
        if (LatencyPlot.isPoint(workload.name())) {
            for (Workload lower : workloads.subList(0, workloads.indexOf(workload))) {
                contenders.removeIf(one -> !Validity.keepsUp(results, lower.name(), one));
            }
        }
        return contenders;
    }

    private void setRoundTrip(Network network, Duration wanted)
            throws IOException, InterruptedException {
        if (wanted.equals(network.roundTrip())) {
            return;
        }
        double millis = network.change(wanted).toNanos() / 1e6;
        log.say(String.format(Locale.ROOT, "A round trip between nodes takes %.2f ms.", millis));
        if (!wanted.isZero() && !options.quick()) {
            Thread.sleep(TCP_MEMORY.toMillis());
        }
    }

    private List<Workload> selected(Results stored) {
        if (options.existing().isPresent()) {
            List<Workload> wanted = options.workloads().stream().filter(options::selects).toList();
            ExistingClusters.skipped(wanted).forEach(log::say);
        }
        List<Workload> selected = new ArrayList<>(workloads);
        selected.removeIf(workload -> !options.selects(workload));
        if (selected.isEmpty()) {
            List<String> names = workloads.stream().map(Workload::name).toList();
            throw new IllegalArgumentException("--rows matches none of " + names + ".");
        }
        selected.removeIf(workload ->
                options.resume()
                        && isComplete(workload, stored)
                        && options.validity().isComparable(stored, workload.name()));
        if (!Network.canDelay() && selected.removeIf(one -> !options.roundTrip(one).isZero())) {
            String reason = "Workloads with a delay need root, ip, iptables and python3.";
            if (selected.isEmpty()) {
                throw new IllegalArgumentException(reason);
            }
            log.say(reason + " They are skipped.");
        }
        return selected;
    }

    private boolean isComplete(Workload workload, Results results) {
        return contenders(workload, results).stream()
                .allMatch(contender -> results.has(workload.name(), contender));
    }

    private static String existingClusters(Testbed testbed) {
        return testbed.clusters().stream()
                .map(one -> (one.isKq() ? "kq" : "Kafka") + " (" + one.topics().describe() + ")")
                .collect(Collectors.joining(" and "));
    }

    private String products(Testbed testbed) throws IOException {
        if (options.existing().isPresent()) {
            return existingClusters(testbed) + ", from Kafka's client";
        }
        return "kq "
                + commit
                + (testbed.usesClassArchive() ? " with a class archive" : "")
                + (options.kqOnly() ? " and Kafka's client" : " and Kafka");
    }

    private String conditions(Testbed testbed) throws IOException {
        return String.format(
                Locale.ROOT,
                "%s %s on %s: %s. %s of %d s, with `--minutes %d`.",
                products(testbed),
                AppInfoParser.getVersion(),
                LocalDate.now(ZoneOffset.UTC),
                testbed.machine().describe(),
                options.rounds() == 1 ? "1 round" : options.rounds() + " rounds",
                options.roundLength().toSeconds(),
                options.time().toMinutes());
    }
}
