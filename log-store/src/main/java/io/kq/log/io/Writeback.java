package io.kq.log.io;

import java.io.IOException;
import java.nio.file.Path;

/** Writes dirty pages to the disk, without making them durable. Thread-safe. */
@FunctionalInterface
public interface Writeback {

    /**
     * Blocks until the file's dirty pages are written. Does nothing if the file cannot be opened.
     *
     * @throws IOException if a write has failed. <b>A later fsync may not report that again.</b>
     */
    void write(Path file) throws IOException;
}
