package io.kq.log.io;

import com.sun.management.UnixOperatingSystemMXBean;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.util.ArrayDeque;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Limits the number of open segment files. Above the limit it closes files that were not used
 * recently, by the second-chance (clock) algorithm. Pinned files are never closed, so they can
 * exceed the limit. Thread-safe.
 */
public final class OpenFiles {

    private static final Logger LOG = LoggerFactory.getLogger(OpenFiles.class);

    private final LogFiles files;
    private final int openMax;

    /** The open files, in the order in which eviction visits them. Guarded by this. */
    private final ArrayDeque<SegmentFile> ring = new ArrayDeque<>();

    public OpenFiles(LogFiles files, int openMax) {
        this.files = files;
        this.openMax = openMax;
    }

    /** The process's file descriptor limit, or a very large number if it is unknown. */
    public static long limitOfProcess() {
        return ManagementFactory.getOperatingSystemMXBean()
                        instanceof UnixOperatingSystemMXBean unix
                ? unix.getMaxFileDescriptorCount()
                : Integer.MAX_VALUE;
    }

    /** Returns a handle for an existing file, without opening it. */
    public SegmentFile existing(Path path) {
        return new SegmentFile(this, path);
    }

    /** Creates an empty file and leaves it open. */
    public SegmentFile create(Path path) throws IOException {
        SegmentFile file = new SegmentFile(this, path);
        file.adopt(files.create(path));
        opened(file);
        return file;
    }

    public LogFiles files() {
        return files;
    }

    /**
     * Registers an opened file, and may close others. The caller must not hold any file's monitor.
     */
    synchronized void opened(SegmentFile file) {
        ring.addLast(file);
        int visitsLeft = ring.size() > openMax ? 2 * ring.size() : 0;
        while (ring.size() > openMax && visitsLeft-- > 0) {
            SegmentFile candidate = ring.removeFirst();
            if (candidate == file || !candidate.closeIfIdle()) {
                ring.addLast(candidate);
            }
        }
    }

    /** Unregisters a file that will not be opened again. */
    synchronized void forget(SegmentFile file) {
        ring.remove(file);
    }

    void closeFailed(Path path, IOException cause) {
        LOG.warn("Could not close a file; no data is lost file={}", path, cause);
    }
}
