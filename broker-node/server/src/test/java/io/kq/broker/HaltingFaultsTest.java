package io.kq.broker;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The exit code and the last message of a process whose fault handler is called. */
@Tag("heavy")
class HaltingFaultsTest {

    @TempDir private Path directory;

    @ParameterizedTest
    @CsvSource({
        "HEAP,                     +,  3, Terminating due to java.lang.OutOfMemoryError",
        "WRAPPED_METASPACE,        +,  3, Terminating due to java.lang.OutOfMemoryError",
        "NO_MEMORY_FOR_THE_REPORT, +,  3, Terminating due to java.lang.OutOfMemoryError",
        "HEAP,                     -,  3, the node halts: java.lang.OutOfMemoryError",
        "DIRECT_MEMORY,            +, 70, the node halts: java.lang.OutOfMemoryError",
        "BUG,                      +, 70, the node halts: java.lang.IllegalStateException"
    })
    void exitNamesTheCause(Fault fault, char jvmExits, int exitCode, String message)
            throws Exception {
        Path output = directory.resolve("output");
        Process process =
                new ProcessBuilder(
                                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                                "-Xmx32m",
                                "-XX:TieredStopAtLevel=1",
                                "-XX:" + jvmExits + "ExitOnOutOfMemoryError",
                                "-cp",
                                System.getProperty("java.class.path"),
                                FailingProcess.class.getName(),
                                fault.name())
                        .redirectErrorStream(true)
                        .redirectOutput(output.toFile())
                        .start();
        try {
            assertThat(process.waitFor(1, TimeUnit.MINUTES)).isTrue();
            assertThat(process.exitValue()).isEqualTo(exitCode);
            assertThat(Files.readString(output)).contains(message);
        } finally {
            process.destroyForcibly();
        }
    }

    enum Fault {
        HEAP,
        WRAPPED_METASPACE,
        NO_MEMORY_FOR_THE_REPORT,
        DIRECT_MEMORY,
        BUG;

        Throwable create() {
            return switch (this) {
                case HEAP -> new OutOfMemoryError("Java heap space");
                case WRAPPED_METASPACE ->
                        new CompletionException(new OutOfMemoryError("Metaspace"));
                case NO_MEMORY_FOR_THE_REPORT -> new UnprintableException();
                case DIRECT_MEMORY ->
                        new OutOfMemoryError("Cannot reserve 1 bytes of direct buffer memory");
                case BUG -> new IllegalStateException("a bug");
            };
        }
    }

    private static final class UnprintableException extends RuntimeException {
        private static final long serialVersionUID = 1;

        @Override
        public String getMessage() {
            throw new OutOfMemoryError("Java heap space");
        }
    }

    /** Lets the handler win the race: the JVM's own exit starts only if the handler waits. */
    static final class FailingProcess {

        private FailingProcess() {}

        public static void main(String[] arguments) {
            HaltingFaults faults = new HaltingFaults();
            Throwable cause = Fault.valueOf(arguments[0]).create();
            Thread loop = new Thread(() -> faults.onFault("a loop", cause));
            loop.start();
            while (loop.getState() != Thread.State.TIMED_WAITING) {
                Thread.onSpinWait();
            }
            System.out.println(new byte[1 << 30].length);
        }
    }
}
