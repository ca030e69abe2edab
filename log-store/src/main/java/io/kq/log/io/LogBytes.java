package io.kq.log.io;

import java.io.IOException;
import java.nio.ByteBuffer;

/** A source of bytes for positional reads. Any thread. */
@FunctionalInterface
public interface LogBytes {

    /**
     * Reads from {@code position} until {@code target} is full or the source ends.
     *
     * @return the number of bytes read; 0 at or after the end
     */
    int read(ByteBuffer target, long position) throws IOException;
}
