package io.kq.broker.kafka.tools;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.tools.consumer.ConsoleConsumer;

/**
 * A kafka-console-consumer that keeps running. It needs a JVM of its own, because it keeps its
 * state in static fields and prints to {@code System.out}.
 */
final class ConsoleConsumerProcess implements AutoCloseable {

    private final Path output;
    private final Process process;

    ConsoleConsumerProcess(Path directory, String arguments) throws IOException {
        output = Files.createTempFile(directory, "consumer", ".out");
        List<String> command =
                new ArrayList<>(
                        List.of(
                                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                                "-XX:TieredStopAtLevel=1",
                                "-XX:+UseSerialGC",
                                "-cp",
                                System.getProperty("java.class.path"),
                                ConsoleConsumer.class.getName()));
        command.addAll(List.of(arguments.split(" ", -1)));
        process =
                new ProcessBuilder(command)
                        .redirectOutput(output.toFile())
                        .redirectError(ProcessBuilder.Redirect.DISCARD)
                        .start();
    }

    /** The records printed so far. */
    List<String> lines() throws IOException {
        return Files.readAllLines(output);
    }

    /** Like Ctrl-C: the consumer commits its offsets and leaves its group. */
    @Override
    public void close() {
        process.destroy();
        process.onExit().join();
    }
}
