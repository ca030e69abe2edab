package io.kq.log;

import io.kq.log.PartitionLog.AppendOutcome;
import io.kq.log.disk.BlocksAhead;
import io.kq.log.index.PartitionIndex;
import io.kq.log.index.ReplacedRange;
import io.kq.log.io.StorageFaultException;
import io.kq.log.producer.AppendOrigin;
import io.kq.log.producer.ProducerSnapshot;
import io.kq.log.producer.ProducerTable;
import io.kq.log.producer.SequencedBatch;
import io.kq.log.recovery.RecoveredLog;
import io.kq.log.segment.LogContents;
import io.kq.log.segment.LogTail;
import io.kq.log.segment.RollPolicy;
import io.kq.log.segment.RunChoice;
import io.kq.log.segment.Segment;
import io.kq.log.segment.SegmentList;
import io.kq.log.segment.StampedBatch;
import io.kq.protocol.RejectedException;
import io.kq.protocol.record.BatchBytes;
import io.kq.protocol.record.RecordBatchHeader;
import io.kq.protocol.record.TransactionMarker;
import io.kq.runtime.Invariant;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/**
 * Appends batches to a log. It checks producer sequences, assigns offsets, rolls segments, and
 * records what the {@link LogSyncer} has to sync. Consecutive batches that go into one segment with
 * one write are called a <em>run</em>.
 *
 * <p>Appends run on the caller's thread, and the caller ensures that there is one at a time. The
 * <em>append lock</em> excludes background work that needs a consistent view. Only a truncation or
 * {@link #beginAt} holds it across an fsync.
 *
 * <p>Invariants: the tail is at the end of the active segment, and moves only under the lock. Each
 * batch starts at the log end offset, in the last batch's leader epoch or a later one.
 */
final class LogWriter {

    /**
     * Is notified of the background work that an append causes. Runs under the append lock, and
     * must not block.
     */
    interface Listener {
        /** The index has new entries that are not in RocksDB yet. */
        void indexGrew();

        /** The log has this many bytes that are not synced yet. */
        void hasUnsynced(long unsyncedBytes);

        /** A new segment was rolled after {@code sealed}. */
        void rolled(Segment sealed, Roll roll);
    }

    /**
     * The result of rolling a new segment.
     *
     * @param begun the new active segment
     * @param producers the producer state at its start. It is invalid once that segment is
     *     truncated away, even if another one gets the same base offset.
     */
    record Roll(Segment begun, ProducerSnapshot producers) {}

    /**
     * The work for one sync, which the syncer takes over.
     *
     * @param end everything before it is in {@code segments} or is already synced
     * @param directoryChanged whether files were created or deleted since the last sync
     * @param startedMillis when the active segment's first batch was appended
     * @param hasProducers whether recovery needs a snapshot for the producer state at {@code end}
     */
    record Unsynced(
            LogTail end,
            List<Segment> segments,
            boolean directoryChanged,
            long startedMillis,
            boolean hasProducers) {}

    private final Path directory;
    private final StoreServices services;
    private final LogContents contents;
    private final PartitionIndex index;
    private final Listener listener;
    private final BlocksAhead blocks;
    private final ReentrantLock lock = new ReentrantLock();

    private final LogProducers producers;

    /** Takes the replica out of service after a bug. */
    private final LogBreaker breaker;

    /** Segments written to since the last sync, oldest first. Guarded by {@link #lock}. */
    private List<Segment> unsynced = new ArrayList<>();

    /** Bytes appended since the last sync. Guarded by {@link #lock}. */
    private long unsyncedBytes;

    /** Whether files were created or deleted since the last sync. Guarded by {@link #lock}. */
    private boolean directoryChanged;

    /**
     * The error for appends once the log is closed, deleted or quarantined, or null before. Written
     * under {@link #lock}.
     */
    private volatile @Nullable RejectedException closedError;

    LogWriter(
            Path directory,
            StoreServices services,
            LogContents contents,
            PartitionIndex index,
            RecoveredLog recovered,
            Listener listener) {
        this.directory = directory;
        this.services = services;
        this.contents = contents;
        this.index = index;
        this.listener = listener;
        this.breaker = new LogBreaker(String.valueOf(directory.getFileName()));
        this.blocks = services.preallocation().forLog(lock);

        this.producers =
                new LogProducers(
                        lock, contents, services.producers().openAccount(), recovered.producers());
        // A killed process may have created files without syncing their directory.
        this.directoryChanged = recovered.segments().isEmpty() || !recovered.report().clean();
        LogTail durable = recovered.durable();
        for (Segment segment : recovered.segments().all()) {
            // This includes a segment that ends at the recovery point: data that was truncated
            // after it could reappear until it is synced.
            if (segment.baseOffset() >= durable.segmentBaseOffset()
                    && !recovered.report().clean()) {
                unsynced.add(segment);
                blocks.recovered(segment.path(), segment.sizeBytes());
            }
        }
    }

