package io.kq.log.io;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.FileChannel;

/**
 * Reads files for the scrubber (the background check for corruption) with direct I/O, so that it
 * sees the bytes on disk even if they are cached, and does not disturb the page cache. Without
 * direct I/O it reads through the cache. It keeps no file open. Not thread-safe; reads block.
 */
public final class UncachedReader {

    /** A multiple of every usual block size, to which direct I/O must be aligned. */
    private static final int CHUNK_BYTES = 256 << 10;

    private final boolean direct;
    private final ByteBuffer chunk =
            ByteBuffer.allocateDirect(2 * CHUNK_BYTES)
                    .alignedSlice(CHUNK_BYTES)
                    .slice(0, CHUNK_BYTES);
    private long chunkPosition = -1;
    private long bytesRead;

    /**
     * Creates a reader.
     *
     * @param direct whether to try direct I/O before reading through the page cache
     */
    public UncachedReader(boolean direct) {
        this.direct = direct;
    }

    /** The total bytes read so far. */
    public long bytesRead() {
        return bytesRead;
    }

    /**
     * Returns a reader of the file's current bytes, which is valid until this method is called
     * again. A read throws {@link NoSuchFileException} if the file is gone, and {@link
     * StorageFaultException} if it opens but cannot be read.
     */
    public LogBytes bytesOf(SegmentFile file) {
        chunkPosition = -1;
        return (target, position) -> read(file, target, position);
    }

    private int read(SegmentFile file, ByteBuffer target, long position) throws IOException {
        long at = position;
        while (target.hasRemaining()) {
            int skipped = (int) (at % CHUNK_BYTES);
            if (chunkPosition != at - skipped) {
                load(file, at - skipped);
            }
            int count = Math.min(target.remaining(), chunk.limit() - skipped);
            if (count <= 0) {
                break;
            }
            target.put(chunk.slice(skipped, count));
            at += count;
        }
        return (int) (at - position);
    }

    private void load(SegmentFile file, long position) throws IOException {
        file.requireExists();
        if (!direct || !loadDirectly(file, position)) {
            loadThroughCache(file, position);
        }
        bytesRead += chunk.flip().limit();
        chunkPosition = position;
    }

    private boolean loadDirectly(SegmentFile file, long position) {
        try (FileChannel channel = file.openDirect()) {
            long expected = Math.min(CHUNK_BYTES, channel.size() - position);
            return channel.read(chunk.clear(), position) >= expected;
        } catch (IOException | UnsupportedOperationException e) {
            // If the disk is at fault, and not the file system, the ordinary read fails too.
            return false;
        }
    }

    private void loadThroughCache(SegmentFile file, long position) throws IOException {
        LogFile open = file.pin();
        try {
            open.read(chunk.clear(), position);
        } catch (ClosedChannelException interrupted) {
            throw interrupted;
        } catch (IOException e) {
            throw StorageFaultException.of("read", file.path(), e);
        } finally {
            file.unpin();
        }
    }
}
