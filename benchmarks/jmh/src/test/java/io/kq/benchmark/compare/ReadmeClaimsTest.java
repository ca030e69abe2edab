package io.kq.benchmark.compare;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Compares what the README says in words with the stored samples of all suites. */
class ReadmeClaimsTest {

    private static final Path ROOT = Path.of("../..");
    private static final String KAFKA_IS_AHEAD = "**Kafka**";

    /** The README's words for where Kafka is ahead, and the start of those rows' titles. */
    private static final Map<String, String> BEHIND =
            Map.of(
                    "reading a backlog", "Consume a backlog",
                    "a lone `commitSync`", "commitSync",
                    "large zstd batches", "Produce zstd, 256 KiB batches: broker CPU",
                    "idle CPU", "Three idle nodes");

    private record Line(String title, String kq, String ahead) {}

    private final String readme;
    private final List<Line> comparisons;

    ReadmeClaimsTest() throws IOException {
        readme = Files.readString(ROOT.resolve("README.md"));
        Path page = ROOT.resolve("docs/measurements/benchmarks.md");
        comparisons =
                Objects.requireNonNull(Comparison.report(ROOT).files().get(page))
                        .lines()
                        .map(line -> line.split("\\s*\\|\\s*", -1))
                        .filter(cells -> cells.length >= 8 && cells[4].endsWith("x"))
                        .map(cells -> new Line(cells[1], cells[3], cells[5]))
                        .toList();
    }

    @Test
    void writesAreFaster() {
        assertThat(readme).contains("takes writes faster than Kafka at default batching");
        assertThat(row("Produce, default batching").ahead()).isEqualTo("kq");
        assertThat(comparisons)
                .filteredOn(line -> line.title().startsWith("Produce"))
                .filteredOn(line -> line.title().endsWith("(records/s)"))
                .noneMatch(line -> line.ahead().equals(KAFKA_IS_AHEAD));
    }

    @ParameterizedTest
    @CsvSource({
        "a killed leader within a second, Write gap after kill -9 of the leader, 1",
        "a lost machine within about four, Write gap if the leader freezes, 4.5"
    })
    void failoversAreAsFastAsClaimed(String claim, String title, double secondsMax) {
        assertThat(readme).contains(claim);
        assertThat(median(row(title).kq())).isLessThan(secondsMax);
    }

    @Test
    void longRunsAreAsClaimed() {
        String rate =
                row("One node, one replica: 100-byte records with a consumer and retention").kq();
        String p99 = row("End-to-end latency at 8000 records/s, p99").kq();

        assertThat(readme).contains("over 2 million small records a second");
        assertThat(rate).contains(" k (");
        assertThat(median(rate)).isGreaterThan(2_000);
        assertThat(readme).contains("a p99 under 10 ms at 8,000 records/s");
        assertThat(median(p99)).isLessThan(10);
    }

    @Test
    void namesEveryRowInWhichKafkaIsAhead() {
        String sentence =
                readme.lines()
                        .filter(line -> line.startsWith("Expect Kafka to be ahead"))
                        .findFirst()
                        .orElseThrow();
        List<String> named =
                BEHIND.entrySet().stream()
                        .filter(entry -> sentence.contains(entry.getKey()))
                        .map(Map.Entry::getValue)
                        .toList();
        List<String> behind =
                comparisons.stream()
                        .filter(line -> line.ahead().equals(KAFKA_IS_AHEAD))
                        .map(Line::title)
                        .toList();

        assertThat(comparisons).isNotEmpty();
        assertThat(behind).allMatch(title -> named.stream().anyMatch(title::startsWith));
    }

    @Test
    void theCostOfTieringIsTheMeasuredOne() throws IOException {
        assertThat(readme)
                .contains(
                        String.format(
                                Locale.ROOT,
                                "%.1f to %.1f times the broker CPU",
                                tieredCpuRatio("tiered-tls.txt"),
                                tieredCpuRatio("tiered.txt")));
    }

    private static double tieredCpuRatio(String file) throws IOException {
        Matcher ratio =
                Pattern.compile("broker CPU \\(s/GB\\): ([0-9.]+)x")
                        .matcher(Files.readString(ROOT.resolve("benchmarks/results/" + file)));
        assertThat(ratio.find()).as(file).isTrue();
        return Double.parseDouble(ratio.group(1));
    }

    private static double median(String cell) {
        return Double.parseDouble(cell.split(" ", -1)[0]);
    }

    private Line row(String title) {
        return comparisons.stream()
                .filter(line -> line.title().startsWith(title + " ("))
                .findFirst()
                .orElseThrow(() -> new AssertionError("No valid samples of: " + title));
    }
}