    LogProducers producers() {
        return producers;
    }

    LogBreaker breaker() {
        return breaker;
    }

    /** Implements {@link PartitionLog#appendRun}. */
    List<AppendOutcome> appendRun(
            List<BatchBytes> batches,
            AppendOrigin origin,
            int leaderEpoch,
            LogConfig config,
            long nowMillis) {
        BatchBytes batch = batches.get(0);
        AppendChecks.fromClient(batch, config, services.decompressionLimiter(), nowMillis);
        lock.lock();
        try {
            requireOpen();
            LogTail tail = contents.tail();
            AppendChecks.requireEpoch(leaderEpoch, tail);
            Optional<SequencedBatch> duplicate = producers.table().judge(batch.header(), origin);
            if (duplicate.isPresent()) {
                SequencedBatch first = duplicate.get();
                return List.of(new AppendOutcome(first.baseOffset(), first.nextOffset(), true));
            }
            RunChoice.Rules rules = new AppendChecks.ClientRules(leaderEpoch, config, nowMillis);
            List<StampedBatch> run = chooseRun(batches, config, rules);
            write(run, config, nowMillis);
            List<AppendOutcome> outcomes = new ArrayList<>(run.size());
            for (int i = 0; i < run.size(); i++) {
                RecordBatchHeader header = run.get(i).header();
                long time = header.hasLogAppendTime() ? header.maxTimestamp() : -1;
                outcomes.add(
                        new AppendOutcome(header.baseOffset(), header.nextOffset(), false, time));
            }
            return Collections.unmodifiableList(outcomes);
        } finally {
            lock.unlock();
        }
    }

    /** Implements {@link TransactionLog#append} for a transaction marker. */
    AppendOutcome appendMarker(
            TransactionMarker marker,
            AppendOrigin origin,
            int leaderEpoch,
            LogConfig config,
            long nowMillis) {
        lock.lock();
        try {
            requireNotClosed();
            services.disk().requireNotFailed();
            AppendChecks.requireEpoch(leaderEpoch, contents.tail());
            long offset = contents.tail().endOffset();
            Optional<TransactionMarker> admitted = producers.table().judge(marker, origin);
            if (admitted.isPresent()) {
                BatchBytes batch = admitted.get().toBatch(nowMillis);
                write(
                        List.of(StampedBatch.byLeader(batch, offset, leaderEpoch)),
                        config,
                        nowMillis);
            }
            return new AppendOutcome(offset, contents.tail().endOffset(), admitted.isEmpty());
        } finally {
            lock.unlock();
        }
    }

    /** Implements {@link PartitionLog#appendAsFollower}. */
    void appendAsFollower(List<BatchBytes> batches, LogConfig config, long nowMillis) {
        for (int from = 0; from < batches.size(); ) {
            from += appendStamped(batches.subList(from, batches.size()), config, nowMillis).size();
        }
    }

    /** Appends one run of batches that already have their offsets, and returns that run. */
    List<StampedBatch> appendStamped(List<BatchBytes> batches, LogConfig config, long nowMillis) {
        lock.lock();
        try {
            requireOpen();
            RunChoice.Rules rules = new AppendChecks.LeaderRules();
            List<StampedBatch> run = producers.checkReplicated(chooseRun(batches, config, rules));
            write(run, config, nowMillis);
            return run;
        } finally {
            lock.unlock();
        }
    }

    /**
     * Selects the batches for one write. It stops before a batch whose timestamp may roll the log.
     */
    private List<StampedBatch> chooseRun(
            List<BatchBytes> batches, LogConfig config, RunChoice.Rules rules) {
        int count = batches.size();
        if (count > 1 && rollsByTimestamp(config)) {
            RollPolicy policy = new RollPolicy(config.segmentBytes(), config.segmentAge());
            long first =
                    contents.tail().positionBytes() == 0
                            ? batches.get(0).header().maxTimestamp()
                            : contents.segments().last().firstTimestampMillis();
            count = 1;
            while (count < batches.size()
                    && !policy.isTooLate(batches.get(count).header(), first)) {
                count++;
            }
        }
        return RunChoice.of(
                batches.subList(0, count), contents.tail(), config.segmentBytes(), rules);
    }

    private boolean rollsByTimestamp(LogConfig config) {
        return config.agesByTimestamp()
                && RollPolicy.allowsTimestampRoll(
                        contents.segments().all().size(), contents.tail().positionBytes());
    }

    void checkLockHeld() {
        Invariant.checkHeld(lock, directory);
    }

