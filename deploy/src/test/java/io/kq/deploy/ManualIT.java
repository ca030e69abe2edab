package io.kq.deploy;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.junit.jupiter.api.Test;

/** The distribution has the files that its messages and its manual refer to. */
class ManualIT {

    private static final Pattern RELATIVE_LINK =
            Pattern.compile("\\]\\((?![a-z]+:|#)([^)#\\s]+)[^)]*\\)");

    /** A path that starts at the top of the distribution or the checkout, not part of a URL. */
    private static final Pattern REFERENCE =
            Pattern.compile(
                    "(?<!\\w/)(?:docs|conf|deploy/monitoring)/[\\w./-]+?"
                            + "\\.(?:md|properties|service|yml|json)");

    @Test
    void hasEveryPageTheAlertRulesAndTheDashboard() throws IOException {
        Path checkout = Path.of("..");
        List<Path> sources = new ArrayList<>(files(checkout.resolve("docs")));
        sources.add(checkout.resolve("deploy/monitoring/kq-alerts.yml"));
        sources.add(checkout.resolve("deploy/monitoring/kq-dashboard.json"));

        for (Path source : sources) {
            Path copy = Distribution.home().resolve(checkout.relativize(source));
            assertThat(copy).isRegularFile();
            if (!source.toString().endsWith(".md")) {
                assertThat(copy).hasSameBinaryContentAs(source);
            }
        }
    }

    @Test
    void tableOfContentsLinksToThePages() throws IOException {
        Path docs = Distribution.home().resolve("docs");
        List<String> guides =
                files(docs).stream()
                        .map(page -> docs.relativize(page).toString())
                        .filter(name -> name.matches("(?!README|adr/|internals/).*\\.md"))
                        .map(name -> "](" + name + ")")
                        .toList();

        assertThat(Files.readString(Distribution.home().resolve("docs/README.md")))
                .startsWith("# The kq manual")
                .contains("](deploy/install.md)", "](reference/limits.md)")
                .contains(guides);
    }

    @Test
    void everyLinkOfTheManualLeadsToAFileOfTheDistribution() throws IOException {
        Path home = Distribution.home();
        Map<Path, Path> pageByTarget = new TreeMap<>();
        for (Path page : files(home.resolve("docs"))) {
            if (page.toString().endsWith(".md")) {
                RELATIVE_LINK
                        .matcher(Files.readString(page))
                        .results()
                        .map(link -> page.resolveSibling(link.group(1)).normalize())
                        .forEach(target -> pageByTarget.put(target, page));
            }
        }

        assertThat(pageByTarget)
                .containsKey(home.resolve("protocol/src/main/proto/kq/v1"))
                .allSatisfy((target, page) ->
                        assertThat(target).as("in %s", page).startsWithRaw(home).exists());
    }

    @Test
    void everyFileThatAMessageNamesIsInTheDistribution() throws IOException {
        Path home = Distribution.home();
        Map<String, String> sourceByReference = new TreeMap<>();
        for (Path file : files(home)) {
            String name = home.relativize(file).toString();
            if (name.matches("lib/kq-(?!kafka-messages).*\\.jar")) {
                collectFromJar(file, sourceByReference);
            } else if (name.matches("README|(bin|conf|deploy|lib)/.*(?<!\\.jar|\\.jsa)")) {
                collect(name, Files.readAllBytes(file), sourceByReference);
            }
        }

        assertThat(sourceByReference)
                .containsKeys(
                        "docs/deploy/security.md",
                        "docs/operate/restore.md",
                        "docs/operate/monitoring.md")
                .allSatisfy((reference, source) ->
                        assertThat(home.resolve(reference)).as("in %s", source).exists());
    }

    /** A class file has its string constants as plain bytes. */
    private static void collectFromJar(Path file, Map<String, String> sourceByReference)
            throws IOException {
        try (ZipFile jar = new ZipFile(file.toFile())) {
            for (ZipEntry entry : Collections.list(jar.entries())) {
                if (!entry.getName().startsWith("META-INF/maven/")) {
                    byte[] content = jar.getInputStream(entry).readAllBytes();
                    collect(entry.getName(), content, sourceByReference);
                }
            }
        }
    }

    private static void collect(
            String source, byte[] content, Map<String, String> sourceByReference) {
        REFERENCE
                .matcher(new String(content, ISO_8859_1))
                .results()
                .forEach(reference -> sourceByReference.put(reference.group(), source));
    }

    private static List<Path> files(Path directory) throws IOException {
        try (Stream<Path> files = Files.walk(directory)) {
            return files.filter(Files::isRegularFile).toList();
        }
    }
}
