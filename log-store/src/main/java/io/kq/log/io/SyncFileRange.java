package io.kq.log.io;

import com.sun.jna.LastErrorException;
import com.sun.jna.Platform;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Linux's sync_file_range(2), for which Java 17 has no method. */
final class SyncFileRange implements Writeback {

    private static final int O_WRONLY = 1;
    private static final int O_CLOEXEC = 0x80000;

    /** SYNC_FILE_RANGE_WAIT_BEFORE, _WRITE and _WAIT_AFTER. The wait lets callers set a pace. */
    private static final int WRITE_AND_WAIT = 1 | 2 | 4;

    private static final int EBADF = 9;

    private static final Logger LOG = LoggerFactory.getLogger(SyncFileRange.class);

    private SyncFileRange() {}

    /**
     * Empty unless {@code directory} is on ext4: closing a descriptor can make XFS free its own
     * preallocation. Blocks while it loads native code.
     */
    static Optional<Writeback> in(Path directory) {
        try {
            if (!Files.getFileStore(directory).type().equals("ext4") || !Platform.is64Bit()) {
                return Optional.empty();
            }
            return Optional.of(link());
        } catch (IOException e) {
            LOG.info(
                    "Segments are not written back early directory={} cause={}",
                    directory,
                    e.toString());
            return Optional.empty();
        }
    }

    /** Tries the call, which a sandbox may refuse. Every later error is then a failed write. */
    static Writeback link() throws IOException {
        CLibrary.link(Libc.class);
        try {
            Libc.sync_file_range(-1, 0, 0, WRITE_AND_WAIT);
        } catch (LastErrorException e) {
            if (e.getErrorCode() != EBADF) {
                throw new IOException(e.getMessage(), e);
            }
        }
        return new SyncFileRange();
    }

    @Override
    public void write(Path file) throws IOException {
        int descriptor = Libc.open(file.toString(), O_WRONLY | O_CLOEXEC);
        if (descriptor < 0) {
            return;
        }
        try {
            Libc.sync_file_range(descriptor, 0, 0, WRITE_AND_WAIT);
        } catch (LastErrorException e) {
            throw new IOException(e.getMessage(), e);
        } finally {
            Libc.close(descriptor);
        }
    }

    private static final class Libc {
        static native int open(String path, int flags);

        /** A length of 0 reaches to the end of the file. */
        static native int sync_file_range(int descriptor, long offset, long length, int flags)
                throws LastErrorException;

        static native int close(int descriptor);
    }
}
