package io.kq.log.io;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * A reference-counted handle of a segment's file. The file is opened on demand, and {@link
 * OpenFiles} may close it while it is idle. A caller pins it for each use and unpins it afterwards.
 * A pinned file stays open and readable even if it is deleted. Thread-safe.
 */
public final class SegmentFile {

    /** Reads that are further apart would only evict other data by filling the page cache. */
    private static final long READ_AGAIN_NANOS_MAX = Duration.ofMinutes(1).toNanos();

    private final OpenFiles pool;

    /** Written under this, so that an open never races with a rename. */
    private volatile Path path;

    /** Null while closed. Guarded by this. */
    private @Nullable LogFile open;

    /**
     * The reference count. Guarded by this. Invariant: the file stays open while it is positive.
     */
    private int pins;

    /**
     * The second-chance bit: whether it was used since eviction last visited it. Guarded by this.
     */
    private boolean recentlyUsed;

    /** If set, new pins fail and the last unpin closes the file. Guarded by this. */
    private boolean discarded;

    /** How far recent direct reads have come. A lost update only costs one more direct read. */
    private volatile DirectReadMark directReads = new DirectReadMark(0, 0);

    private record DirectReadMark(long endPosition, long lastReadNanos) {

        /** The highest position read, or 0 once the mark has expired. */
        long endPositionAt(long nowNanos) {
            return nowNanos - lastReadNanos < READ_AGAIN_NANOS_MAX ? endPosition : 0;
        }
    }

    /**
     * The range that is assumed to be in the page cache. A wrong guess only costs a buffered read.
     */
    private volatile ByteRange cached = new ByteRange(0, 0);

    private record ByteRange(long position, long endPosition) {}

    SegmentFile(OpenFiles pool, Path path) {
        this.pool = pool;
        this.path = path;
    }

    /** The file's path, or its last path if it was deleted. */
    public Path path() {
        return path;
    }

    /**
     * Pins the file, opening it if necessary. Each call needs one {@link #unpin}.
     *
     * @throws NoSuchFileException if it was discarded or does not exist
     */
    public LogFile pin() throws IOException {
        boolean opened = false;
        LogFile file;
        synchronized (this) {
            if (discarded) {
                throw new NoSuchFileException(path.toString());
            }
            file = open;
            if (file == null || (!file.isOpen() && pins == 0)) {
                file = pool.files().open(path);
                opened = open == null;
                open = file;
            }
            pins++;
            recentlyUsed = true;
        }
        if (opened) {
            pool.opened(this);
        }
        return file;
    }

    /**
     * Opens a separate channel for direct I/O, which the caller closes.
     *
     * @throws NoSuchFileException if the file was discarded
     * @throws UnsupportedOperationException if its file system has no direct I/O
     */
    synchronized FileChannel openDirect() throws IOException {
        if (discarded) {
            throw new NoSuchFileException(path.toString()); // Another file may have its name.
        }
        return pool.files().openDirect(path);
    }

    /**
     * Checks that the file still exists. Reads cannot tell, because an open file survives deletion.
     */
    synchronized void requireExists() throws NoSuchFileException {
        if (Files.notExists(path)) {
            throw new NoSuchFileException(path.toString());
        }
    }

    void wasReadDirectly(long endPosition, long nowNanos) {
        long highest = Math.max(directReads.endPositionAt(nowNanos), endPosition);
        directReads = new DirectReadMark(highest, nowNanos);
    }

    /**
     * Whether recent direct reads, which cache nothing, have already passed this position, so that
     * the data is probably being read for the second time.
     */
    boolean isReadAgain(long position, long nowNanos) {
        return position < directReads.endPositionAt(nowNanos);
    }

    void wasCached(long position, long endPosition) {
        cached = new ByteRange(position, endPosition);
    }

    /** Whether a recent probe suggests that this position is in the page cache. */
    public boolean isCached(long position) {
        ByteRange known = cached;
        return position >= known.position() && position < known.endPosition();
    }

    /** Asks the kernel whether the whole range is cached. False if it cannot tell. */
    public boolean isInPageCache(long position, int sizeBytes) {
        try (FileChannel readOnly = FileChannel.open(path)) {
            return PageCache.isKnown() && PageCache.has(readOnly, position, sizeBytes);
        } catch (IOException deletedOrTruncated) {
            return false;
        }
    }

    /** Renames the file. Pinned handles stay valid. */
    public synchronized void rename(Path renamed) throws IOException {
        pool.files().rename(path, renamed);
        path = renamed;
    }

    /** Releases one pin. */
    public synchronized void unpin() {
        pins--;
        if (pins == 0 && discarded) {
            closeNow();
        }
    }

    /** Takes ownership of the handle of a newly created file. */
    synchronized void adopt(LogFile created) {
        open = created;
        recentlyUsed = true;
    }

    /** Rejects new pins, and closes the file as soon as it is not pinned. */
    public void discard() {
        synchronized (this) {
            discarded = true;
            if (pins == 0) {
                closeNow();
            }
        }
        pool.forget(this);
    }

    /**
     * Closes the file unless it is pinned or was used since the last call.
     *
     * @return whether it is closed now
     */
    synchronized boolean closeIfIdle() {
        if (open == null) {
            return true;
        }
        if (pins > 0 || recentlyUsed) {
            recentlyUsed = false;
            return false;
        }
        closeNow();
        return true;
    }

    private void closeNow() {
        LogFile file = open;
        open = null;
        if (file != null) {
            try {
                file.close();
            } catch (IOException e) {
                // The kernel already has the bytes, and fsync reports any error that close could.
                pool.closeFailed(path, e);
            }
        }
    }
}
