package io.kq.log.io;

import io.kq.runtime.Clock;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads data that is not in the page cache with direct I/O where that is supported and worthwhile.
 * Filling the page cache costs more CPU than the rest of a read, and evicts data that other readers
 * need. Data that is soon read a second time is worth caching, so it goes through the page cache
 * (ADR 19). Thread-safe; reads block.
 */
public final class DirectReads {

    /** Smaller reads are served better by the kernel's readahead. */
    private static final int BYTES_MIN = 128 << 10;

    /**
     * If a range is cached, and so is the range this far ahead, everything in between is assumed to
     * be. One probe says little, because the kernel reads ahead of any buffered reader.
     */
    private static final int CACHED_AHEAD_BYTES = 8 << 20;

    private static final Logger LOG = LoggerFactory.getLogger(DirectReads.class);

    private final Clock clock;
    private final Cache cache;
    private volatile boolean unavailable = !PageCache.isKnown();
    private volatile int blockBytes;

    /** Whether a direct read has succeeded. After that, a failure no longer disables direct I/O. */
    private volatile boolean hasSucceeded;

    /** Tells whether a range is in the page cache. Tests replace it. */
    @FunctionalInterface
    interface Cache {
        boolean has(FileChannel file, long position, int sizeBytes) throws IOException;
    }

    public DirectReads(Clock clock) {
        this(clock, PageCache::has);
    }

    DirectReads(Clock clock, Cache cache) {
        this.clock = clock;
        this.cache = cache;
    }

    /** Returns an instance that always reads through the page cache. */
    public static DirectReads disabled() {
        DirectReads reads = new DirectReads(Clock.system());
        reads.unavailable = true;
        return reads;
    }

    /** Whether a read at this position goes through the page cache, and leaves its bytes there. */
    public boolean isReadThroughCache(SegmentFile file, long position) {
        return file.isCached(position) || file.isReadAgain(position, clock.nanoTime());
    }

    /**
     * Reads a range of a segment, with direct I/O if that is better, or else through {@code open}.
     *
     * @param open the pinned handle of {@code file}
     * @param memory receives the bytes
     * @return the bytes, fewer than {@code sizeBytes} if the file ends first
     */
    public ByteBuffer read(
            SegmentFile file, LogFile open, AlignedBuffer memory, long position, int sizeBytes)
            throws IOException {
        ByteBuffer target = memory.room(position, sizeBytes);
        boolean eligible =
                !unavailable && sizeBytes >= BYTES_MIN && !isReadThroughCache(file, position);
        if (eligible && readBlocks(file, open, memory, position, sizeBytes)) {
            file.wasReadDirectly(position + sizeBytes, clock.nanoTime());
            return target;
        }
        open.read(target, position);
        return target.flip();
    }

    /** Reads the whole range directly, or returns false so that the caller uses the page cache. */
    private boolean readBlocks(
            SegmentFile file, LogFile open, AlignedBuffer memory, long position, int sizeBytes)
            throws IOException {
        int block = blockBytes(file);
        if (block > AlignedBuffer.BLOCK_BYTES_MAX) {
            return disableDirectIo(file, "blocks of " + block + " bytes");
        }
        long start = position - position % block;
        int wanted = (int) (position - start) + sizeBytes;
        ByteBuffer blocks = memory.blocksAround(position, sizeBytes, block);
        try (FileChannel direct = file.openDirect()) {
            if (direct.size() < position + sizeBytes) {
                return false;
            }
            if (cache.has(direct, position, sizeBytes)) {
                long ahead = position + CACHED_AHEAD_BYTES;
                if (ahead + sizeBytes <= direct.size() && cache.has(direct, ahead, sizeBytes)) {
                    file.wasCached(position, ahead);
                }
                return false;
            }
            while (blocks.position() < wanted) {
                int count = direct.read(blocks, start + blocks.position());
                if (count <= 0 || (blocks.position() < wanted && count % block != 0)) {
                    return false;
                }
            }
        } catch (NoSuchFileException | ClosedChannelException deletedOrInterrupted) {
            return false;
        } catch (IOException | UnsupportedOperationException e) {
            // A follower's concurrent truncation also fails the read, and must not disable direct
            // I/O.
            boolean truncated = open.sizeBytes() < position + sizeBytes;
            return !hasSucceeded && !truncated && disableDirectIo(file, e.toString());
        }
        hasSucceeded = true;
        return true;
    }

    /** Looks the block size up once, because all files of a store are on one file system. */
    private int blockBytes(SegmentFile file) throws IOException {
        if (blockBytes == 0) {
            blockBytes = (int) Files.getFileStore(file.path()).getBlockSize();
        }
        return blockBytes;
    }

    /**
     * Disables direct I/O, and always returns false. This hides no disk fault, because the buffered
     * read will report it.
     */
    private boolean disableDirectIo(SegmentFile file, String cause) {
        unavailable = true;
        LOG.info(
                "Direct I/O is unavailable; reading through the page cache file={} cause={}",
                file.path(),
                cause);
        return false;
    }
}
