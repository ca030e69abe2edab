package io.kq.benchmark.compare;

import io.kq.benchmark.compare.cluster.Cluster;
import io.kq.benchmark.compare.cluster.Proc;
import io.kq.benchmark.compare.load.Backlog;
import io.kq.benchmark.compare.load.BareLog;
import io.kq.benchmark.compare.load.CompilerPriority;
import io.kq.benchmark.compare.load.Round;
import io.kq.benchmark.compare.report.Contender;
import io.kq.benchmark.compare.report.Row;
import io.kq.benchmark.compare.report.Sample;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Collectors;

/**
 * Warms up and measures one workload. A contender whose round fails or hangs loses its samples of
 * this workload, and the others continue. Kafka gets one more attempt first; a failure of kq is
 * never retried, so that no fault is hidden.
 */
final class WorkloadRun {

    /** For the start of the nodes, or the filling of a backlog. */
    private static final Duration PREPARATION_MAX = Duration.ofMinutes(3);

    private final Workload workload;
    private final Testbed testbed;
    private final Options options;
    private final Log log;
    private final List<Contender> contenders;
    private final List<Sample> samples = new ArrayList<>();

    /** The first row's figure in the warm-up rounds so far. */
    private final Map<Contender, List<Double>> histories = new EnumMap<>(Contender.class);

    private final Map<Contender, List<Double>> jitPercents = new EnumMap<>(Contender.class);
    private final Set<Contender> warm = EnumSet.noneOf(Contender.class);
    private boolean retried;

    WorkloadRun(
            Workload workload,
            List<Contender> contenders,
            Testbed testbed,
            Options options,
            Log log) {
        this.workload = workload;
        this.testbed = testbed;
        this.options = options;
        this.log = log;
        this.contenders = new ArrayList<>(contenders);
    }

    /** Returns the samples of the contenders that completed all rounds. */
    List<Sample> run(Duration warmUpAllowance) throws IOException, InterruptedException {
        for (Contender contender : List.copyOf(contenders)) {
            attempt(contender, PREPARATION_MAX, () -> prepare(contender));
        }
        Cluster kq = testbed.cluster(Contender.KQ);
        Optional<Path> profiles = options.profiles();
        if (profiles.isPresent()) {
            // A JVM's first recording discards its compiled code. The next one replaces these
            // files.
            kq.startRecording(workload.name());
            kq.stopRecording(workload.name(), Files.createDirectories(profiles.get()));
        }
        if (workload.warmUpWeight() > 0 && !options.time().isZero()) {
            warmUp(log.elapsed().plus(warmUpAllowance));
        }

        if (profiles.isPresent()) {
            kq.startRecording(workload.name());
        }
        for (int number = 1; number <= options.rounds(); number++) {
            for (Contender contender : List.copyOf(contenders)) {
                round(contender, number).forEach((name, value) -> add(contender, name, value));
            }
        }
        if (profiles.isPresent()) {
            kq.stopRecording(workload.name(), Files.createDirectories(profiles.get()));
        }
        if (workload.warmUpWeight() > 0) {
            contenders.forEach(one -> add(one, Sample.COLD, warm.contains(one) ? 0 : 1));
        }
        return samples.stream().filter(one -> contenders.contains(one.contender())).toList();
    }

    private void add(Contender contender, String figure, double value) {
        samples.add(new Sample(workload.name(), figure, contender, value));
    }

    /** Also repairs what a failed round of an earlier workload has left. */
    private Map<String, Double> prepare(Contender contender)
            throws IOException, InterruptedException {
        Cluster cluster = testbed.cluster(contender);
        cluster.startNodes();
        cluster.topics().awaitBrokers();
        deleteTopics(cluster);
        Optional<Backlog> backlog = workload.load().backlog();
        if (backlog.isPresent() && backlog.get().topicIn(cluster).isEmpty()) {
            backlog.get().prepare(new Round(cluster, false, 0, options.roundLength()));
            deleteTopics(cluster);
        }
        return Map.of();
    }

    private void deleteTopics(Cluster cluster) throws InterruptedException {
        cluster.topics()
                .deleteAllBut(workload.load().backlog().flatMap(one -> one.topicIn(cluster)));
    }

    private void warmUp(Duration end) throws InterruptedException {
        List<Contender> cold = new ArrayList<>(contenders);
        while (!cold.isEmpty()) {
            Duration left = end.minus(log.elapsed());
            Duration share = WarmUpPolicy.share(left, cold, options.baseline().isEmpty());
            Contender next = cold.remove(0);
            warmUp(next, log.elapsed().plus(WarmUpPolicy.limit(next, share, options)));
        }
    }

