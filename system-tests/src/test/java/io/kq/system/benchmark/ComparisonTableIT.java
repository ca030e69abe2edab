package io.kq.system.benchmark;

import static org.assertj.core.api.Assertions.assertThat;

import io.kq.system.harness.Ran;
import io.kq.system.harness.Shell;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The table of {@code benchmarks/compare.sh} says what its samples say. */
class ComparisonTableIT {

    private static final Path ROOT = Path.of("..").toAbsolutePath().normalize();
    private static final Path PARTS = ROOT.resolve("benchmarks/compare");
    private static final Path RESULTS = ROOT.resolve("benchmarks/results");
    private static final int ALL_COLUMNS = 7;
    private static final int README_COLUMNS = 5;

    @TempDir private Path directory;

    @Test
    void rowHasMediansTheirRatioAndTheirRanges() throws IOException {
        assertThat(
                        row(
                                samples("a.b", "kq", "900 100 30000"),
                                samples("a.b", "kafka", "40 10 1000 20")))
                .containsExactly(
                        "what (unit)", "900", "30.0", "30.00x", "100-30 k; 10.0-1000", "-", "run");
    }

    @ParameterizedTest(name = "{0} compared with {1}")
    @CsvSource({"'', 100", "1, ''", "1, 0"})
    void missingOrZeroMeasurementGivesNoRatio(String kq, String kafka) throws IOException {
        assertThat(row(samples("a.b", "kq", kq), samples("a.b", "kafka", kafka)).get(3))
                .isEqualTo("-");
    }

    @ParameterizedTest(name = "{0} and {1} give {2}")
    @CsvSource({"0.2 9.5, 10.1 0.0, 10.1", "3.0 0.1, 2.9, 3.0", "0.0, 0.0, 0.0"})
    void rowShowsTheHighestStealOfItsCase(String kq, String kafka, String highest)
            throws IOException {
        List<String> cells =
                row(
                        samples("a.b", "kq", "1"),
                        samples("a.stolen", "kq", kq),
                        samples("a.stolen", "kafka", kafka),
                        samples("other.stolen", "kq", "99"));
        assertThat(cells.get(5)).isEqualTo(highest);
    }

    @ParameterizedTest
    @CsvSource({
        "compare.txt, rows.txt,    kq,   kafka",
        "growth.txt,  growth.txt,  kq,   kafka",
        "nats.txt,    nats.txt,    kq,   nats",
        "machine.txt, machine.txt, kq,   bare",
        "bound.txt,   bound.txt,   bare, kafka",
    })
    void benchmarksPageShowsTheStoredSamples(String samples, String rows, String own, String other)
            throws IOException {
        assertThat(tableLines(ROOT.resolve("docs/benchmarks.md")))
                .containsSequence(
                        table(
                                PARTS.resolve(rows),
                                RESULTS.resolve(samples),
                                ALL_COLUMNS,
                                own,
                                other));
    }

    @ParameterizedTest
    @CsvSource({
        "kafka-client, kafka-client.txt,      kafka-client.txt, kafka",
        "kafka-client, grpc.txt,              baseline.txt,     baseline",
        "transactions, transactions.txt,      transactions.txt, kafka",
        "transactions, non-transactional.txt, baseline.txt,     baseline",
    })
    void otherPagesShowTheStoredSamples(String page, String samples, String rows, String other)
            throws IOException {
        assertThat(tableLines(ROOT.resolve("docs/benchmarks-" + page + ".md")))
                .containsSequence(
                        table(
                                PARTS.resolve(rows),
                                RESULTS.resolve(samples),
                                ALL_COLUMNS,
                                "kq",
                                other));
    }

    @Test
    void readmeShowsTheStoredSamples() throws IOException {
        assertThat(tableLines(ROOT.resolve("README.md")))
                .containsSequence(
                        table(
                                PARTS.resolve("readme.txt"),
                                RESULTS.resolve("compare.txt"),
                                README_COLUMNS,
                                "kq",
                                "kafka"));
    }

    /** The cells of the row {@code a.b} for these samples. */
    private List<String> row(String... samples) throws IOException {
        Path rows = Files.writeString(directory.resolve("rows"), "a.b | what | unit");
        Path file = Files.writeString(directory.resolve("samples"), String.join("", samples));
        String line = table(rows, file, ALL_COLUMNS, "kq", "kafka").get(2);
        return List.of(line.substring(1, line.length() - 1).strip().split(" *\\| *", -1));
    }

    private static String samples(String figure, String product, String values) {
        return values.replace(' ', '\n')
                .lines()
                .map(value -> String.join("\t", figure, product, value, "run\n"))
                .collect(Collectors.joining());
    }

    private List<String> table(Path rows, Path samples, int columns, String own, String other) {
        Ran ran =
                Shell.in(directory)
                        .with("ROWS", rows.toString())
                        .with("SAMPLES", samples.toString())
                        .with("REPORT", PARTS.resolve("report.awk").toString())
                        .run(
                                """
                                grep -v '^#' "$SAMPLES" | awk -v columns=%d -v own=%s -v other=%s \\
                                  -v rowsFile="$ROWS" -f "$REPORT" - "$ROWS"
                                """
                                        .formatted(columns, own, other));
        assertThat(ran.exitCode()).as(ran.err()).isZero();
        return ran.out().lines().toList();
    }

    private static List<String> tableLines(Path document) throws IOException {
        return Files.readAllLines(document).stream().filter(line -> line.startsWith("|")).toList();
    }
}
