package io.kq.deploy;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * What the launcher makes of the user's locale and JVM options, seen by a Java that prints them.
 */
@Tag("rotation")
class HostEnvironmentIT {

    @TempDir private Path java;

    @BeforeEach
    void makeJava() throws IOException {
        Files.writeString(java.resolve("release"), "JAVA_VERSION=\"25.0.1\"\n");
        Path binary = Files.createDirectories(java.resolve("bin")).resolve("java");
        Files.writeString(binary, "#!/bin/sh\nprintf '%s\\n' \"$@\"\nenv\n");
        Files.setPosixFilePermissions(binary, PosixFilePermissions.fromString("rwxr-xr-x"));
    }

    @ParameterizedTest
    @CsvSource({
        "KQ_JVM_OPTS, server start, true",
        "KQ_HEAP_OPTS, server start, true",
        "KQ_CLI_OPTS, topics, true",
        "KQ_CLI_OPTS, perf, true",
        "JAVA_TOOL_OPTIONS, server start, false",
        "JAVA_TOOL_OPTIONS, topics, false",
        "JDK_JAVA_OPTIONS, topics, false",
        "_JAVA_OPTIONS, topics, false"
    })
    void usersCollectorReplacesTheDefault(String variable, String command, boolean passed)
            throws Exception {
        assertThat(collectors(Map.of(variable, "-Da=b -XX:+UseZGC"), command))
                .isEqualTo(passed ? List.of("-XX:+UseZGC") : List.of());
    }

    @Test
    void collectorMayBeInAFileOfOptions() throws Exception {
        Path file = Files.writeString(java.resolve("options"), "-Da=b\n-XX:+UseZGC\n");

        assertThat(collectors(Map.of("KQ_JVM_OPTS", "@" + file), "server start")).isEmpty();
    }

    @Test
    void otherOptionsLeaveTheDefault() throws Exception {
        Map<String, String> environment =
                Map.of("KQ_JVM_OPTS", "-XX:+UseGCOverheadLimit", "KQ_CLI_OPTS", "-XX:+UseZGC");

        assertThat(collectors(environment, "server start")).containsExactly("-XX:+UseG1GC");
    }

    @ParameterizedTest
    @CsvSource({
        "LC_ALL, de_DE.UTF-8, C.UTF-8",
        "LANG, de_DE.UTF-8, C.UTF-8",
        "LC_ALL, de_DE, de_DE"
    })
    void onlyTheEncodingOfTheLocaleReachesJava(String variable, String locale, String characters)
            throws Exception {
        Map<String, String> environment =
                Map.of(variable, locale, "LANGUAGE", "de", "LC_MESSAGES", "fr_FR.UTF-8");

        assertThat(kq(environment, "server start"))
                .filteredOn(line -> line.matches("(LANG|LC_).*"))
                .containsExactlyInAnyOrder("LANG=C", "LC_CTYPE=" + characters);
    }

    private List<String> collectors(Map<String, String> environment, String command)
            throws Exception {
        return kq(environment, command).stream()
                .filter(o -> o.matches("-XX:\\+Use\\w+GC"))
                .toList();
    }

    private List<String> kq(Map<String, String> environment, String command) throws Exception {
        Map<String, String> all = new HashMap<>(environment);
        all.put("KQ_JAVA_HOME", java.toString());
        List<String> words = new ArrayList<>(List.of(command.split(" ", -1)));
        words.add(0, Distribution.home().resolve("bin/kq").toString());
        return Distribution.run(all, words).lines();
    }
}
