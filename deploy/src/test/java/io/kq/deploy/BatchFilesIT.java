package io.kq.deploy;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** What can be checked of the batch files without cmd.exe; WindowsSuite runs them. */
class BatchFilesIT {

    private static final Path DIST = Path.of("src/main/dist");
    private static final Path LAUNCHER = DIST.resolve("bin/kq.bat");
    private static final Path CHECKOUT_LAUNCHER = Path.of("../kq.bat");

    /** With bare line feeds cmd.exe can miss a label, and it reads text in the OEM code page. */
    @Test
    void areAsciiWithWindowsLineEnds() throws IOException {
        List<Path> all = new ArrayList<>(List.of(LAUNCHER, CHECKOUT_LAUNCHER));
        all.addAll(list(DIST.resolve("bin/windows")));
        for (Path file : all) {
            assertThat(Files.readString(file).split("\r\n", -1))
                    .as(file.toString())
                    .endsWith("")
                    .allMatch(line -> line.matches("[ -~]*"));
        }
    }

    @Test
    void everyKafkaToolHasOneThatPassesItsName() throws IOException {
        List<String> tools = new ArrayList<>(List.of("zookeeper-server-start"));
        list(DIST.resolve("bin")).stream()
                .map(file -> String.valueOf(file.getFileName()))
                .filter(name -> name.endsWith(".sh"))
                .forEach(name -> tools.add(name.replace(".sh", "")));

        assertThat(tools).contains("kafka-topics", "kafka-server-start");
        for (String tool : tools) {
            assertThat(DIST.resolve("bin/windows/" + tool + ".bat"))
                    .hasContent("@\"%~dp0..\\kq.bat\" " + tool + " %*");
        }
    }

    @Test
    void argumentsAreExpandedOnceAndEveryLabelExists() throws IOException {
        for (Path file : List.of(LAUNCHER, CHECKOUT_LAUNCHER)) {
            List<String> lines = Files.readAllLines(file);
            assertThat(lines)
                    .filteredOn(line -> line.contains("%*"))
                    .singleElement()
                    .asString()
                    .startsWith("\"");
            assertThat(lines)
                    .as("a path with ) would end a block")
                    .noneMatch(line -> line.endsWith("("));
            assertThat(lines)
                    .containsAll(
                            find(file, "(?:goto |call :)(\\w+)").stream()
                                    .map(label -> ":" + label)
                                    .toList());
        }
    }

    /** The option files go to Java as they are, where the shell launcher fills in the home. */
    @Test
    void launcherOverridesEveryOptionThatNamesTheHome() throws IOException {
        List<String> files = new ArrayList<>(List.of("cli-short", "cli-long"));
        files.addAll(find(LAUNCHER, "\"@%_KQ_JVM%\\\\([a-z0-9-]+)\""));

        assertThat(files).contains("cli", "server");
        for (String name : files) {
            for (String option : Files.readAllLines(DIST.resolve("lib/jvm").resolve(name))) {
                if (option.contains("@home@")) {
                    assertThat(LAUNCHER)
                            .content()
                            .contains(option.replace("@home@/lib/jvm/", "%_KQ_JVM%\\"));
                }
            }
        }
    }

    @Test
    void bothCheckoutLaunchersWatchTheSameModules() throws IOException {
        String shell =
                find(Path.of("../kq"), "modules=\\(([^)]*)\\)").get(0).replaceAll("\\s+", " ");

        assertThat(Files.readString(Path.of("CheckoutBuild.java")).replaceAll("\"\\s+\\+ \"", ""))
                .contains('"' + shell + '"');
    }

    private static List<String> find(Path file, String pattern) throws IOException {
        return Pattern.compile(pattern)
                .matcher(Files.readString(file))
                .results()
                .map(found -> found.group(1))
                .toList();
    }

    private static List<Path> list(Path directory) throws IOException {
        try (Stream<Path> files = Files.list(directory)) {
            return files.toList();
        }
    }
}
