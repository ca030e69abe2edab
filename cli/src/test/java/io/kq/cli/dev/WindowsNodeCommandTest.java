package io.kq.cli.dev;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class WindowsNodeCommandTest {

    @TempDir private Path home;

    @BeforeEach
    void writeDistribution() throws IOException {
        Path jvm = Files.createDirectories(home.resolve("lib/jvm"));
        Files.writeString(jvm.resolve("server"), "# why\r\n-XX:+UseG1GC\r\n-Dfile=@home@/f\r\n");
        Files.writeString(jvm.resolve("java-24"), "--for-24\n");
        Files.writeString(jvm.resolve("java-26"), "--for-26\n");
    }

    @Test
    void nodeGetsTheDistributionsOptionsAndThenTheUsers() throws IOException {
        Path lib = home.resolve("lib");
        Map<String, String> environment =
                Map.of(
                        "KQ_JVM_OPTS", "-Da=\"b c\" -Dd",
                        "KQ_LOG_DIR", "C:\\my logs",
                        "KQ_STOP_WITH_STDIN", "true");

        assertThat(line(25, environment, "server", "start"))
                .containsExactly(
                        Path.of("jdk", "bin", "java.exe").toString(),
                        "-XX:+UseG1GC",
                        "-Dfile=" + home + "/f",
                        "--for-24",
                        "-Xms128m",
                        "-Xmx512m",
                        "-Da=b c",
                        "-Dd",
                        "-Dkq.log.dir=C:\\my logs",
                        "-Dkq.stop.when.stdin.closes=true",
                        "-Dslf4j.provider=ch.qos.logback.classic.spi.LogbackServiceProvider",
                        "-Dslf4j.internal.verbosity=WARN",
                        "-Dkq.home=" + home,
                        "-cp",
                        lib + "\\*",
                        "io.kq.broker.BrokerMain",
                        "server",
                        "start");
        assertThat(line(26, environment)).contains("--for-24", "--for-26");
    }

    @Test
    void usersCollectorReplacesTheDefault() throws IOException {
        for (String variable : List.of("KQ_HEAP_OPTS", "KQ_JVM_OPTS", "JAVA_TOOL_OPTIONS")) {
            assertThat(line(25, Map.of(variable, "-XX:+UseZGC"))).doesNotContain("-XX:+UseG1GC");
        }
    }

    @Test
    void quotesInArgumentsAreEscaped() throws IOException {
        assertThat(line(25, Map.of(), "a=\"b\\\"", "C:\\d")).endsWith("a=\\\"b\\\\\\\"", "C:\\d");
    }

    private List<String> line(int java, Map<String, String> environment, String... arguments)
            throws IOException {
        return new WindowsNodeCommand(home, Path.of("jdk"), java)
                .line(List.of(arguments), environment);
    }
}