    /** Runs at least one round, and another only if most of it fits before {@code end}. */
    private void warmUp(Contender contender, Duration end) throws InterruptedException {
        do {
            if (round(contender, 0).isEmpty() || warm.contains(contender)) {
                return;
            }
        } while (log.elapsed().plus(options.warmUpRoundLength(workload)).compareTo(end) < 0);
    }

    /** The figures; none if it failed. */
    private Map<String, Double> round(Contender contender, int number) throws InterruptedException {
        Round round =
                new Round(
                        testbed.cluster(contender),
                        contender == Contender.KQ_CLIENT,
                        number,
                        number == 0 ? options.warmUpRoundLength(workload) : options.roundLength());
        Map<String, Double> figures = attempt(contender, options.roundMax(), () -> measure(round));
        if (!figures.isEmpty()) {
            String text =
                    figures.entrySet().stream()
                            .map(f ->
                                    String.format(Locale.ROOT, "%s=%.2f", f.getKey(), f.getValue()))
                            .collect(Collectors.joining(" "));
            say(contender, (number == 0 ? "warm-up" : "round " + number) + ": " + text);
            if (number == 0) {
                noteProgress(contender, figures);
            }
        }
        return figures;
    }

    private void noteProgress(Contender contender, Map<String, Double> figures) {
        Row row = workload.rows().get(0);
        List<Double> history = histories.computeIfAbsent(contender, first -> new ArrayList<>());
        history.add(Objects.requireNonNull(figures.get(row.figure())));
        List<Double> jit = jitPercents.computeIfAbsent(contender, first -> new ArrayList<>());
        jit.add(figures.getOrDefault(Sample.JIT, 0.0));
        if (WarmUpPolicy.isWarm(history, row.unit(), jit)) {
            warm.add(contender);
        }
    }

    private Map<String, Double> measure(Round round) throws Exception {
        if (round.number() > 0) {
            settle();
        }

        List<Long> pids = round.cluster().pids();
        Proc.Share compilers = Proc.compilers(pids);
        Proc.Share steal = Proc.steal();
        Map<String, Double> figures = new TreeMap<>(CompilerPriority.run(workload.load(), round));
        figures.put(Sample.STEAL, Proc.steal().percentSince(steal));
        if (round.cluster().isExisting()) {
            figures.remove(Sample.CPU);
        } else if (workload.warmUpWeight() > 0) {
            figures.put(Sample.JIT, Proc.compilers(pids).percentSince(compilers));
        }
        deleteTopics(round.cluster());
        if (round.number() > 0 && workload.hasFigure(Sample.OF_BARE_LOG)) {
            settle();
            double rate = Objects.requireNonNull(figures.get("rate"));
            figures.put(Sample.OF_BARE_LOG, rate / BareLog.rate(round));
        }
        return figures;
    }

    private void settle() throws IOException, InterruptedException {
        for (Cluster cluster : testbed.clusters()) {
            cluster.topics().awaitRemoval();
        }
        testbed.machine().settle();
    }

    /** Runs a step with a time limit. If it fails for good, the contender drops out. */
    private Map<String, Double> attempt(
            Contender contender, Duration limit, Callable<Map<String, Double>> step)
            throws InterruptedException {
        Optional<Map<String, Double>> figures = runOnce(contender, limit, step);
        if (figures.isEmpty() && !retried && !testbed.cluster(contender).isKq()) {
            retried = true;
            if (runOnce(contender, PREPARATION_MAX, () -> prepare(contender)).isPresent()) {
                figures = runOnce(contender, limit, step);
            }
        }
        if (figures.isEmpty()) {
            contenders.remove(contender);
        }
        return figures.orElse(Map.of());
    }

    private Optional<Map<String, Double>> runOnce(
            Contender contender, Duration limit, Callable<Map<String, Double>> step)
            throws InterruptedException {
        FutureTask<Map<String, Double>> task = new FutureTask<>(step);
        Thread thread = new Thread(task, "round");
        thread.start();
        try {
            return Optional.of(task.get(limit.toSeconds(), TimeUnit.SECONDS));
        } catch (ExecutionException e) {
            say(contender, "FAILED");
            Objects.requireNonNullElse(e.getCause(), e).printStackTrace(System.err);
        } catch (TimeoutException e) {
            say(contender, "FAILED: timed out");
            e.setStackTrace(thread.getStackTrace());
            e.printStackTrace(System.err);
            thread.interrupt();
            thread.join(TimeUnit.SECONDS.toMillis(5));
        }
        return Optional.empty();
    }

    private void say(Contender contender, String text) {
        log.say(workload.name() + " " + contender.name().toLowerCase(Locale.ROOT) + " " + text);
    }
}
