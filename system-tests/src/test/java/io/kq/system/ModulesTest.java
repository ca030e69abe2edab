package io.kq.system;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The rules for modules and top-level folders that Maven does not enforce. */
class ModulesTest {

    private static final Path ROOT = Path.of("..");
    private static final int MAIN_LINES_MAX = 50_000;

    private record Pom(Path directory, String text) {

        String folder() {
            return ROOT.relativize(directory).getName(0).toString();
        }

        boolean dependsOn(Pom other) {
            String artifact =
                    find("</parent>\\s*(<artifactId>.*?</artifactId>)", other.text).get(0);
            return text.contains(artifact);
        }
    }

    @Test
    void modulesStaySmall() throws IOException {
        Map<Path, Integer> lines = new TreeMap<>();
        for (Pom module : modulesBelow(ROOT)) {
            lines.put(module.directory(), javaLines(module.directory().resolve("src/main")));
        }

        assertThat(lines.get(ROOT.resolve("broker-node/features/mirror"))).isPositive();
        assertThat(lines)
                .allSatisfy(
                        (module, count) -> assertThat(count).isLessThanOrEqualTo(MAIN_LINES_MAX));
    }

    @Test
    void topLevelFoldersFormNoCycle() throws IOException {
        List<Pom> modules = modulesBelow(ROOT);
        Map<String, Set<String>> imports = new TreeMap<>();
        for (Pom module : modules) {
            Set<String> folders =
                    imports.computeIfAbsent(module.folder(), folder -> new TreeSet<>());
            modules.stream().filter(module::dependsOn).map(Pom::folder).forEach(folders::add);
            folders.remove(module.folder());
        }
        assertThat(imports.get("broker-node")).contains("log-store", "clients");

        for (int rounds = imports.size(); rounds > 0; rounds--) {
            Set<String> left = Set.copyOf(imports.keySet());
            imports.values().removeIf(folders -> Collections.disjoint(folders, left));
        }
        assertThat(imports).as("folders in or above a cycle").isEmpty();
    }

    private static List<Pom> modulesBelow(Path parent) throws IOException {
        List<Pom> modules = new ArrayList<>();
        for (String name :
                find("<module>(.*?)</module>", Files.readString(parent.resolve("pom.xml")))) {
            Path directory = parent.resolve(name);
            modules.add(new Pom(directory, Files.readString(directory.resolve("pom.xml"))));
            modules.addAll(modulesBelow(directory));
        }
        return modules;
    }

    private static int javaLines(Path directory) throws IOException {
        if (!Files.exists(directory)) {
            return 0;
        }
        int lines = 0;
        try (Stream<Path> files = Files.walk(directory)) {
            for (Path file : files.filter(one -> one.toString().endsWith(".java")).toList()) {
                lines += Files.readAllLines(file).size();
            }
        }
        return lines;
    }

    private static List<String> find(String pattern, String text) {
        return Pattern.compile(pattern)
                .matcher(text)
                .results()
                .map(match -> match.group(1))
                .toList();
    }
}
