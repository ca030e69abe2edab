package io.kq.broker.logging;

import static io.kq.runtime.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.util.LogbackMDCAdapter;
import io.kq.broker.logging.LoggingConfig.Files;
import io.kq.broker.logging.LoggingConfig.Format;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.slf4j.Logger;

class LoggingTest {

    @TempDir private Path directory;

    private final LoggerContext context = new LoggerContext();

    @AfterEach
    void stop() {
        context.stop();
    }

    private Logger log(Format format, Files files) {
        context.setMDCAdapter(new LogbackMDCAdapter()); // slf4j does it for the process' own
        context.start();
        Logging.configure(
                context, new LoggingConfig(Optional.of(directory), format, "info", "7", files));
        return context.getLogger("io.kq.broker.Test");
    }

    private List<String> lines() throws IOException {
        return java.nio.file.Files.readAllLines(directory.resolve("kq.log"));
    }

    @Test
    void writesALineOfTextForEachFact() throws IOException {
        log(Format.TEXT, Files.USUAL).info("Became leader partition={}\nx", "t-0");
        assertThat(lines())
                .singleElement()
                .asString()
                .matches("\\S+Z INFO  node=7 Test Became leader partition=t-0 x");
    }

    @Test
    void writesAnObjectOfJsonForEachFact() throws IOException {
        log(Format.JSON, Files.USUAL)
                .warn("Say \"{}\"\n", "ünï", new IllegalStateException("because"));
        assertThat(lines())
                .singleElement()
                .asString()
                .matches(
                        "\\{\"time\":\"[0-9T:.-]+Z\",\"level\":\"WARN\",\"node\":\"7\","
                                + "\"logger\":\"io.kq.broker.Test\",\"thread\":\"[^\"]+\","
                                + "\"message\":\"Say \\\\\"ünï\\\\\"\\\\n\","
                                + "\"exception\":\"java.lang.IllegalStateException: because.*\"}");
    }

    @Test
    void aMessageThatFindsAVoterClosingIsNoErrorButItsOtherFailuresAre() throws Exception {
        Logger own = log(Format.TEXT, Files.USUAL);
        Logger ratis = context.getLogger("org.apache.ratis.server.RaftServer$Division");

        ratis.error("closing", refusalWhile("CLOSING"));
        ratis.error("closed", refusalWhile("CLOSED"));
        ratis.error("broken", refusalWhile("EXCEPTION"));
        ratis.error("disk", new IOException("the file is CLOSED"));
        own.error("own", refusalWhile("CLOSING"));

        assertThat(lines())
                .filteredOn(line -> line.contains(" ERROR "))
                .map(line -> line.substring(line.lastIndexOf(' ') + 1))
                .containsExactly("broken", "disk", "own");
    }

    @Test
    void aMessageThatArrivesBeforeAVoterHasStartedIsNoError() throws Exception {
        Logger _ = log(Format.TEXT, Files.USUAL);
        Logger ratis = context.getLogger("org.apache.ratis.server.RaftServer$Division");

        ratis.error("new", refusalWhile("NEW"));
        ratis.error("starting", refusal("0@group-1: The server role is not yet initialized."));
        ratis.error("broken", refusalWhile("EXCEPTION"));

        assertThat(lines())
                .filteredOn(line -> line.contains(" ERROR "))
                .singleElement()
                .asString()
                .endsWith("broken");
    }

    @Test
    void ratisLogsOnlyWarningsAtTheDefaultLevel() throws IOException {
        Logger _ = log(Format.TEXT, Files.USUAL);
        Logger ratis = context.getLogger("org.apache.ratis.server.RaftServer$Division");

        ratis.info("changes role");
        ratis.warn("lost leadership");

        assertThat(lines()).singleElement().asString().endsWith("lost leadership");
    }

    private static Throwable refusalWhile(String state) throws ReflectiveOperationException {
        return refusal("0@group-1 is not in [STARTING, RUNNING]: current state is " + state);
    }

    /** By its name, which a new version of Ratis must still have. */
    private static Throwable refusal(String message) throws ReflectiveOperationException {
        return Class.forName(ClosingVoter.REFUSAL)
                .asSubclass(Throwable.class)
                .getConstructor(String.class)
                .newInstance(message);
    }

    @ParameterizedTest
    @ValueSource(strings = {"logs", "100% (x86)", "%d %i", "a\\b"})
    @Tag("heavy")
    void keepsSoManyFilesOfSuchASize(String name) throws IOException {
        directory = directory.resolve(name);
        Logger log = log(Format.TEXT, new Files(5_000, 2));
        AtomicInteger number = new AtomicInteger();
        Path oldest = directory.resolve("kq.2.log");
        eventually(
                "the first file is gone",
                () -> {
                    log.info("{} {}", number.incrementAndGet(), "x".repeat(1_000));
                    return java.nio.file.Files.exists(oldest)
                            && !java.nio.file.Files.readString(oldest).contains(" Test 1 ");
                });
        try (Stream<Path> written = java.nio.file.Files.list(directory)) {
            assertThat(written.map(file -> file.getFileName().toString()))
                    .containsExactlyInAnyOrder("kq.log", "kq.1.log", "kq.2.log", "audit.log");
        }
    }
}