    void checkLockNotHeld() {
        Invariant.checkNotHeld(lock, directory);
    }

    private void requireOpen() {
        requireNotClosed();
        services.disk().requireWritable();
    }

    private void requireNotClosed() {
        breaker.requireInService();
        RejectedException rejection = closedError;
        if (rejection != null) {
            throw rejection;
        }
    }

    /**
     * Restarts an empty log at an offset, for {@link PartitionLog#beginAt}.
     *
     * @param writeCheckpoint makes the new start durable. It runs first, so that no crash leaves a
     *     checkpoint that names the deleted segment.
     */
    void beginAt(long offset, ProducerTable producerState, LogSyncer.Work writeCheckpoint)
            throws IOException {
        lock.lock();
        try {
            requireOpen();
            AppendChecks.requireEmpty(contents, offset);
            writeCheckpoint.run();
            deleteEmptySegment();
            contents.segments(SegmentList.empty());
            contents.tail(LogTail.empty(offset));
            contents.logStartOffset(offset);
            producers.replace(producerState);
        } finally {
            lock.unlock();
        }
    }

    private void deleteEmptySegment() throws IOException {
        for (Segment empty : contents.segments().all()) {
            unsynced.remove(empty);
            empty.file().discard();
            services.openFiles().files().delete(empty.path());
        }
    }

    /** Writes a run to one segment. A bug here takes the replica out of service. */
    private void write(List<StampedBatch> run, LogConfig config, long nowMillis) {
        try {
            checkLockHeld();
            contents.checkContinues(run.get(0).header());
            writeAndPublish(run, config, nowMillis);
        } catch (RuntimeException e) {
            throw breaker.tripIfBug(e);
        }
    }

    private void writeAndPublish(List<StampedBatch> run, LogConfig config, long nowMillis) {
        int bytes = StampedBatch.sizeBytes(run);
        if (StampedBatch.areMarkers(run)) {
            services.space().requireRoomForMarkers(bytes);
        } else {
            services.space().requireRoom(bytes);
        }
        Segment active = maybeRoll(run.get(0).header(), bytes, config, nowMillis);
        contents.tail().checkAtEndOf(active);
        boolean synced = config.flush() == LogConfig.Flush.FSYNC;
        blocks.beforeAppend(
                active.path(), active.sizeBytes(), bytes, config.segmentBytes(), synced);
        contents.recentBytes().add(contents.tail(), run);
        try {
            active.append(run, nowMillis, services.appendedBytes().get());
        } catch (IOException e) {
            RejectedException rejection = writeFailed(active, e);
            // The first of several batches may be complete in the file and reappear after a crash,
            // so the outcome is unknown.
            throw run.size() > 1 ? rejection.indefinite() : rejection;
        }
        boolean indexGrew = false;
        for (int i = 0; i < run.size(); i++) {
            producers.appended(run.get(i), nowMillis);
            indexGrew |= noteAppended(run.get(i).header(), active);
        }
        producers.changed();
        noteUnsynced(active, bytes);
        if (indexGrew) {
            listener.indexGrew();
        }
    }

    /** Indexes a written batch and advances the log end past it. Returns whether the index grew. */
    private boolean noteAppended(RecordBatchHeader header, Segment active) {
        LogTail before = contents.tail();
        long mark = services.appendedBytes().getAndAdd(header.sizeBytes());

        boolean indexGrew = index.appended(header, before, active.generation(), mark);
        contents.appended(header);
        return indexGrew;
    }

    private void markUnsynced(Segment active) {
        if (unsynced.isEmpty() || unsynced.get(unsynced.size() - 1) != active) {
            unsynced.add(active);
        }
    }

    private void noteUnsynced(Segment active, int bytes) {
        markUnsynced(active);
        unsyncedBytes += bytes;
        listener.hasUnsynced(unsyncedBytes);
    }

    /**
     * Cleans up after a failed write, which may have left any part of its bytes after the log end.
     * The file is truncated, so that the next write starts at the same position. If that fails too,
     * the directory accepts no more writes, and recovery truncates the file. In both cases the
     * batch was never acknowledged or visible to readers.
     */
    private RejectedException writeFailed(Segment active, IOException cause) {
        contents.recentBytes().clear();
        try {
            active.cutBack();
        } catch (IOException e) {
            e.addSuppressed(cause);
            return services.disk()
                    .failed(
                            StorageFaultException.of(
                                    "truncate",
                                    active.path(),
                                    new IOException("truncation failed", e)));
        }
        // Until the truncation is synced, a power loss could restore the fragment in front of a
        // later segment.
        markUnsynced(active);
        return services.disk().failed(StorageFaultException.of("append to", active.path(), cause));
    }

