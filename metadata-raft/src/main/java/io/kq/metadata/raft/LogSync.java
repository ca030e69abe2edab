package io.kq.metadata.raft;

import io.kq.metadata.raft.GroupDirectory.Segment;
import io.kq.runtime.io.DurableFile;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import org.apache.ratis.statemachine.StateMachine;
import org.jspecify.annotations.Nullable;

/**
 * Adds to each flush of a group's log what Ratis leaves out: it syncs the directory before the
 * first entry of a new segment is acknowledged, and it advances the {@link SyncPoint}, a file that
 * records how far the open segment is synced. Ratis calls {@link #flush} on its log worker just
 * before it syncs the segment. Any thread.
 */
final class LogSync implements StateMachine.DataApi, Closeable {

    /**
     * The segment whose directory entry is durable.
     *
     * @param pin an open stream on the file, which keeps the inode from being reused by a new
     *     segment of the same name
     */
    private record DurableSegment(Segment segment, InputStream pin, @Nullable Object fileKey) {}

    private final GroupDirectory group;
    private final RandomAccessFile syncPoint;
    private @Nullable DurableSegment durableSegment;

    /** The last entry of the previous flush, which is complete when the next one begins. */
    private long flushedIndex;

    /**
     * Whether {@link #durableSegment} is about to be truncated. No sync point is written for it
     * then.
     */
    private boolean truncating;

    private boolean closed;

    LogSync(GroupDirectory group) throws IOException {
        this.group = group;
        this.syncPoint = new RandomAccessFile(SyncPoint.file(group).toFile(), "rw");
    }

    @Override
    public synchronized CompletableFuture<Void> flush(long logIndex) {
        if (closed) {
            // Ratis' log worker may flush once more after the state machine is closed. The
            // directory is still synced, because the entries may be acknowledged.
            return attempt(() -> DurableFile.syncDirectory(group.log()));
        }
        return attempt(() -> {
            DurableSegment segment = durableSegment;
            if (segment == null || !isStillOpen(segment)) {
                adoptOpenSegment();
            } else if (!truncating) {
                // Not synced: a stale sync point is still a lower bound.
                write(new SyncPoint(segment.segment().firstIndex(), flushedIndex));
            }
            flushedIndex = logIndex;
        });
    }

    /**
     * Clears the sync point. Ratis calls this before it queues the truncation, which always closes
     * or deletes the open segment.
     */
    @Override
    public synchronized CompletableFuture<Void> truncate(long logIndex) {
        truncating = true;
        return attempt(() -> {
            if (!closed) {
                writeDurably(SyncPoint.NONE);
            }
        });
    }

    private static boolean isStillOpen(DurableSegment durableSegment) throws IOException {
        try {
            return Objects.equals(
                    fileKey(durableSegment.segment().file()), durableSegment.fileKey());
        } catch (NoSuchFileException rolled) {
            return false;
        }
    }

    private void adoptOpenSegment() throws IOException {
        Segment open =
                group.openSegment()
                        .orElseThrow(() -> new IOException("no open segment in " + group.log()));
        DurableFile.syncDirectory(group.log());
        boolean recovered = durableSegment == null && SyncPoint.read(group, open).isPresent();
        if (!recovered) {
            writeDurably(new SyncPoint(open.firstIndex(), open.firstIndex() - 1));
        }
        unpin();
        Object key = fileKey(open.file());
        // Windows has no file keys, and there a pin could keep a deleted segment's name taken.
        InputStream pin =
                key == null ? InputStream.nullInputStream() : Files.newInputStream(open.file());
        durableSegment = new DurableSegment(open, pin, key);
        truncating = false;
    }

    private static @Nullable Object fileKey(Path file) throws IOException {
        return Files.readAttributes(file, BasicFileAttributes.class).fileKey();
    }

    private void write(SyncPoint point) throws IOException {
        syncPoint.seek(0);
        syncPoint.write(point.toBytes());
    }

    private void writeDurably(SyncPoint point) throws IOException {
        write(point);
        syncPoint.getFD().sync();
    }

    private void unpin() throws IOException {
        if (durableSegment != null) {
            durableSegment.pin().close();
        }
    }

    private interface Step {
        void run() throws IOException;
    }

    /**
     * Runs a step and returns its outcome as a future. A failed future fails Ratis' log task, as an
     * I/O error on the segment would.
     */
    private static CompletableFuture<Void> attempt(Step step) {
        try {
            step.run();
            return CompletableFuture.completedFuture(null);
        } catch (IOException e) {
            return CompletableFuture.failedFuture(e);
        }
    }

    @Override
    public synchronized void close() throws IOException {
        closed = true;
        try (syncPoint) {
            unpin();
        }
    }
}
