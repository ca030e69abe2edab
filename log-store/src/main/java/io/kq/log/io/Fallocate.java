package io.kq.log.io;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Linux's fallocate(2), for which Java has no method. */
final class Fallocate implements BlockAllocator {

    private static final int FALLOC_FL_KEEP_SIZE = 1;

    private static final Logger LOG = LoggerFactory.getLogger(Fallocate.class);

    private final CLibrary libc;

    private Fallocate(CLibrary libc) {
        this.libc = libc;
    }

    /**
     * Returns an allocator if {@code directory} is on ext4. XFS preallocates by itself, Btrfs would
     * stop compressing, and tmpfs would use memory. Blocks while it loads native code.
     */
    static Optional<BlockAllocator> in(Path directory) {
        try {
            if (!Files.getFileStore(directory).type().equals("ext4")) {
                return Optional.empty();
            }
            return Optional.of(new Fallocate(CLibrary.link()));
        } catch (IOException e) {
            LOG.info(
                    "Segments are not preallocated directory={} cause={}", directory, e.toString());
            return Optional.empty();
        }
    }

    /**
     * Opens its own descriptor, because a channel does not expose one and may be closed meanwhile.
     */
    @Override
    public void allocate(Path file, long position, long sizeBytes) {
        libc.openForWriting(file)
                .ifPresent(descriptor -> {
                    libc.fallocate(descriptor, FALLOC_FL_KEEP_SIZE, position, sizeBytes);
                    libc.close(descriptor);
                });
    }

    /** Truncates the file to its current size natively, because a channel would skip that call. */
    @Override
    public void trim(Path file) {
        try {
            BasicFileAttributes before = Files.readAttributes(file, BasicFileAttributes.class);
            if (libc.truncate(file, before.size()) == 0) {
                Files.setLastModifiedTime(file, before.lastModifiedTime());
            }
        } catch (IOException e) {
            LOG.debug("Could not release preallocated space file={} cause={}", file, e.toString());
        }
    }
}
