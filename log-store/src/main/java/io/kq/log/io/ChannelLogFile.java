package io.kq.log.io;

import io.kq.runtime.io.FileRetries;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;

/**
 * A {@link LogFile} on a {@link FileChannel}. It does not use mmap, because appends through a
 * mapping cost several times more.
 */
final class ChannelLogFile implements LogFile {

    /**
     * The JDK copies a heap read through a direct buffer. Chunks of this size are still in the CPU
     * cache for that copy.
     */
    private static final long READ_BYTES_MAX = 128 << 10;

    private final FileChannel channel;

    /**
     * The channel's position, or -1 if unknown. It saves a seek per append. Only the writer uses
     * it.
     */
    private long channelPosition;

    ChannelLogFile(FileChannel channel) {
        this.channel = channel;
    }

    @Override
    public void write(ByteBuffer[] parts, long position) throws IOException {
        if (channelPosition != position) {
            channel.position(position);
            channelPosition = position;
        }
        int first = 0;
        while (true) {
            while (first < parts.length && !parts[first].hasRemaining()) {
                first++;
            }
            if (first == parts.length) {
                return;
            }
            long written;
            try {
                written = channel.write(parts, first, parts.length - first);
            } catch (IOException e) {
                channelPosition = -1;
                throw e;
            }
            if (written <= 0) {
                channelPosition = -1;
                throw new IOException("the write made no progress");
            }
            channelPosition += written;
        }
    }

    @Override
    public int read(ByteBuffer target, long position) throws IOException {
        int total = 0;
        int end = target.limit();
        while (target.position() < end) {
            target.limit((int) Math.min(end, target.position() + READ_BYTES_MAX));
            int count = channel.read(target, position + total);
            if (count < 0) {
                break;
            }
            total += count;
        }
        target.limit(end);
        return total;
    }

    @Override
    public void force() throws IOException {
        channel.force(false);
    }

    @Override
    public void truncate(long sizeBytes) throws IOException {
        channelPosition = -1;
        FileRetries.OF_PLATFORM.run(() -> channel.truncate(sizeBytes));
    }

    @Override
    public long sizeBytes() throws IOException {
        return channel.size();
    }

    @Override
    public FileRange range(long position, int count) {
        return new FileRange(channel, position, count);
    }

    @Override
    public boolean isOpen() {
        return channel.isOpen();
    }

    @Override
    public void close() throws IOException {
        channel.close();
    }
}
