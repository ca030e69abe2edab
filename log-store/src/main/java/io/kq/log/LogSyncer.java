package io.kq.log;

import io.kq.log.disk.WriteBehind;
import io.kq.log.io.StorageFaultException;
import io.kq.log.io.Writeback;
import io.kq.log.layout.PartitionCheckpoint;
import io.kq.log.producer.ProducerSnapshot;
import io.kq.log.producer.ProducerSnapshotFiles;
import io.kq.log.producer.ProducerTable;
import io.kq.log.producer.TransactionSnapshot;
import io.kq.log.recovery.RecoveredLog;
import io.kq.log.segment.LogContents;
import io.kq.log.segment.LogTail;
import io.kq.log.segment.Segment;
import io.kq.protocol.RejectedException;
import io.kq.runtime.EventLoop;
import io.kq.runtime.Invariant;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Fsyncs a log's files, tracks its recovery point, and manages its producer snapshots.
 *
 * <p>Each sync covers everything that was appended before it began, so concurrent waiters share one
 * fsync (group commit). Syncs that requests wait for run on the log's flusher thread; others run on
 * the caller's. The recovery point advances only after the fsyncs have succeeded, so it can be too
 * low but never too high. A failed fsync is never retried, because the kernel may have marked the
 * unwritten pages clean: it fails the data directory.
 *
 * <p>The <em>sync lock</em> serializes syncs with truncation, deletion and compaction's swap. It is
 * always taken before the append lock of the {@link LogWriter}.
 */
final class LogSyncer {
    private static final Logger LOG = LoggerFactory.getLogger(LogSyncer.class);

    private final Path directory;
    private final StoreServices services;
    private final LogContents contents;
    private final LogWriter writer;
    private final ProducerSnapshotFiles snapshots;
    private final DurabilityWatch watch;
    private final UnsyncedAge unsyncedAge;
    private final EventLoop flusher;
    private final WriteBehind.Backlog backlog;

    /** The sync lock. Also held while the log is marked as closed. */
    private final ReentrantLock lock = new ReentrantLock();

    /** Whether a sync is queued on the flusher and has not begun. */
    private final AtomicBoolean requested = new AtomicBoolean();

    /** The error for syncs once the log is closed, or null before. Written under {@link #lock}. */
    private volatile @Nullable RejectedException closedError;

    /** The recovery point. Written under {@link #lock}, after the fsyncs that it relies on. */
    private volatile PartitionCheckpoint durable;

    LogSyncer(
            Path directory,
            StoreServices services,
            LogContents contents,
            LogWriter writer,
            RecoveredLog recovered) {
        this.directory = directory;
        this.services = services;
        this.contents = contents;
        this.writer = writer;
        this.snapshots = new ProducerSnapshotFiles(services.openFiles().files(), directory);
        this.watch = new DurabilityWatch(recovered.durable().endOffset());
        long started =
                recovered.segments().isEmpty() ? 0 : recovered.segments().last().startedMillis();
        this.durable = checkpointAt(recovered.durable(), started, hadProducers(recovered));
        this.unsyncedAge = new UnsyncedAge(services.clock());
        this.flusher = services.housekeeping().nextFlusher();
        this.backlog = services.writeBehind().backlog(this::writeBack, this::syncAndLogFailure);
    }

    Path directory() {
        return directory;
    }

    /**
     * Whether the recovery point may need a producer snapshot. That can be ruled out only at offset
     * 0, or if the point is the log end and the log has no producer state.
     */
    private static boolean hadProducers(RecoveredLog recovered) {
        return recovered.durable().endOffset() > 0
                && !(recovered.durable().equals(recovered.tail())
                        && recovered.producers().isBlank());
    }

    private PartitionCheckpoint checkpointAt(LogTail at, long startedMillis, boolean hasProducers) {
        return new PartitionCheckpoint(
                contents.logStartOffset(),
                at.endOffset(),
                at.segmentBaseOffset(),
                at.positionBytes(),
                at.lastLeaderEpoch(),
                at.maxTimestampMillis(),
                startedMillis,
                contents.compactedTo(),
                hasProducers,
                PartitionCheckpoint.SEALED_UNKNOWN);
    }

    /** Returns the log's current entry for the checkpoint file. */
    PartitionCheckpoint checkpoint() {
        PartitionCheckpoint now = durable;
        return now.compactedTo(contents.compactedTo())
                .withSealedBytes(
                        contents.segments()
                                .bytesBetween(now.logStartOffset(), now.segmentBaseOffset()));
    }

    long durableEndOffset() {
        return watch.durableEndOffset();
    }

    /** Implements {@link PartitionLog#whenDurable}. */
    CompletableFuture<Void> whenDurable(long endOffset) {
        CompletableFuture<Void> future = watch.await(endOffset);
        if (!future.isDone()) {
            syncSoon();
        }
        RejectedException closed = closedError;
        if (closed != null) {
            watch.fail(closed.indefinite());
        }
        return future;
    }

