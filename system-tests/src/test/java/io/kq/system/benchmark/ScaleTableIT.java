package io.kq.system.benchmark;

import static org.assertj.core.api.Assertions.assertThat;

import io.kq.system.harness.Ran;
import io.kq.system.harness.Shell;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The tables of {@code benchmarks/scale.sh} say what its results say. */
@Tag("slow")
class ScaleTableIT {

    private static final Path ROOT = Path.of("..").toAbsolutePath().normalize();
    private static final Path SCRIPTS = ROOT.resolve("benchmarks/scale");

    @TempDir private Path directory;

    @Test
    void tableHasItsRowsAndAColumnPerSizeInAscendingOrder() throws IOException {
        Ran ran = table("cost\t1000000\t1234567.8\tms\ncost\t20\t1.5\tms\nother\t300\t12.34\ts\n");
        assertThat(ran.out().lines())
                .containsExactly(
                        "| Things | 20 | 300 | 1,000,000 | Growth |",
                        "|---|--:|--:|--:|--:|",
                        "| Cost (ms) | 1.50 | - | 1,234,568 | 823045.20x |",
                        "",
                        "Run abc: today.");
    }

    @ParameterizedTest
    @ValueSource(strings = {"NaN", ""})
    void malformedValueIsRejected(String value) throws IOException {
        Ran ran = table("cost\t10\t" + value + "\tms\n");
        assertThat(ran.exitCode()).isEqualTo(1);
        assertThat(ran.err()).contains("expected figure");
        assertThat(ran.out()).isEmpty();
    }

    static List<String> measuredParts() throws IOException {
        try (Stream<Path> files = Files.list(ROOT.resolve("benchmarks/results"))) {
            return files.map(file -> file.getFileName().toString())
                    .filter(name -> name.matches("scale-.*\\.txt"))
                    .map(name -> name.replaceAll("^scale-|\\.txt$", ""))
                    .toList();
        }
    }

    @ParameterizedTest
    @MethodSource("measuredParts")
    void pageShowsTheStoredResults(String part) throws IOException {
        Path results = ROOT.resolve("benchmarks/results/scale-" + part + ".txt");
        Ran ran = table(part, SCRIPTS.resolve("rows.txt"), results);
        assertThat(ran.exitCode()).as(ran.err()).isZero();
        assertThat(Files.readAllLines(ROOT.resolve("docs/measurements/scale.md")))
                .containsSequence(ran.out().lines().toList());
    }

    private Ran table(String results) throws IOException {
        Path rows =
                Files.writeString(
                        directory.resolve("rows"),
                        "p | size | Things\nq | cost | Other part\np | cost | Cost\n");
        Path file = Files.writeString(directory.resolve("results"), "# abc: today\n" + results);
        return table("p", rows, file);
    }

    private Ran table(String part, Path rows, Path results) {
        return Shell.in(directory)
                .with("PART", part)
                .with("SCRIPTS", SCRIPTS.toString())
                .with("ROWS", rows.toString())
                .with("RESULTS", results.toString())
                .run(
                        """
                        LC_ALL=C awk -v part="$PART" -f "$SCRIPTS/results.awk" -f "$SCRIPTS/table.awk" \\
                          "$ROWS" "$RESULTS"
                        """);
    }
}
