package io.kq.system.mutation;

import static io.kq.runtime.Eventually.eventually;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.kq.runtime.Bugs;
import io.kq.runtime.SourceEdit;
import java.io.ByteArrayOutputStream;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.stream.Stream;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Shows that the checks in production code can fail. It compiles a copy of one class with a planted
 * bug, and runs an existing test against it in another JVM. The first bug that this JVM reports
 * must be the expected invariant; a failure of the test's own assertions does not count. {@code
 * -Dkq.mutation=REGEX} selects mutations.
 */
@Tag("slow")
class InvariantMutationIT {

    private static final String LOG_CONFIG =
            """
            <configuration>
              <appender name="bugs" class="ch.qos.logback.core.FileAppender">
                <file>${bugs.file}</file>
                <encoder><pattern>%msg: %ex{0}</pattern></encoder>
              </appender>
              <logger name="io.kq.runtime.Bugs" level="ERROR"><appender-ref ref="bugs"/></logger>
              <root level="OFF"/>
            </configuration>
            """;

    @TempDir Path directory;

    static Stream<Mutation> mutations() {
        String selected = System.getProperty("kq.mutation", ".*");
        return Arrays.stream(Mutation.values()).filter(one -> one.name().matches(selected));
    }

    @ParameterizedTest
    @MethodSource("mutations")
    void aPlantedBugFailsItsCheck(Mutation mutation) throws Exception {
        Path bugs = Files.createFile(directory.resolve("bugs.log"));
        Path output = directory.resolve("output.log");
        Process test =
                testProcess(mutation, compile(mutation), bugs)
                        .redirectErrorStream(true)
                        .redirectOutput(output.toFile())
                        .start();
        try {
            eventually(
                    "the test reports a bug or ends",
                    Duration.ofMinutes(3),
                    () -> bugs.toFile().length() > 0 || !test.isAlive());
        } finally {
            test.destroyForcibly().waitFor();
        }

        assertThat(Files.readAllLines(bugs))
                .as(
                        "the bugs of a test that printed:%n%s",
                        new String(Files.readAllBytes(output), UTF_8))
                .first()
                .asString()
                .startsWith(Bugs.MARKER)
                .contains("invariant broken: " + mutation.invariant);
    }

    /** Returns the directory with the mutated class. */
    private Path compile(Mutation mutation) throws IOException {
        Path file = mutation.sources.mainFile(mutation.className);
        SourceEdit edit =
                new SourceEdit(mutation.className, mutation.original, mutation.replacement);
        Path mutant = directory.resolve(file.getFileName());
        Files.writeString(mutant, edit.applyTo(Files.readString(file)));

        Path classes = directory.resolve("classes");
        ByteArrayOutputStream errors = new ByteArrayOutputStream();
        int status =
                ToolProvider.getSystemJavaCompiler()
                        .run(
                                null,
                                errors,
                                errors,
                                "-proc:none",
                                "-encoding",
                                "UTF-8",
                                "-cp",
                                mutation.sources.testClassPath(),
                                "-d",
                                classes.toString(),
                                mutant.toString());
        assertThat(status).as("%s", errors.toString(UTF_8)).isZero();
        return classes;
    }

    private ProcessBuilder testProcess(Mutation mutation, Path classes, Path bugs)
            throws Exception {
        String provider = "ch.qos.logback.classic.spi.LogbackServiceProvider";
        String classPath =
                String.join(
                        File.pathSeparator,
                        classes.toString(),
                        mutation.sources.testClassPath(),
                        jarOf(provider),
                        jarOf("ch.qos.logback.core.Appender"));
        Path logConfig = Files.writeString(directory.resolve("logback.xml"), LOG_CONFIG);
        return new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-XX:TieredStopAtLevel=1",
                        "-XX:+UseSerialGC",
                        "-Djava.io.tmpdir=" + directory,
                        "-Dkq.simulation.directory=" + directory,
                        "-Dslf4j.provider=" + provider,
                        "-Dlogback.configurationFile=" + logConfig,
                        "-Dbugs.file=" + bugs,
                        "-cp",
                        classPath,
                        "org.junit.platform.console.ConsoleLauncher",
                        "execute",
                        mutation.sources.selector(mutation.test))
                .directory(mutation.sources.directory().toFile());
    }

    /** Some modules' tests have no logging backend of their own. */
    private static String jarOf(String className) throws Exception {
        return Path.of(
                        Class.forName(className)
                                .getProtectionDomain()
                                .getCodeSource()
                                .getLocation()
                                .toURI())
                .toString();
    }
}
