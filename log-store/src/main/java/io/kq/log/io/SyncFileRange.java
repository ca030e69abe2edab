package io.kq.log.io;

import com.sun.jna.Native;
import com.sun.jna.Platform;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Linux's sync_file_range(2), for which Java 17 has no method. */
final class SyncFileRange implements Writeback {

    private static final int O_WRONLY = 1;
    private static final int O_CLOEXEC = 0x80000;

    /** SYNC_FILE_RANGE_WAIT_BEFORE, _WRITE and _WAIT_AFTER. The wait lets callers set a pace. */
    private static final int WRITE_AND_WAIT = 1 | 2 | 4;

    /** EPERM, EINVAL, ENOSYS and EOPNOTSUPP: a sandbox or file system has refused the call. */
    private static final Set<Integer> UNSUPPORTED = Set.of(1, 22, 38, 95);

    private static final Logger LOG = LoggerFactory.getLogger(SyncFileRange.class);

    private SyncFileRange() {}

    /** Blocks while it loads native code. */
    static Optional<Writeback> find() {
        try {
            if (!Platform.isLinux() || !Platform.is64Bit()) {
                return Optional.empty();
            }
            CLibrary.link(Libc.class);
            return Optional.of(new SyncFileRange());
        } catch (IOException e) {
            LOG.info("Segments are not written back early cause={}", e.toString());
            return Optional.empty();
        }
    }

    @Override
    public void write(Path file) throws IOException {
        int descriptor = Libc.open(file.toString(), O_WRONLY | O_CLOEXEC);
        if (descriptor < 0) {
            return;
        }
        try {
            if (Libc.sync_file_range(descriptor, 0, 0, WRITE_AND_WAIT) != 0) {
                int errno = Native.getLastError();
                if (!UNSUPPORTED.contains(errno)) {
                    throw new IOException("sync_file_range failed with errno " + errno);
                }
            }
        } finally {
            Libc.close(descriptor);
        }
    }

    private static final class Libc {
        static native int open(String path, int flags);

        /** A length of 0 reaches to the end of the file. */
        static native int sync_file_range(int descriptor, long offset, long length, int flags);

        static native int close(int descriptor);
    }
}
