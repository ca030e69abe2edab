package io.kq.system.benchmark;

import static org.assertj.core.api.Assertions.assertThat;

import io.kq.system.harness.Ran;
import io.kq.system.harness.Shell;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The table of {@code benchmarks/compare.sh} says what its samples say. */
class ComparisonTableIT {

    private static final Path ROOT = Path.of("..").toAbsolutePath().normalize();
    private static final Path PARTS = ROOT.resolve("benchmarks/compare");
    private static final Path KEPT_SAMPLES = ROOT.resolve("benchmarks/results/compare.txt");
    private static final int ALL_COLUMNS = 7;
    private static final int README_COLUMNS = 5;

    @TempDir private Path directory;

    @Test
    void rowHasMediansTheirRatioAndTheLeastAndGreatest() throws IOException {
        assertThat(row("more | 2x | 5x", "900 100 30000", "40 10 1000 20"))
                .containsExactly(
                        "what, unit",
                        "900",
                        "30.0",
                        "30.00x",
                        "100-30 k; 10.0-1000",
                        "2x / 5x: aim",
                        "run");
    }

    @ParameterizedTest(name = "{0}: {1} beside {2} is {3}")
    @CsvSource({
        "more | 2x | 5x,     199.9, 100, missed", // though it is printed as 2.00x
        "more | 2x | 5x,     200,   100, held",
        "more | 2x | 5x,     500,   100, aim",
        "less | 0.4x | 0.1x, 40.1,  100, missed",
        "less | 0.4x | 0.1x, 40,    100, held",
        "less | 0.4x | 0.1x, 9,     100, aim",
        "'less | 1x | 0.1x ', 9,    100, aim", // a ratio also when a space follows
        "less | 3 | 1.5,     3.1,   100, missed", // without an x the other does not matter
        "less | 3 | 1.5,     2,     1,   held",
        "less | 3 | 1.5,     '',    100, missed", // what was not measured meets no goal
        "less | 0.4x | 0.1x, '',    100, missed",
        "less | 0.4x | 0.1x, 1,     '',  missed",
        "more | 2x | 5x,     1,     0,   missed",
    })
    void goalIsJudged(String goals, String kq, String kafka, String verdict) throws IOException {
        assertThat(row(goals, kq, kafka).get(5)).endsWith(": " + verdict);
    }

    @Test
    void keptTableIsThatOfTheKeptSamples() throws IOException {
        assertThat(tableLines(ROOT.resolve("benchmarks/results/compare.md")))
                .isEqualTo(table(PARTS.resolve("rows.txt"), KEPT_SAMPLES, ALL_COLUMNS));
    }

    @Test
    void readmeShowsTheKeptSamples() throws IOException {
        assertThat(tableLines(ROOT.resolve("README.md")))
                .containsSequence(table(PARTS.resolve("readme.txt"), KEPT_SAMPLES, README_COLUMNS));
    }

    /** The cells of a row with these goals, whose rounds gave these figures. */
    private List<String> row(String goals, String kq, String kafka) throws IOException {
        Path rows = Files.writeString(directory.resolve("rows"), "a.b | what | unit | " + goals);
        List<String> samples = new ArrayList<>(samples("kq", kq));
        samples.addAll(samples("kafka", kafka));
        String line =
                table(rows, Files.write(directory.resolve("samples"), samples), ALL_COLUMNS).get(2);
        return List.of(line.substring(1, line.length() - 1).strip().split(" *\\| *", -1));
    }

    private static List<String> samples(String product, String figures) {
        return figures.replace(' ', '\n')
                .lines()
                .map(figure -> String.join("\t", "a.b", product, figure, "run"))
                .toList();
    }

    private List<String> table(Path rows, Path samples, int columns) {
        Ran ran =
                Shell.in(directory)
                        .with("ROWS", rows.toString())
                        .with("SAMPLES", samples.toString())
                        .with("REPORT", PARTS.resolve("report.awk").toString())
                        .run(
                                """
                                grep -v '^#' "$SAMPLES" | awk -v columns=%d -v own=kq -v other=kafka \\
                                  -v rowsFile="$ROWS" -f "$REPORT" - "$ROWS"
                                """
                                        .formatted(columns));
        assertThat(ran.exitCode()).as(ran.err()).isZero();
        return ran.out().lines().toList();
    }

    private static List<String> tableLines(Path document) throws IOException {
        return Files.readAllLines(document).stream().filter(line -> line.startsWith("|")).toList();
    }
}
