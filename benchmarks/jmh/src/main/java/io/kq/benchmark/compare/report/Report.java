package io.kq.benchmark.compare.report;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Generates the README's table, the tables of docs/measurements/benchmarks.md and the charts from
 * the stored samples that are {@linkplain Validity valid}. The README and the chart show the oldest
 * Java version that has any.
 *
 * @param root of the checkout
 */
public record Report(Path root, List<Row> rows, List<SuiteTable> suites) {

    private static final String END = "<!-- end -->";
    private static final String NO_SAMPLES = "No valid results are stored.\n";
    private static final String CHART = "benchmarks.svg";
    private static final String PLOT = "latency-curve.svg";
    private static final Pattern RESULTS_FILE = Pattern.compile("compare-java-(\\d+)\\.txt");

    /** Where the samples of a Java version are stored. */
    public Path resultsFile(int javaVersion) {
        return resultsDirectory().resolve("compare-java-" + javaVersion + ".txt");
    }

    public Path resultsFile(SuiteTable suite) {
        return resultsDirectory().resolve("compare-" + suite.name() + ".txt");
    }

    private Path resultsDirectory() {
        return root.resolve("benchmarks/results");
    }

    /** Updates the files. */
    public void write() throws IOException {
        Files.deleteIfExists(root.resolve("docs/measurements").resolve(CHART));
        Files.deleteIfExists(root.resolve("docs/measurements").resolve(PLOT));
        for (Map.Entry<Path, String> file : files().entrySet()) {
            Files.writeString(file.getKey(), file.getValue());
        }
    }

    /** The content that each file should have. */
    public Map<Path, String> files() throws IOException {
        SortedMap<Integer, Results> stored = stored();
        stored.replaceAll((version, results) -> Validity.SHORT_ROUNDS.valid(results));
        stored.values().removeIf(results -> results.runs().isEmpty());
        Map<Path, String> files = new HashMap<>();
        String headline = NO_SAMPLES;
        StringBuilder page = new StringBuilder();
        if (stored.isEmpty()) {
            page.append(NO_SAMPLES);
        } else {
            Results oldest = stored.values().iterator().next();
            headline = Tables.headline(rows, oldest);
            files.put(
                    root.resolve("docs/measurements").resolve(CHART),
                    Chart.of(oldest.outcomes(rows), stored.firstKey()));
            page.append("![The first table's ratios as a bar chart](" + CHART + ")\n");
        }
        stored.forEach((version, results) ->
                page.append("\n### Java " + version + "\n\n")
                        .append(Tables.full(rows, results, "Kafka")));
        Path readme = root.resolve("README.md");
        Path benchmarks = root.resolve("docs/measurements/benchmarks.md");
        embed(page.toString(), benchmarks, "", files);
        for (SuiteTable suite : suites) {
            addSuite(suite, benchmarks, files);
        }
        embed(headline, readme, "", files);
        return files;
    }

    /** Says which of the stored samples are invalid, and why. */
    public List<String> explain() throws IOException {
        List<String> lines = new ArrayList<>();
        for (int version : stored().keySet()) {
            lines.addAll(explain(resultsFile(version), Validity.SHORT_ROUNDS));
        }
        for (SuiteTable suite : suites) {
            lines.addAll(explain(resultsFile(suite), suite.validity()));
        }
        return lines;
    }

    private static List<String> explain(Path file, Validity validity) throws IOException {
        Results results = Results.read(file);
        List<String> lines = new ArrayList<>();
        lines.add(
                file.getFileName()
                        + " has valid samples of "
                        + validity.valid(results).workloads());
        lines.addAll(validity.explain(results, results.workloads(), "Kafka"));
        return lines;
    }

    private void addSuite(SuiteTable suite, Path benchmarks, Map<Path, String> files)
            throws IOException {
        Results results = suite.validity().valid(Results.read(resultsFile(suite)));
        if (results.runs().isEmpty()) {
            embed("", benchmarks, ": " + suite.name(), files);
            return;
        }
        String heading = "\n### " + suite.title() + "\n\n";
        String table =
                suite.besideKafka()
                        ? Tables.full(suite.rows(), results, "Kafka")
                        : Tables.alone(suite.rows(), results);
        Optional<String> plot = LatencyPlot.of(suite.rows(), results, "Kafka");
        plot.ifPresent(svg -> files.put(benchmarks.resolveSibling(PLOT), svg));
        String image = plot.isPresent() ? "\n![p99 against the offered rate](" + PLOT + ")\n" : "";
        embed(heading + table + image + "\n", benchmarks, ": " + suite.name(), files);
    }

    private SortedMap<Integer, Results> stored() throws IOException {
        SortedMap<Integer, Results> stored = new TreeMap<>();
        try (Stream<Path> files = Files.list(resultsDirectory())) {
            for (Path file : files.toList()) {
                Matcher name = RESULTS_FILE.matcher(file.getFileName().toString());
                if (name.matches()) {
                    stored.put(Integer.valueOf(name.group(1)), Results.read(file));
                }
            }
        }
        return stored;
    }

    private static void embed(String generated, Path document, String name, Map<Path, String> files)
            throws IOException {
        String text = files.get(document);
        if (text == null) {
            text = Files.readString(document).replace("\r\n", "\n");
        }
        String mark = "<!-- Generated by benchmarks/compare.sh%s -->\n".formatted(name);
        int begin = text.indexOf(mark);
        int end = text.indexOf(END, begin);
        if (begin < 0 || end < 0) {
            throw new IOException(document + " lacks the marks " + mark.strip() + " and " + END);
        }
        files.put(document, text.substring(0, begin) + mark + generated + text.substring(end));
    }
}