    private Segment maybeRoll(
            RecordBatchHeader first, int runBytes, LogConfig config, long nowMillis) {
        SegmentList segments = contents.segments();
        RollPolicy policy = new RollPolicy(config.segmentBytes(), config.segmentAge());
        boolean rolls =
                segments.isEmpty()
                        || producers.fillsSegment()
                        || policy.rollsBefore(runBytes, segments.last(), nowMillis)
                        || (rollsByTimestamp(config)
                                && policy.isTooLate(first, segments.last().firstTimestampMillis()));
        return rolls ? roll(nowMillis).begun() : segments.last();
    }

    /** Seals the active segment, if there is one, and creates the next. */
    private Roll roll(long nowMillis) {
        checkLockHeld();
        SegmentList segments = contents.segments();
        LogTail tail = contents.tail();
        Segment next;
        try {
            next = Segment.create(services.openFiles(), directory, tail.endOffset(), nowMillis);
        } catch (IOException e) {
            throw services.disk()
                    .failed(StorageFaultException.of("create a segment in", directory, e));
        }
        directoryChanged = true;
        if (!segments.isEmpty()) {
            segments.last().seal();
        }
        contents.segments(segments.plus(next));
        contents.tail(tail.rolled());
        Roll roll = new Roll(next, producers.rolled(tail.endOffset()));
        if (!segments.isEmpty()) {
            listener.rolled(segments.last(), roll);
        }
        return roll;
    }

    /**
     * Rolls a new segment, so that retention or compaction can process the active one.
     *
     * @param logEndOffset the log end offset on which the caller based that decision
     * @return empty, without rolling, if the log end offset has changed since
     */
    Optional<Roll> rollAt(long logEndOffset, long nowMillis) {
        lock.lock();
        try {
            requireOpen();
            if (contents.tail().endOffset() != logEndOffset) {
                return Optional.empty();
            }
            Roll roll = roll(nowMillis);
            unsynced.add(roll.begun());
            return Optional.of(roll);
        } finally {
            lock.unlock();
        }
    }

    /** Advances the log start offset, and hides the first {@code count} segments from readers. */
    void dropFirst(int count, long logStartOffset) {
        lock.lock();
        try {
            contents.logStartOffset(Math.max(logStartOffset, contents.logStartOffset()));
            contents.segments(contents.segments().without(count));
        } finally {
            lock.unlock();
        }
    }

    /** Replaces {@code count} segments, from index {@code first}, by {@code compacted}. */
    void replace(int first, int count, Segment compacted) {
        lock.lock();
        try {
            contents.segments(contents.segments().replaced(first, count, compacted));
        } finally {
            lock.unlock();
        }
    }

    /** Rebuilds the index entries of a range that compaction has rewritten. Blocking. */
    void indexReplaced(ReplacedRange range) throws IOException {
        index.segmentsReplaced(range);
    }

    /** Whether the log is not closed, deleted or quarantined. */
    boolean isOpen() {
        return closedError == null;
    }

    /** Deletes the index entries of the segments before {@code startOffset}. Blocking. */
    void forgetIndexBelow(long startOffset) {
        index.forgetBelow(startOffset);
    }

    /** Returns the unsynced work and clears it. The caller must then sync it. */
    Unsynced takeUnsynced() {
        lock.lock();
        try {
            SegmentList segments = contents.segments();
            // A segment whose first write failed has no data to sync, but the recovery point names
            // it, so its directory entry must be synced.
            boolean syncsDirectory = directoryChanged && !segments.isEmpty();
            Unsynced work =
                    new Unsynced(
                            contents.tail(),
                            unsynced,
                            syncsDirectory,
                            segments.isEmpty() ? 0 : segments.last().startedMillis(),
                            !producers.table().isBlank());
            unsynced = new ArrayList<>();
            unsyncedBytes = 0;
            directoryChanged &= !syncsDirectory;
            return work;
        } finally {
            lock.unlock();
        }
    }

    /** Runs a truncation under the append lock, and installs the producer state that it returns. */
    void whileHeld(Cut cut) throws IOException {
        lock.lock();
        try {
            requireOpen();
            producers.replace(cut.run());
            unsynced.retainAll(contents.segments().all());
            Segment last = contents.segments().last();
            contents.tail().checkAtEndOf(last);
            if (!unsynced.contains(last)) {
                unsynced.add(last);
            }
            directoryChanged = true;
        } finally {
            lock.unlock();
        }
    }

    /** Truncates the log's contents, and returns the producer state at the new end. */
    interface Cut {
        ProducerTable run() throws IOException;
    }

    /** Rejects all further appends with the given error. */
    void end(RejectedException error) {
        lock.lock();
        try {
            closedError = error;
            producers.release();
            blocks.end();
        } finally {
            lock.unlock();
        }
    }
}
