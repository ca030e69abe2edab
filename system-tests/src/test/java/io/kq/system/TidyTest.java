package io.kq.system;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.toSet;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** What a reviewer would otherwise have to say again: sizes, leftovers, paths of one machine. */
class TidyTest {

    private static final Set<String> SKIPPED =
            Set.of("target", ".git", "node_modules", "kq-data", ".mvn", ".idea", ".vscode");
    private static final Set<String> TEXT =
            Set.of("java", "proto", "md", "sh", "xml", "yaml", "py", "properties", "bat");

    /** Of a file of Java. */
    private static final int LINES_MAX = 700;

    /** The path and the anchor of a Markdown link within the checkout. Either may be empty. */
    private static final Pattern RELATIVE_LINK =
            Pattern.compile("\\]\\((?![a-z]+:)([^)#\\s]*)#?([^)\\s]*)\\)");

    /** The same for a page that a message, comment or script names. */
    private static final Pattern NAMED_PAGE = Pattern.compile("(docs/[\\w/-]+\\.md)#?([\\w-]*)");

    private static final Pattern HEADING = Pattern.compile("(?m)^#+ (.*)");

    private static final List<Path> FILES = new ArrayList<>();

    @BeforeAll
    static void readTree() throws IOException {
        Path root = Path.of("..").toAbsolutePath().normalize();
        assertThat(root.resolve("pom.xml")).exists();
        Files.walkFileTree(
                root,
                new SimpleFileVisitor<>() {
                    @Override
                    public FileVisitResult preVisitDirectory(Path d, BasicFileAttributes a) {
                        return SKIPPED.contains(d.getFileName().toString())
                                ? FileVisitResult.SKIP_SUBTREE
                                : FileVisitResult.CONTINUE;
                    }

                    @Override
                    public FileVisitResult visitFile(Path file, BasicFileAttributes a) {
                        String name = file.getFileName().toString();
                        if (TEXT.contains(name.substring(name.lastIndexOf('.') + 1))) {
                            FILES.add(file);
                        }
                        return FileVisitResult.CONTINUE;
                    }
                });
        trackedFiles(root).ifPresent(FILES::retainAll);
    }

    /** Empty in a source archive, or without git. */
    private static Optional<Set<Path>> trackedFiles(Path root) {
        try {
            Process git =
                    new ProcessBuilder("git", "-C", root.toString(), "ls-files", "-z").start();
            String names = new String(git.getInputStream().readAllBytes(), UTF_8);
            return names.isEmpty()
                    ? Optional.empty()
                    : Optional.of(Stream.of(names.split("\0")).map(root::resolve).collect(toSet()));
        } catch (IOException noGit) {
            return Optional.empty();
        }
    }

    private static List<Path> java(String part) {
        return FILES.stream()
                .filter(f -> f.toString().endsWith(".java") && f.toString().contains(part))
                .toList();
    }

    private static List<String> linesThatMatch(List<Path> files, Pattern pattern)
            throws IOException {
        List<String> found = new ArrayList<>();
        for (Path file : files) {
            if (file.endsWith("TidyTest.java")) {
                continue;
            }
            List<String> lines = Files.readAllLines(file, UTF_8);
            for (int i = 0; i < lines.size(); i++) {
                if (pattern.matcher(lines.get(i)).find()) {
                    found.add(file.getFileName() + ":" + (i + 1) + " " + lines.get(i).strip());
                }
            }
        }
        return found;
    }

    @Test
    void mainFilesStaySmall() throws IOException {
        List<Integer> sizes = new ArrayList<>();
        for (Path file : java("/src/main/")) {
            sizes.add(Files.readAllLines(file, UTF_8).size());
        }
        Collections.sort(sizes);
        assertThat(sizes).isNotEmpty();
        assertThat(sizes.get(sizes.size() - 1)).as("longest").isLessThanOrEqualTo(LINES_MAX);
        assertThat(sizes.get(sizes.size() * 95 / 100)).as("p95").isLessThanOrEqualTo(300);
        assertThat(sizes.get(sizes.size() / 2)).as("median").isLessThanOrEqualTo(150);
    }

    @Test
    void noTestIsLongerThanTheCodeMayBe() throws IOException {
        List<Path> tooLong = new ArrayList<>();
        for (Path file : java("/src/test/")) {
            if (Files.readAllLines(file, UTF_8).size() > LINES_MAX) {
                tooLong.add(file.getFileName());
            }
        }
        assertThat(tooLong).isEmpty();
    }

