package io.kq.log.io;

import java.nio.file.Path;

/** Has a file system give a file its blocks before they are written. Any thread; blocking. */
@FunctionalInterface
public interface BlockAllocator {

    /**
     * Asks for the blocks of {@code sizeBytes} from {@code position} on. Neither the file's size
     * nor its bytes change. A failure is not told: the write that needs the blocks meets it again.
     */
    void allocate(Path file, long position, long sizeBytes);
}
