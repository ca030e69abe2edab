package io.kq.benchmark.compare.report;

import static java.nio.file.StandardCopyOption.ATOMIC_MOVE;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiPredicate;

/**
 * The samples for one Java version. In the file, a line {@code # WORKLOAD: CONDITIONS} precedes the
 * samples of each workload.
 */
public final class Results {

    private static final String HEADER = "# ";
    private static final String SEPARATOR = ": ";

    private final Map<String, String> conditions = new LinkedHashMap<>();
    private final List<Sample> samples = new ArrayList<>();

    /** Empty if the file does not exist. */
    public static Results read(Path file) throws IOException {
        Results results = new Results();
        for (String line : Files.exists(file) ? Files.readAllLines(file) : List.<String>of()) {
            if (line.startsWith(HEADER)) {
                String[] parts = line.substring(HEADER.length()).split(SEPARATOR, 2);
                results.conditions.put(parts[0], parts[1]);
            } else {
                results.samples.add(Sample.parse(line));
            }
        }
        return results;
    }

    /** Replaces the file atomically, so that an interrupted run leaves it whole. */
    public void write(Path file) throws IOException {
        List<String> lines = new ArrayList<>();
        conditions.forEach((workload, text) -> {
            lines.add(HEADER + workload + SEPARATOR + text);
            of(workload).forEach(sample -> lines.add(sample.line()));
        });
        Path written = Files.write(file.resolveSibling(file.getFileName() + ".new"), lines);
        Files.move(written, file, ATOMIC_MOVE);
    }

    /** Replaces all samples of a workload, so that a row never mixes two runs. */
    public void replace(String workload, String runConditions, List<Sample> measured) {
        samples.removeIf(sample -> sample.workload().equals(workload));
        samples.addAll(measured);
        if (measured.isEmpty()) {
            conditions.remove(workload);
        } else {
            conditions.put(workload, runConditions);
        }
    }

    List<String> workloads() {
        return List.copyOf(conditions.keySet());
    }

    /** A copy with the samples of the accepted workloads and contenders. */
    Results filter(BiPredicate<String, Contender> accepted) {
        Results copy = new Results();
        conditions.forEach((workload, text) -> {
            List<Sample> kept = new ArrayList<>(of(workload));
            for (Contender contender : Contender.values()) {
                if (!accepted.test(workload, contender)) {
                    kept.removeIf(sample -> sample.contender() == contender);
                }
            }
            copy.replace(workload, text, kept);
        });
        return copy;
    }

    public boolean has(String workload, Contender contender) {
        return of(workload).stream().anyMatch(sample -> sample.contender() == contender);
    }

    private List<Sample> of(String workload) {
        return samples.stream().filter(sample -> sample.workload().equals(workload)).toList();
    }

    /** The workloads of each run, by the run's conditions. */
    Map<String, List<String>> runs() {
        Map<String, List<String>> runs = new LinkedHashMap<>();
        conditions.forEach((workload, text) ->
                runs.computeIfAbsent(text, k -> new ArrayList<>()).add(workload));
        return runs;
    }

    String conditions(String workload) {
        return conditions.getOrDefault(workload, "");
    }

    double highestSteal(List<String> workloads) {
        return samples.stream()
                .filter(one -> one.figure().equals(Sample.STEAL))
                .filter(one -> workloads.contains(one.workload()))
                .mapToDouble(Sample::value)
                .max()
                .orElse(0);
    }

    List<Double> values(String workload, String figure, Contender contender) {
        return of(workload).stream()
                .filter(one -> one.figure().equals(figure) && one.contender() == contender)
                .map(Sample::value)
                .toList();
    }

    Optional<Summary> summary(String workload, String figure, Contender contender) {
        return Summary.of(values(workload, figure, contender));
    }

    Optional<Double> median(String workload, String figure, Contender contender) {
        return summary(workload, figure, contender).map(Summary::median);
    }

    /** Those of the rows that have a sample. */
    List<Outcome> outcomes(List<Row> rows) {
        return rows.stream()
                .filter(row ->
                        of(row.workload()).stream()
                                .anyMatch(one -> one.figure().equals(row.figure())))
                .map(row -> new Outcome(row, this))
                .toList();
    }
}
