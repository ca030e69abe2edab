package io.kq.embedded;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.logging.Level;
import java.util.logging.Logger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** In a JVM of its own, because most global state is set only by a library's first use. */
class IsolationIT {

    private static final String DONE = "nothing is left";

    @Test
    void aClusterLeavesTheJvmAsItFoundIt(@TempDir Path directory) throws Exception {
        Path temporary = Files.createDirectory(directory.resolve("tmp"));
        Path output = directory.resolve("output");
        Process jvm =
                new ProcessBuilder(
                                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                                "-XX:TieredStopAtLevel=1",
                                "-XX:+UseSerialGC",
                                "-Djava.io.tmpdir=" + temporary,
                                "-cp",
                                System.getProperty("java.class.path"),
                                Application.class.getName())
                        .redirectErrorStream(true)
                        .redirectOutput(output.toFile())
                        .start();
        try {
            boolean ended = jvm.waitFor(4, TimeUnit.MINUTES);
            assertThat(Files.readString(output)).contains(DONE);
            assertThat(ended).as("the JVM ends by itself").isTrue();
            assertThat(jvm.exitValue()).isZero();
        } finally {
            jvm.destroyForcibly();
        }
    }

    static final class Application {

        public static void main(String[] arguments) throws Exception {
            Thread.setDefaultUncaughtExceptionHandler((thread, failure) -> {
                System.err.println(thread + " failed: " + failure);
                Runtime.getRuntime().halt(1);
            });
            // This class path has kq's logging too: the application's own must be set up first.
            var _ = org.slf4j.LoggerFactory.getILoggerFactory();
            Logger own = Logger.getLogger("application");
            own.setLevel(Level.FINE);
            Map<String, Object> globals = ProcessState.globals();
            Set<Thread> threads = ProcessState.threads();

            useACluster();
            ProcessState.awaitNoMore("threads", threads, ProcessState::threads);
            // The first cluster opens the node's jars, which stay open like those of a class path.
            List<String> files = ProcessState.openFiles();
            assertThat(files).noneMatch(file -> file.matches(".*/kq-embedded\\d+/.*"));

            useACluster();
            ProcessState.awaitNoMore("threads", threads, ProcessState::threads);
            ProcessState.awaitNoMore("open files", files, ProcessState::openFiles);
            assertThat(Path.of(System.getProperty("java.io.tmpdir"))).isEmptyDirectory();
            assertThat(ProcessState.globals()).containsExactlyInAnyOrderEntriesOf(globals);
            assertThat(own.getLevel()).isEqualTo(Level.FINE);
            System.out.println(DONE);
        }

        private static void useACluster() throws Exception {
            try (EmbeddedKq kq = EmbeddedKq.builder().topic("t", 1).start()) {
                Clients.send(kq, "t", "value");
                assertThat(Clients.read(kq, "t", "g", 1)).containsExactly("value");
                assertThat(Clients.register(kq, "t-value")).contains("\"id\":1");
                kq.restartNode(0);
            }
        }
    }
}
