package io.kq.benchmark.compare.cluster;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** The disk and the page cache, which every measured round finds in the same state. */
public final class Machine {

    private final Path directory;

    /** Runs {@link FullMemory}; null if memory is not kept full. */
    private final @Nullable Process memoryHolder;

    /**
     * Starts to fill memory, if asked to.
     *
     * @param directory holds the data of all nodes
     */
    public Machine(Path directory, boolean keepMemoryFull) throws IOException {
        this.directory = directory;
        this.memoryHolder = keepMemoryFull ? memoryHolder(directory).start() : null;
    }

    private static ProcessBuilder memoryHolder(Path directory) {
        return new ProcessBuilder(
                        Commands.jdkTool("java"),
                        "-Xmx16m",
                        "-XX:+UseSerialGC",
                        "-XX:TieredStopAtLevel=1",
                        "-XX:-UsePerfData",
                        "--enable-native-access=ALL-UNNAMED",
                        "-cp",
                        System.getProperty("java.class.path"),
                        FullMemory.class.getName(),
                        directory.toString())
                .inheritIO();
    }

    /** Waits until no dirty page of an earlier round is left, and memory is full. */
    public void settle() throws IOException, InterruptedException {
        Commands.run(new ProcessBuilder("sync", "-f", directory.toString()));
        Path request = Files.write(directory.resolve("fill"), new byte[0]);
        while (keepsMemoryFull() && Files.exists(request)) {
            Thread.sleep(10);
        }
    }

    private boolean keepsMemoryFull() {
        return memoryHolder != null && memoryHolder.isAlive();
    }

    /** Ends the process that holds the memory. Any thread. */
    public void release() {
        if (memoryHolder != null) {
            memoryHolder.destroyForcibly().onExit().join();
        }
    }

    /** The hardware and software, as a sentence without its full stop. */
    public String describe() throws IOException {
        return String.format(
                Locale.ROOT,
                "%d CPUs (%s), %.0f GiB, Linux %s, %s, Java %s%s",
                Runtime.getRuntime().availableProcessors(),
                Proc.field(Path.of("/proc/cpuinfo"), "model name").orElse("unknown model"),
                Proc.mebibytes(Path.of("/proc/meminfo"), "MemTotal") / 1024,
                System.getProperty("os.version"),
                Files.getFileStore(directory).type(),
                System.getProperty("java.version"),
                keepsMemoryFull() ? ", page cache filled before each round" : "");
    }
}
