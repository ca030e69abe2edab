package io.kq.log.io;

import java.nio.file.Path;

/** Has a file system give a file its blocks before they are written. Any thread; blocking. */
public interface BlockAllocator {

    /**
     * Asks for the blocks of {@code sizeBytes} from {@code position} on. Neither the file's size
     * nor its bytes change. A failure is not told: the write that needs the blocks meets it again.
     */
    void allocate(Path file, long position, long sizeBytes);

    /**
     * Gives back the blocks beyond the file's end, if it is still there. Size, bytes and time of
     * modification stay. <b>Nobody may change its size meanwhile</b>: that change would be undone.
     * A failure is not told.
     */
    void trim(Path file);
}