    /** Starts a sync on the flusher, unless one is about to begin. Never blocks. */
    void syncSoon() {
        if (requested.compareAndSet(false, true)) {
            flusher.submit(this::syncForWaiters);
        }
    }

    /** Reports the number of unsynced bytes after an append. Never blocks. */
    void hasUnsynced(long bytes) {
        unsyncedAge.onAppended();
        backlog.set(bytes);
    }

    /** The age of the oldest record that is not durable yet, if there is one. Never blocks. */
    Optional<Duration> unsyncedAge() {
        return unsyncedAge.get();
    }

    /** Runs a {@link #sync} that no request waits for, and logs its failure. */
    void syncAndLogFailure() {
        try {
            sync();
        } catch (RejectedException failure) {
            if (closedError == null) {
                LOG.warn("Sync failed directory={} reason={}", directory, failure.getMessage());
            }
        }
    }

    /**
     * Writes the active segment's dirty pages. A failure counts as a failed fsync, because the next
     * fsync may not report it. The lock keeps that fsync from succeeding first.
     */
    private void writeBack(Writeback writeback) {
        // A sync that is queued or running does the same work, and requests may wait for it.
        if (requested.get() || !lock.tryLock()) {
            return;
        }
        try {
            if (closedError == null && !contents.segments().isEmpty()) {
                writeback.write(contents.segments().last().path());
            }
        } catch (IOException e) {
            StorageFaultException fault = StorageFaultException.of("writeback", directory, e);
            watch.fail(services.disk().syncFailed(fault).indefinite());
        } finally {
            lock.unlock();
        }
    }

    private void syncForWaiters() {
        requested.set(false);
        try {
            sync();
            // Appends after a truncation may have reached a waiter's offset again meanwhile.
            if (watch.failTruncated(() -> contents.tail().endOffset())) {
                syncSoon();
            }
        } catch (RejectedException failure) {
            // The waiters have been failed, and the directory's health reports the fault.
        }
    }

    /**
     * Makes everything appended so far durable.
     *
     * @throws RejectedException STORAGE_FAULT or DISK_FULL; the data may or may not be durable
     */
    void sync() {
        writer.checkLockNotHeld();
        lock.lock();
        try {
            unsyncedAge.onSyncStarted();
            requireOpen();
            services.disk().requireNotFailed();
            LogWriter.Unsynced work = writer.takeUnsynced();
            backlog.set(0);
            long startNanos = services.clock().nanoTime();
            try {
                for (Segment segment : work.segments()) {
                    segment.sync();
                }
                if (work.directoryChanged()) {
                    syncDirectory();
                }
            } catch (IOException e) {
                throw services.disk().syncFailed(StorageFaultException.of("fsync", directory, e));
            }
            if (!work.segments().isEmpty()) {
                services.syncs().add(services.clock().nanoTime() - startNanos);
            }
            durable = checkpointAt(work.end(), work.startedMillis(), work.hasProducers());
            watch.reached(work.end().endOffset());
        } catch (RejectedException e) {
            watch.fail(e.indefinite());
            throw e.indefinite();
        } finally {
            unsyncedAge.onSyncEnded();
            lock.unlock();
        }
    }

    void checkLockHeld() {
        Invariant.checkHeld(lock, directory);
    }

    private void requireOpen() {
        writer.breaker().requireInService();
        RejectedException closed = closedError;
        if (closed != null) {
            throw closed;
        }
    }

    /**
     * Syncs, then writes the producer snapshot for the start of a new segment, unless that segment
     * has been removed meanwhile.
     */
    void syncAndSnapshot(LogWriter.Roll roll) throws IOException {
        lock.lock();
        try {
            sync();
            if (contents.segments().all().contains(roll.begun())) {
                snapshots.write(roll.producers());
                snapshots.retain(segmentStarts());
            }
        } finally {
            lock.unlock();
        }
    }

    /**
     * Syncs, and writes a producer snapshot at the log end, so that the next start replays nothing.
     */
    void syncAtCleanStop() throws IOException {
        lock.lock();
        try {
            sync();
            Optional<ProducerSnapshot> atEnd = writer.producers().snapshot();
            if (atEnd.isPresent() && snapshots.read(atEnd.get().offset()).isEmpty()) {
                snapshots.write(atEnd.get());
                Set<Long> kept = segmentStarts();
                kept.add(atEnd.get().offset());
                snapshots.retain(kept);
            }
        } finally {
            lock.unlock();
        }
    }

    private Set<Long> segmentStarts() {
        Set<Long> starts = new HashSet<>();
        contents.segments().all().forEach(segment -> starts.add(segment.baseOffset()));
        return starts;
    }

