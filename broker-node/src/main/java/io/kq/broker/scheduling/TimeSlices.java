package io.kq.broker.scheduling;

import io.kq.log.io.CLibrary;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Lets the threads that a record waits for interrupt those that nobody waits for. Since Linux 6.12
 * a thread that wakes takes the processor from one with a longer time slice; else it waits for the
 * next tick, up to 4 ms. Nobody's share of the CPU grows, so it needs no privilege (ADR 34).
 */
public final class TimeSlices {
    private record Turn(Duration slice, int nicerBy) {}

    private static final Turn SHORT = new Turn(Duration.ofNanos(400_000), 0);
    private static final Turn LONG = new Turn(Duration.ofMillis(5), 0);

    /** A third of another thread's share, where there is not enough for both (ADR 42). */
    private static final Turn YIELDING = new Turn(LONG.slice(), 5);

    /** By how a thread's name begins; the kernel has its first 15 bytes. */
    private static final Map<String, Turn> TURNS =
            Map.of(
                    "kq-io-",
                    SHORT,
                    "log-flusher-",
                    SHORT,
                    "log-background",
                    LONG,
                    "kq-partition-f",
                    LONG,
                    "kq-new-logs",
                    YIELDING,
                    "C1 Compiler",
                    LONG,
                    "C2 Compiler",
                    YIELDING);

    private static final Path THREADS = Path.of("/proc/self/task");
    private static final Logger LOGGER = LoggerFactory.getLogger(TimeSlices.class);

    private TimeSlices() {}

    /**
     * Gives the threads that run now their slices, where the system allows it; those that they
     * start inherit them. Blocking.
     */
    public static void assign() {
        if (!ThreadAttributes.areKnown()) {
            return;
        }
        try (DirectoryStream<Path> threads = Files.newDirectoryStream(THREADS)) {
            CLibrary.link(ThreadAttributes.class);
            for (Path thread : threads) {
                int id = Integer.parseInt(thread.getFileName().toString());
                turnOf(thread)
                        .ifPresent(turn -> ThreadAttributes.set(id, turn.slice(), turn.nicerBy()));
            }
        } catch (IOException | DirectoryIteratorException e) {
            LOGGER.info("Threads keep their time slices cause={}", e.toString());
        }
    }

    private static Optional<Turn> turnOf(Path thread) {
        try {
            String name = Files.readString(thread.resolve("comm"), StandardCharsets.ISO_8859_1);
            return TURNS.keySet().stream().filter(name::startsWith).findAny().map(TURNS::get);
        } catch (IOException ended) {
            return Optional.empty();
        }
    }
}
