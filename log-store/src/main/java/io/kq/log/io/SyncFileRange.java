package io.kq.log.io;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.OptionalInt;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Linux's sync_file_range(2), for which Java has no method. */
final class SyncFileRange implements Writeback {

    /** SYNC_FILE_RANGE_WAIT_BEFORE, _WRITE and _WAIT_AFTER. The wait lets callers set a pace. */
    private static final int WRITE_AND_WAIT = 1 | 2 | 4;

    private static final int EBADF = 9;

    private static final Logger LOG = LoggerFactory.getLogger(SyncFileRange.class);

    private final CLibrary libc;

    private SyncFileRange(CLibrary libc) {
        this.libc = libc;
    }

    /**
     * Empty unless {@code directory} is on ext4: closing a descriptor can make XFS free its own
     * preallocation. Blocks while it loads native code.
     */
    static Optional<Writeback> in(Path directory) {
        try {
            if (!Files.getFileStore(directory).type().equals("ext4")) {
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
        CLibrary libc = CLibrary.link();
        int error = libc.syncFileRange(-1, 0, 0, WRITE_AND_WAIT);
        if (error != EBADF) {
            check(error);
        }
        return new SyncFileRange(libc);
    }

    @Override
    public void write(Path file) throws IOException {
        OptionalInt descriptor = libc.openForWriting(file);
        if (descriptor.isEmpty()) {
            return;
        }
        try {
            check(libc.syncFileRange(descriptor.getAsInt(), 0, 0, WRITE_AND_WAIT));
        } finally {
            libc.close(descriptor.getAsInt());
        }
    }

    private static void check(int error) throws IOException {
        if (error != 0) {
            throw new IOException("sync_file_range failed with errno [" + error + "]");
        }
    }
}
