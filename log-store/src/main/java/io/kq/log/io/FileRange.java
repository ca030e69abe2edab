package io.kq.log.io;

import java.nio.channels.FileChannel;

/**
 * A range of an open file, for a socket to send with sendfile.
 *
 * @param channel is shared with the log, so the user must read it only at explicit positions and
 *     must not close it
 */
public record FileRange(FileChannel channel, long position, int sizeBytes) {}
