package io.kq.broker.console;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.kq.broker.console.Pages.Page;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class PagesTest {

    private static final Path FILES = Path.of("src/main/console");

    private final Pages pages = new Pages();

    private static List<Path> files() throws IOException {
        try (Stream<Path> all = Files.walk(FILES)) {
            return all.filter(Files::isRegularFile).toList();
        }
    }

    private static List<Path> scripts() throws IOException {
        return files().stream()
                .filter(file -> file.toString().endsWith(".js") && !file.startsWith(vendor()))
                .toList();
    }

    private static Path vendor() {
        return FILES.resolve("vendor");
    }

    @Test
    void everyFileIsServedAsItIs() throws IOException {
        for (Path file : files()) {
            String path = "/" + FILES.relativize(file).toString().replace('\\', '/');
            Page page = pages.at(path).orElseThrow(() -> new AssertionError("not served: " + path));
            assertThat(page.content()).as(path).isEqualTo(Files.readAllBytes(file));
        }
        assertThat(pages.at("/").orElseThrow().type()).startsWith("text/html");
    }

    @Test
    void nothingElseIsServed() {
        for (String path :
                List.of(
                        "/js",
                        "/js/",
                        "/../version.properties",
                        "/js/../../version.properties",
                        "/%2e%2e/version.properties",
                        "/io/kq/broker/Node.class",
                        "//etc/passwd",
                        "/no.js",
                        "")) {
            assertThat(pages.at(path)).as(path).isEmpty();
        }
    }

    /** Names, keys and values are anybody's: as text they are harmless, as markup they are not. */
    @Test
    void noScriptMakesMarkupOrCodeOfText() throws IOException {
        Pattern dangerous =
                Pattern.compile(
                        "innerHTML|outerHTML|insertAdjacent|document\\.write|eval\\(|new Function"
                                + "|DOMParser|srcdoc|javascript:");
        assertThat(scripts()).hasSizeGreaterThan(10);
        for (Path file : scripts()) {
            assertThat(dangerous.matcher(Files.readString(file)).results().toList())
                    .as(file.toString())
                    .isEmpty();
        }
    }

    @Test
    void nothingIsLoadedFromElsewhere() throws IOException {
        Pattern elsewhere = Pattern.compile("(src|href|url|import|fetch)\\W{1,6}(https?:)?//");
        for (Path file : files()) {
            if (!file.startsWith(vendor())) {
                assertThat(elsewhere.matcher(Files.readString(file)).results().toList())
                        .as(file.toString())
                        .isEmpty();
            }
        }
        assertThat(new String(pages.at("/vendor/uplot.license.txt").orElseThrow().content(), UTF_8))
                .startsWith("The MIT License");
    }

    @Test
    void everyUrlIsRelativeSoThatAProxyCanAddAPrefix() throws IOException {
        for (Path file : files()) {
            if (!file.startsWith(vendor())) {
                assertThat(Files.readString(file))
                        .as(file.toString())
                        .doesNotContainPattern("[\"`]/[a-z#]|url\\(/");
            }
        }
    }
}
