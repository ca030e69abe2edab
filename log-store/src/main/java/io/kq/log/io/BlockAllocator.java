package io.kq.log.io;

import java.nio.file.Path;

/** Preallocates disk blocks for files. Thread-safe; methods block. */
public interface BlockAllocator {

    /**
     * Allocates the blocks for {@code sizeBytes} from {@code position}, without changing the file's
     * size or contents. Failures are ignored, because the write that needs the blocks reports them.
     */
    void allocate(Path file, long position, long sizeBytes);

    /**
     * Frees the blocks beyond the end of the file, if it still exists. Its size, contents and
     * modification time are preserved. <b>The size must not change concurrently</b>, or that change
     * would be undone. Failures are ignored.
     */
    void trim(Path file);
}
