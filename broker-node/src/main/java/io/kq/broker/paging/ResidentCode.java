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
 * Keeps the JVM's libraries and class archive in memory once the node writes much. Records put them
 * out of the page cache, and a page that is needed again waits behind all that the disk has to
 * write. Where one of the JVM's own threads needs it, the whole node stands still with it, for long
 * enough to lose its leaderships (ADR 39).
 */
public final class ResidentCode {
    /** A node that has written less is spared the memory. */
    private static final long WRITTEN_BYTES_MIN = 128 << 20;

    private static final int LOOK_EVERY_SECONDS = 5;
    private static final Path SELF = Path.of("/proc/self");
    private static final int MADV_POPULATE_WRITE = 23;
    private static final Logger LOGGER = LoggerFactory.getLogger(ResidentCode.class);

    private ResidentCode() {}

    /** Returns at once; a thread of its own looks until it is time. Only on 64-bit Linux. */
    public static void keepOnceBusy() {
        if (Files.exists(SELF.resolve("io")) && System.getProperty("os.arch").contains("64")) {
            lookLater(Threads.scheduler("kq-resident"));
        }
    }

    private static void lookLater(ScheduledExecutorService thread) {
        var unused = thread.schedule(() -> look(thread), LOOK_EVERY_SECONDS, TimeUnit.SECONDS);
    }

    private static void look(ScheduledExecutorService thread) {
        try {
            if (WrittenBytes.in(Files.readString(SELF.resolve("io"), ISO_8859_1))
                    < WRITTEN_BYTES_MIN) {
                lookLater(thread);
                return;
            }
            keep();
        } catch (IOException | RuntimeException e) {
            LOGGER.info("Code may be paged out cause={}", e.toString());
        }
        thread.shutdown();
    }

    private static void keep() throws IOException {
        CLibrary.link(Libc.class);
        long refusedBytes = 0;
        for (CodeMapping code :
                CodeMapping.in(Files.readString(SELF.resolve("maps"), ISO_8859_1))) {
            if (!lock(code) && !copy(code)) {
                refusedBytes += code.sizeBytes();
            }
        }
        if (refusedBytes == 0) {
            LOGGER.info("Code stays in memory");
        } else {
            LOGGER.info(
                    "Some code may be paged out; ulimit -l of 256 MiB would keep it bytes={}",
                    refusedBytes);
        }
    }

    private static boolean lock(CodeMapping code) {
        return Libc.mlock(code.address(), code.sizeBytes()) == 0;
    }

    /**
     * Needs no privilege, but a mapping that may be written, as an archive's is: its pages become
     * the process' own, and leave only for swap. No byte changes. Since Linux 5.14.
     */
    private static boolean copy(CodeMapping code) {
        return Libc.madvise(code.address(), code.sizeBytes(), MADV_POPULATE_WRITE) == 0;
    }

    private static final class Libc {
        static native int mlock(long address, long length);

        static native int madvise(long address, long length, int advice);
    }
}
