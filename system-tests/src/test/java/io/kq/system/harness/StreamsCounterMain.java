package io.kq.system.harness;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;

/** Runs two instances of {@link StreamsCounter} until its standard input ends, for scripts. */
public final class StreamsCounterMain {
    private StreamsCounterMain() {}

    /** Takes the bootstrap servers, the application's id, its input topic and a state directory. */
    public static void main(String[] arguments) throws IOException {
        Map<String, Object> client = Map.of("bootstrap.servers", arguments[0]);
        try (StreamsCounter counter = new StreamsCounter(arguments[1], arguments[2], client)) {
            counter.startInstance(Path.of(arguments[3], "first"));
            counter.startInstance(Path.of(arguments[3], "second"));
            byte[] _ = System.in.readAllBytes();
        }
    }
}
