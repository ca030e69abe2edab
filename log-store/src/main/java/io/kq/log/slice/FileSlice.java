package io.kq.log.slice;

import io.kq.log.io.AlignedBuffer;
import io.kq.log.io.FileRange;
import io.kq.log.io.LogFile;
import io.kq.log.io.SegmentFile;
import io.kq.log.recovery.Damage;
import io.kq.log.recovery.DamageHandler;
import io.kq.log.segment.BatchRange;
import io.kq.log.segment.BatchRules;
import io.kq.log.segment.BatchScanner;
import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/**
 * A slice of a segment file. It pins the file, so it stays readable if the segment is deleted.
 * Verification keeps the bytes in a pooled buffer if one is free, so that they are not read twice,
 * and then releases the file early. It has one owner at a time.
 */
public final class FileSlice implements LogSlice {

    /** Small enough to stay in a core's L2 cache between the kernel's copy and the CRC. */
    private static final int CHECK_BYTES = 128 << 10;

    private final SegmentFile file;
    private final LogFile open;
    private final BatchRange range;
    private final boolean hot;
    private final DamageHandler damageHandler;
    private final SliceMemory memory;
    private final AtomicBoolean closed = new AtomicBoolean();

    private boolean pinned = true;
    private boolean verified;

    /** The slice's bytes, if they have been loaded into a pooled buffer. */
    private @Nullable ByteBuffer content;

    /** The pooled buffer for {@link #content}, which is returned when the slice is closed. */
    private @Nullable AlignedBuffer pooled;

    /**
     * Creates a slice that takes over one pin of {@code file}.
     *
     * @param open the handle that the pin returned
     * @param damageHandler receives any corruption that {@link #verify} finds
     * @param memory the pool through which {@link #verify} reads
     */
    public FileSlice(
            SegmentFile file,
            LogFile open,
            BatchRange range,
            boolean hot,
            DamageHandler damageHandler,
            SliceMemory memory) {
        this.range = range;
        this.file = file;
        this.open = open;
        this.hot = hot;
        this.damageHandler = damageHandler;
        this.memory = memory;
    }

    @Override
    public int sizeBytes() {
        return range.sizeBytes();
    }

    @Override
    public long baseOffset() {
        return range.baseOffset();
    }

    @Override
    public long nextOffset() {
        return range.nextOffset();
    }

    @Override
    public boolean isHot() {
        return hot;
    }

    @Override
    public void read(int position, ByteBuffer target) throws IOException {
        range.requireWithin(position, target.remaining());
        requireOpen();
        ByteBuffer loaded = content;
        if (loaded != null) {
            target.put(loaded.slice(position, target.remaining()));
            return;
        }
        int wanted = target.remaining();
        if (open.read(target, range.position() + position) < wanted) {
            throw truncatedError();
        }
    }

    private EOFException truncatedError() {
        return new EOFException(file.path() + " was truncated while it was read");
    }

    @Override
    public void verify() throws IOException {
        requireOpen();
        if (!verified) {
            readAndCheck(false);
            verified = true;
        }
    }

    /**
     * Reads and verifies the slice. If {@code sendsFile} is true, it keeps no copy of bytes that
     * are in the page cache, because sendfile will send them.
     */
    private void readAndCheck(boolean sendsFile) throws IOException {
        if (content != null) {
            check(content.duplicate());
            return;
        }
        if (pooled == null) { // An earlier check that failed may have left one.
            pooled = memory.take(range.sizeBytes());
        }
        if (pooled == null) {
            check(ByteBuffer.allocate(BatchScanner.LONG_READ_BYTES).limit(0));
            return;
        }
        ByteBuffer bytes = memory.read(file, open, pooled, range.position(), range.sizeBytes());
        boolean whole = bytes.remaining() == range.sizeBytes(); // Fewer if truncated.
        check(bytes);
        if (sendsFile && file.isCached(range.position())) {
            memory.give(pooled);
            pooled = null;
        } else if (whole) {
            content = bytes;
            unpin(); // A slow consumer must not keep a deleted file on disk.
        }
    }

    @Override
    public void verifyInFile() throws IOException {
        requireOpen();
        if (!verified && !isLeftToTheClient()) {
            checkInFile();
            verified = true;
        }
    }

    /**
     * Whether the CRC check can be left to the client. Uncached bytes must be read here anyway, or
     * an event loop would wait for the disk.
     */
    private boolean isLeftToTheClient() {
        return !memory.checksCachedSends()
                && file.isInPageCache(range.position(), range.sizeBytes());
    }

    private void checkInFile() throws IOException {
        AlignedBuffer scratch =
                memory.isReadThroughCache(file, range.position()) ? memory.take(CHECK_BYTES) : null;
        if (scratch == null) {
            readAndCheck(true);
            return;
        }
        try {
            check(scratch.room(range.position(), CHECK_BYTES).limit(0));
        } finally {
            memory.give(scratch);
        }
    }

    /**
     * Loads a hot slice (one that is likely to be in the page cache) into a pooled buffer, if
     * verification has not already done so.
     */
    @Override
    public @Nullable ByteBuffer inPlace(int position, int count) throws IOException {
        requireOpen();
        range.requireWithin(position, count);
        if (content == null && hot && pooled == null) {
            pooled = memory.take(range.sizeBytes());
            if (pooled != null) {
                ByteBuffer bytes = pooled.room(range.position(), range.sizeBytes());
                read(0, bytes);
                content = bytes.flip();
            }
        }
        return content == null ? null : content.slice(position, count);
    }

    @Override
    public @Nullable FileRange inFile(int position, int count) throws IOException {
        requireOpen();
        range.requireWithin(position, count);
        return content == null ? open.range(range.position() + position, count) : null;
    }

    private void unpin() {
        if (pinned) {
            pinned = false;
            file.unpin();
        }
    }

    private void check(ByteBuffer buffer) throws IOException {
        BatchScanner scanner =
                new BatchScanner(
                        open,
                        range.position(),
                        range.endPosition(),
                        range.baseOffset(),
                        -1,
                        buffer);
        while (scanner.next()) {
            if (!scanner.crcMatches()) {
                throw damageHandler.onDamage(
                        new Damage(file.path(), scanner.position(), BatchRules.CRC_PROBLEM));
            }
        }
        String problem = scanner.problem();
        if (problem != null) {
            throw damageHandler.onDamage(new Damage(file.path(), scanner.endPosition(), problem));
        }
    }

    private void requireOpen() throws IOException {
        if (closed.get()) {
            throw new IOException("the slice of " + file.path() + " is closed");
        }
    }

    @Override
    public void close() {
        if (closed.compareAndSet(false, true)) {
            unpin();
            AlignedBuffer free = pooled;
            content = null;
            if (free != null) {
                memory.give(free);
            }
        }
    }
}
