package io.kq.system.benchmark;

import static org.assertj.core.api.Assertions.assertThat;

import io.kq.system.harness.Ran;
import io.kq.system.harness.Shell;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The tables of {@code benchmarks/scale.sh} say what its results say. */
class ScaleTableIT {

    private static final Path SCRIPTS = Path.of("../benchmarks/scale").toAbsolutePath().normalize();

    @TempDir private Path directory;

    @Test
    void tableHasAColumnPerSizeInAscendingOrder() throws IOException {
        Ran ran =
                table("", "cost\t1000000\t1234567.8\tms\ncost\t20\t1.5\tms\nnew\t300\t12.34\ts\n");
        assertThat(ran.out().lines())
                .containsExactly(
                        "| Things | 20 | 300 | 1,000,000 | Growth | Target | Result |",
                        "|---|--:|--:|--:|--:|---|---|",
                        "| Cost (ms) | 1.50 | - | 1,234,568 | 823045.20x |  |  |",
                        "| new (s) | - | 12.3 | - | - |  |  |",
                        "",
                        "Run abc: today.");
        assertThat(ran.err()).contains("no row for the figure new");
    }

    @ParameterizedTest(name = "{1} and {2} at sizes 10 and 100 against {0}")
    @CsvSource({
        "linear,  3, 30, met",
        "linear,  3, 31, **missed**",
        "<= 2x,   3,  6, met",
        "<= 2x,   3,  7, **missed**",
        "<= 1000, 9, 1000, met",
        "<= 1000, 1001, 9, **missed**",
        "= 0,     0,  0, met",
        "= 0,     1,  0, **missed**",
    })
    void resultsAreJudgedByTheirTarget(String target, int small, int large, String result)
            throws IOException {
        Ran ran = table(target, "cost\t10\t" + small + "\tms\ncost\t100\t" + large + "\tms\n");
        assertThat(ran.out()).contains("| " + target + " | " + result + " |");
    }

    @ParameterizedTest
    @CsvSource({"linear, cost", "<= 2x, cost", "= 0, other"})
    void targetWithoutEnoughResultsIsNotMet(String target, String figure) throws IOException {
        assertThat(table(target, figure + "\t10\t0\tms\n").out()).contains("| not measured |");
    }

    @ParameterizedTest
    @CsvSource({
        "fast, 1, unknown target",
        "linear, NaN, expected figure",
        "linear, '', expected figure"
    })
    void malformedInputIsRejected(String target, String value, String error) throws IOException {
        Ran ran = table(target, "cost\t10\t" + value + "\tms\n");
        assertThat(ran.exitCode()).isEqualTo(1);
        assertThat(ran.err()).contains(error);
        assertThat(ran.out()).isEmpty();
    }

    private Ran table(String target, String results) throws IOException {
        Path rows =
                Files.writeString(
                        directory.resolve("rows"),
                        "p | size | Things\nq | cost | Other part\np | cost | Cost | "
                                + target
                                + "\n");
        Path file = Files.writeString(directory.resolve("results"), "# abc: today\n" + results);
        return Shell.in(directory)
                .with("SCRIPTS", SCRIPTS.toString())
                .with("ROWS", rows.toString())
                .with("RESULTS", file.toString())
                .run(
                        """
                        awk -v part=p -f "$SCRIPTS/results.awk" -f "$SCRIPTS/table.awk" "$ROWS" "$RESULTS"
                        """);
    }
}