    /** The compiler inlines these constants, so a rule over class files would not see them. */
    @Test
    void onlyDeclarationsNameAReleasesLevel() throws IOException {
        Pattern declaration =
                Pattern.compile("FeatureLevel|ChangedDefault|DefaultChange|MetadataImage");
        List<Path> others =
                java("/src/main/").stream()
                        .filter(file ->
                                !declaration.matcher(file.getFileName().toString()).lookingAt())
                        .toList();
        Pattern level =
                Pattern.compile(
                        "FeatureLevel\\.METADATA_(?!FIRST|LATEST)|hasDefaultsOf|etadataVersion(\\(\\))?"
                            + " *[<>=]=? *\\d");
        List<String> found = new ArrayList<>();
        for (Path file : others) {
            String code = Files.readString(file, UTF_8).replaceAll("Since\\(\\s*FeatureLevel", "");
            if (level.matcher(code).find()) {
                found.add(file.getFileName().toString());
            }
        }
        assertThat(found)
                .as("use a Capability, a ChangedDefault or ConfigKey.defaultSince")
                .isEmpty();
    }

    @Test
    void nothingIsLeftOver() throws IOException {
        assertThat(
                        linesThatMatch(
                                java("/src/"), Pattern.compile("\\b(TODO|FIXME|XXX)\\b|@Disabled")))
                .isEmpty();
    }

    @Test
    void testsWaitForConditionsAndNeverForTime() throws IOException {
        List<Path> tests =
                java("/src/test/").stream().filter(f -> !f.endsWith("Eventually.java")).toList();
        assertThat(linesThatMatch(tests, Pattern.compile("Thread\\.sleep|\\.sleep\\("))).isEmpty();
    }

    @Test
    void noFileNamesOneMachineOrRegistry() throws IOException {
        Pattern machine =
                Pattern.compile("/(work|farm|root)/|repo1?\\.maven|registry\\.npmjs|deb\\.debian");
        assertThat(linesThatMatch(FILES, machine)).isEmpty();
    }

    @Test
    void everyLinkOfADocumentLeadsToAFileAndItsHeading() throws IOException {
        List<Path> documents = FILES.stream().filter(f -> f.toString().endsWith(".md")).toList();
        List<String> broken = new ArrayList<>();
        int links = 0;
        for (Path document : documents) {
            Matcher link = RELATIVE_LINK.matcher(withoutCodeBlocks(document));
            while (link.find()) {
                links++;
                Path target =
                        link.group(1).isEmpty() ? document : document.resolveSibling(link.group(1));
                if (!exists(target, link.group(2))) {
                    broken.add(document + ": " + link.group());
                }
            }
        }
        assertThat(links).isPositive();
        assertThat(broken).isEmpty();
    }

    @Test
    void everyPageThatAFileNamesExists() throws IOException {
        List<String> broken = new ArrayList<>();
        int names = 0;
        for (Path file : FILES) {
            Matcher page = NAMED_PAGE.matcher(Files.readString(file, UTF_8));
            while (page.find()) {
                names++;
                if (!exists(Path.of("..", page.group(1)), page.group(2))) {
                    broken.add(file + ": " + page.group());
                }
            }
        }
        assertThat(names).isPositive();
        assertThat(broken).isEmpty();
    }

    /** Derives anchors from headings as GitHub does. */
    private static boolean exists(Path file, String anchor) throws IOException {
        if (!Files.exists(file)) {
            return false;
        }
        return anchor.isEmpty()
                || HEADING.matcher(withoutCodeBlocks(file))
                        .results()
                        .map(heading -> heading.group(1).toLowerCase(Locale.ROOT))
                        .map(heading -> heading.replaceAll("[^\\w -]", "").replace(' ', '-'))
                        .anyMatch(anchor::equals);
    }

    private static String withoutCodeBlocks(Path document) throws IOException {
        return Files.readString(document, UTF_8).replaceAll("(?ms)^ *```.*?^ *```$", "");
    }

    @Test
    void everyPackageSaysWhatItIs() {
        List<Path> without =
                java("/src/main/").stream()
                        .map(Path::getParent)
                        .distinct()
                        .filter(d -> !Files.exists(d.resolve("package-info.java")))
                        .toList();
        assertThat(without).isEmpty();
    }
}
