package io.kq.broker.paging;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.kq.log.io.CLibrary;
import io.kq.runtime.Threads;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Has a node spare memory while it is quiet, and spend it on speed once it is busy, from then on:
 * for its code ({@link ResidentCode}) and its buffers ({@link MallocHeap}). See ADR 39.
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
        CLibrary.link(Libc.class);
        String tunables = System.getenv().getOrDefault("GLIBC_TUNABLES", "");
        stayQuiet(thread, MallocHeap.onHugePages(tunables, read("stat")), written());
    }

    private static void stayQuiet(
            ScheduledExecutorService thread, Optional<MallocHeap> heap, WrittenBytes soFar) {
        heap.ifPresent(MallocHeap::takeSmallPages);
        Runnable look = () -> guarded(thread, () -> look(thread, heap, soFar));
        var unused = thread.schedule(look, LOOK_EVERY_SECONDS, TimeUnit.SECONDS);
    }

    private static void look(
            ScheduledExecutorService thread, Optional<MallocHeap> heap, WrittenBytes before)
            throws IOException {
        WrittenBytes now = written();
        if (now.since(before) < BUSY_BYTES) {
            stayQuiet(thread, heap, now);
            return;
        }
        heap.ifPresent(MallocHeap::takeHugePages);
        ResidentCode.keep(CodeMapping.in(read("maps")));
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
            LOGGER.info("Code may be paged out cause={}", e.toString());
            thread.shutdown();
        }
    }

    private interface Step {
        void run() throws IOException;
    }
}