    private void syncDirectory() throws IOException {
        services.openFiles().files().syncDirectory(directory);
        services.openFiles().files().syncDirectory(directory.resolveSibling("."));
    }

    /**
     * Prepares a truncation to {@code endOffset}. Deletes the producer snapshots from there on,
     * which would be wrong for the batches that get those offsets next. Then syncs the directory,
     * because {@link #lowerTo} makes the recovery point name a segment, which must survive a crash.
     */
    void prepareTruncation(long endOffset) throws IOException {
        long first = contents.segments().all().get(0).baseOffset();
        snapshots.deleteAbove(Math.max(first, endOffset - 1));
        syncDirectory();
    }

    /**
     * Syncs a truncation before the next append. Otherwise a power loss could bring back a
     * truncated batch in front of a new one whose offset and epoch fit, forming a log that never
     * existed.
     */
    void syncTruncation(Segment last) throws IOException {
        last.sync();
        syncDirectory();
    }

    /**
     * Lowers the recovery point to the start of a segment, ahead of a truncation at or after it.
     * The caller must write the checkpoint before it truncates, or a crash in between would look
     * like corruption.
     */
    void lowerTo(Segment segment, RejectedException answer) {
        LogTail start =
                new LogTail(
                        segment.baseOffset(),
                        segment.baseOffset(),
                        0,
                        -1,
                        contents.tail().maxTimestampMillis());
        watch.cut(segment.baseOffset(), answer);
        durable = checkpointAt(start, segment.startedMillis(), true);
    }

    /**
     * Sets the log start offset of the next checkpoint. It must not exceed the recovery point. The
     * caller holds the sync lock.
     */
    void startsAt(long logStartOffset) {
        durable = durable.startingAt(logStartOffset);
    }

    /**
     * Makes the next checkpoint describe an empty log at this offset. The caller holds the sync
     * lock.
     */
    void beginsAt(long offset) {
        durable = new PartitionCheckpoint(offset, offset, -1, 0, -1, -1, 0, 0, false, 0);
    }

    /** Undoes {@link #beginsAt} after the checkpoint failed. The caller holds the sync lock. */
    void restoreCheckpoint(PartitionCheckpoint before) {
        durable = before;
    }

    /**
     * Advances the durable end offset of an empty log without an fsync. The caller holds the sync
     * lock.
     */
    void reached(long endOffset) {
        watch.reached(endOffset);
    }

    /** Deletes the producer snapshots of deleted segments. The caller holds the sync lock. */
    void forgetBelow(long startOffset) throws IOException {
        snapshots.deleteBelow(startOffset);
    }

    /**
     * Whether there is a producer snapshot at a segment's start. The caller holds the sync lock.
     */
    boolean hasProducerSnapshotAt(long segmentBaseOffset) throws IOException {
        return snapshots.read(segmentBaseOffset).isPresent();
    }

    /**
     * Returns the base offsets of the batches that the producer state keeps for duplicate
     * detection, as of a segment's start. Empty if there is no snapshot at that offset.
     */
    Optional<Set<Long>> retryableBatchesAt(long segmentBaseOffset) throws IOException {
        return snapshots
                .read(segmentBaseOffset)
                .map(snapshot -> ProducerTable.from(snapshot).rememberedBatches());
    }

    /** Reads the producer snapshot at a segment's start, if there is one. Any thread. */
    Optional<ProducerSnapshot> producersAt(long segmentBaseOffset) throws IOException {
        return snapshots.read(segmentBaseOffset);
    }

    /**
     * Writes the producer snapshot with which an empty log begins. The caller holds the sync lock.
     */
    void keep(ProducerSnapshot producers) throws IOException {
        snapshots.write(producers);
    }

    /**
     * Reads the transactions from the snapshot at a segment's start, if there is one. Any thread.
     */
    Optional<TransactionSnapshot> transactionsAt(long segmentBaseOffset) throws IOException {
        return snapshots.read(segmentBaseOffset).map(ProducerSnapshot::transactions);
    }

    /**
     * Runs {@code work} under the sync lock. A bug in it takes the replica out of service.
     *
     * @throws RejectedException if the log is closed or deleted
     */
    void exclusively(Work work) throws IOException {
        writer.checkLockNotHeld();
        lock.lock();
        try {
            requireOpen();
            work.run();
        } catch (RuntimeException e) {
            throw writer.breaker().tripIfBug(e);
        } finally {
            lock.unlock();
        }
    }

    /** An operation that reads or changes the set of the log's files. */
    interface Work {
        void run() throws IOException;
    }

    /** Rejects further syncs and fails all waiters, because the log is closed or deleted. */
    void end(RejectedException answer) {
        lock.lock();
        try {
            closedError = answer;
        } finally {
            lock.unlock();
        }
        watch.fail(answer.indefinite());
    }
}
