package io.kq.broker.config;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Comparator.comparingInt;
import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import io.kq.metadata.record.Capability;
import io.kq.metadata.record.ChangedDefault;
import io.kq.metadata.record.FeatureLevel;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Generates three tables of docs/reference/upgrade-notes.md, and compares the page with them. */
class UpgradeNotesTest {

    private static final Path PAGE = Path.of("../..", "docs", "reference", "upgrade-notes.md");

    @Test
    void tablesMatchTheDeclarations() throws IOException {
        String page = Files.readString(PAGE, UTF_8);
        page =
                withRows(
                        page,
                        List.of(
                                "Setting",
                                "Created before",
                                "Its default",
                                "In a new cluster",
                                "Purpose"),
                        settings());
        page =
                withRows(
                        page,
                        List.of("Only if created by this release or later", "Behaviour"),
                        behaviors());
        page = withRows(page, List.of("Level", "Release", "Needed for"), levels());
        if (Boolean.getBoolean("kq.write.reference")) {
            Files.writeString(PAGE, page, UTF_8);
        }
        assertThat(Files.readString(PAGE, UTF_8))
                .as("run this test with -Dkq.write.reference=true to regenerate the tables")
                .isEqualTo(page);
    }

    @Test
    void everyChangedDefaultIsAValidValue() {
        assertThat(KeyCatalog.WITH_CHANGED_DEFAULT)
                .isNotEmpty()
                .allSatisfy(key ->
                        assertThat(key.type().parser().apply(change(key).value())).isNotNull());
    }

    private static DefaultChange change(ConfigKey<?> key) {
        return key.defaultChange().orElseThrow();
    }

    private static Stream<List<String>> settings() {
        return KeyCatalog.WITH_CHANGED_DEFAULT.stream()
                .sorted(comparingInt(key -> change(key).level()))
                .map(UpgradeNotesTest::setting);
    }

    private static List<String> setting(ConfigKey<?> key) {
        DefaultChange.Note note = change(key).note();
        String release = FeatureLevel.releaseOf(change(key).level());
        return List.of(
                "`" + key.name() + "`", release, note.before(), note.after(), note.purpose());
    }

    private static Stream<List<String>> behaviors() {
        return Stream.of(ChangedDefault.values())
                .filter(changed -> !changed.description().isEmpty())
                .map(changed ->
                        List.of(FeatureLevel.releaseOf(changed.level()), changed.description()));
    }

    private static Stream<List<String>> levels() {
        return IntStream.rangeClosed(FeatureLevel.METADATA_FIRST + 1, FeatureLevel.METADATA_LATEST)
                .mapToObj(level ->
                        List.of("" + level, FeatureLevel.releaseOf(level), capabilities(level)));
    }

    private static String capabilities(int level) {
        return Stream.of(Capability.values())
                .filter(capability -> capability.level() == level)
                .map(Capability::description)
                .collect(joining("; "));
    }

    /** Replaces the rows of the table that has this header. */
    private static String withRows(String page, List<String> header, Stream<List<String>> rows) {
        String head = row(header) + "|---".repeat(header.size()) + "|\n";
        Matcher table = Pattern.compile(Pattern.quote(head) + "(\\|.*\n)*").matcher(page);
        assertThat(table.find()).as("the table %s", header).isTrue();
        String body = rows.map(UpgradeNotesTest::row).collect(joining());
        return table.replaceFirst(Matcher.quoteReplacement(head + body));
    }

    private static String row(List<String> cells) {
        return "| " + String.join(" | ", cells) + " |\n";
    }
}
