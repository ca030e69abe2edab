package io.kq.broker.paging;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.kq.log.io.CLibrary;
import io.kq.runtime.Threads;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Locks a node's code in memory ({@link ResidentCode}) once the node is under write load. An idle
 * node does not pay for that memory. See ADR 39.
 */
public final class MemoryAdvice {
    private static final int LOOK_EVERY_SECONDS = 5;

    /** Written between two looks. The logs of Raft that a new node makes come to half of it. */
    private static final long BUSY_BYTES = 32 << 20;

    private static final Path SELF = Path.of("/proc/self");
    private static final Logger LOGGER = LoggerFactory.getLogger(MemoryAdvice.class);

    private MemoryAdvice() {}

    /** Returns at once; a thread of its own looks until the node is busy. Only on 64-bit Linux. */
    public static void start() {
        if (Files.exists(SELF.resolve("io")) && System.getProperty("os.arch").contains("64")) {
            ScheduledExecutorService thread = Threads.scheduler("kq-memory");
            thread.execute(() -> guarded(thread, () -> begin(thread)));
        }
    }

    private static void begin(ScheduledExecutorService thread) throws IOException {
        lookLater(thread, written());
    }

    private static void lookLater(ScheduledExecutorService thread, WrittenBytes soFar) {
        Runnable look = () -> guarded(thread, () -> look(thread, soFar));
        var _ = thread.schedule(look, LOOK_EVERY_SECONDS, TimeUnit.SECONDS);
    }

    private static void look(ScheduledExecutorService thread, WrittenBytes before)
            throws IOException {
        WrittenBytes now = written();
        if (now.since(before) < BUSY_BYTES) {
            lookLater(thread, now);
            return;
        }
        ResidentCode.keep(CLibrary.link(), CodeMapping.in(read("maps")));
        thread.shutdown();
    }

    private static WrittenBytes written() throws IOException {
        return WrittenBytes.in(read("io"));
    }

    private static String read(String file) throws IOException {
        return Files.readString(SELF.resolve(file), ISO_8859_1);
    }

    private static void guarded(ScheduledExecutorService thread, Step step) {
        try {
            step.run();
        } catch (IOException | RuntimeException e) {
            LOGGER.info("Cannot lock the JVM's code in memory cause={}", e.toString());
            thread.shutdown();
        }
    }

    private interface Step {
        void run() throws IOException;
    }
}
