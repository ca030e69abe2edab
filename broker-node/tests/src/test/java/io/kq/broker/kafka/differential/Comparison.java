package io.kq.broker.kafka.differential;

import static java.util.stream.Collectors.joining;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/** Compares the steps of many seeds, and groups the differences that are not listed. */
final class Comparison {

    private static final Path REPORTS = Path.of("target/differential");
    private static final int LINE_MAX = 400;

    /** The seeds that show one kind of difference, and the first of its occurrences. */
    private record Finding(Difference example, long seed, int step, Set<Long> seeds) {}

    private final List<KnownDifference> known = KnownDifference.readAll();
    private final Map<Long, List<Step>> kafka;
    private final Map<Long, List<Step>> kq;

    /**
     * The differences of each seed's first differing step. Later ones may only follow from them.
     */
    private final Map<String, Finding> first = new TreeMap<>();

    private final Map<String, Finding> later = new TreeMap<>();
    private final Map<Long, Set<KnownDifference>> used = new TreeMap<>();
    private int comparedSteps;

    Comparison(Map<Long, List<Step>> kafka, Map<Long, List<Step>> kq) throws IOException {
        this.kafka = kafka;
        this.kq = kq;
        kq.keySet().forEach(this::compare);
    }

    private void compare(long seed) {
        List<Step> expected = kafka.get(seed);
        List<Step> actual = kq.get(seed);
        Set<KnownDifference> entries = new HashSet<>();
        used.put(seed, entries);
        Map<String, Finding> findings = first;
        boolean ended = false;
        for (int i = 0; i < Math.max(expected.size(), actual.size()) && !ended; i++) {
            String name = nameAt(expected, i);
            String step = Script.of(seed).label() + ": " + name;
            ended = !name.equals(nameAt(actual, i)) || name.equals(Script.FAILURE);
            List<Difference> differences =
                    ended
                            ? List.of(
                                    new Difference(
                                            step,
                                            "step",
                                            describe(expected, i),
                                            describe(actual, i)))
                            : Difference.between(
                                    step, expected.get(i).response(), actual.get(i).response());
            boolean differs = false;
            for (Difference difference : differences) {
                Optional<KnownDifference> entry =
                        known.stream().filter(one -> one.covers(difference)).findFirst();
                entry.ifPresent(entries::add);
                ended |= entry.filter(KnownDifference::ends).isPresent();
                if (entry.isEmpty()) {
                    differs = true;
                    findings.putIfAbsent(
                            difference.kind(), new Finding(difference, seed, i, new HashSet<>()));
                    findings.get(difference.kind()).seeds().add(seed);
                }
            }
            findings = differs ? later : findings;
            comparedSteps++;
        }
    }

    private static String nameAt(List<Step> steps, int index) {
        return index < steps.size() ? steps.get(index).name() : "End";
    }

    private static String describe(List<Step> steps, int index) {
        String name = nameAt(steps, index);
        return name.equals(Script.FAILURE)
                ? name + " " + steps.get(index).response().get("cause")
                : name;
    }

    /**
     * A line for each kind of unlisted difference. It also writes the steps of the seeds it names.
     */
    List<String> unlisted() throws IOException {
        List<String> lines = new ArrayList<>();
        for (Finding finding : first.values()) {
            lines.add(report("", finding));
        }
        for (Map.Entry<String, Finding> finding : later.entrySet()) {
            if (!first.containsKey(finding.getKey())) {
                lines.add(report("(after another) ", finding.getValue()));
            }
        }
        return lines;
    }

    private String report(String prefix, Finding finding) throws IOException {
        List<Step> expected = kafka.get(finding.seed());
        List<Step> actual = kq.get(finding.seed());
        List<String> lines = new ArrayList<>();
        for (int i = 0; i < Math.min(expected.size(), actual.size()); i++) {
            lines.add(i + " " + actual.get(i).name() + " " + actual.get(i).request());
            lines.add("  Kafka " + expected.get(i).response());
            lines.add("  kq    " + actual.get(i).response());
        }
        Files.write(Files.createDirectories(REPORTS).resolve(finding.seed() + ".txt"), lines);
        String line =
                prefix
                        + finding.seeds().size()
                        + " seeds, as "
                        + finding.seed()
                        + " step "
                        + finding.step()
                        + ": "
                        + finding.example();
        return line.substring(0, Math.min(line.length(), LINE_MAX));
    }

    List<KnownDifference> unusedEntries() {
        return known.stream()
                .filter(entry ->
                        used.values().stream().noneMatch(entries -> entries.contains(entry)))
                .toList();
    }

    String summary() {
        int steps = kq.keySet().stream().mapToInt(seed -> kafka.get(seed).size()).sum();
        return "Compared "
                + comparedSteps
                + " of "
                + steps
                + " steps of "
                + kq.size()
                + " seeds. Seeds per entry: "
                + known.stream()
                        .map(entry ->
                                "line "
                                        + entry.line()
                                        + ": "
                                        + used.values().stream()
                                                .filter(entries -> entries.contains(entry))
                                                .count())
                        .collect(joining(", "));
    }

    /** A few seeds of each quick script, and as many more as it takes to use all their entries. */
    Map<Long, List<Step>> sample(int seedsPerScript) {
        Map<Long, List<Step>> sample = new TreeMap<>();
        Set<KnownDifference> covered = new HashSet<>();
        used.forEach((seed, entries) -> {
            Script script = Script.of(seed);
            long taken =
                    sample.keySet().stream().filter(other -> Script.of(other) == script).count();
            if (script != Script.EXPIRY && (covered.addAll(entries) || taken < seedsPerScript)) {
                sample.put(seed, kafka.get(seed));
            }
        });
        return sample;
    }
}
