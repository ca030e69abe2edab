package io.kq.log.io;

import java.io.IOException;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/**
 * An open file with positional reads and writes. One thread at a time writes or truncates, and any
 * thread may read concurrently. Tests implement it to inject disk faults.
 */
public interface LogFile extends LogBytes, AutoCloseable {

    /**
     * Writes all remaining bytes of {@code parts} at {@code position}, with one gathering write
     * unless the operating system accepts only some. If it throws, any part may have been written.
     */
    void write(ByteBuffer[] parts, long position) throws IOException;

    /**
     * Makes the file's contents and size durable. After a failure, their state on disk is unknown.
     */
    void force() throws IOException;

    void truncate(long sizeBytes) throws IOException;

    long sizeBytes() throws IOException;

    /**
     * Returns a range for sendfile, valid while the file is open, or null if it is not a real file.
     */
    default @Nullable FileRange range(long position, int count) {
        return null;
    }

    /** False once closed, also by an interrupt of a thread that used it. */
    boolean isOpen();

    @Override
    void close() throws IOException;
}
