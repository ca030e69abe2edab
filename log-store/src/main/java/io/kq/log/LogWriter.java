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
import java.util.List;
import java.util.Optional;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/**
 * The end of a log at which it grows. One appender at a time by contract; the lock keeps apart the
 * appender and the background work that needs a consistent view, and is never held across an fsync.
 *
 * <p>Invariants: the tail is at the end of the active segment, and moves only under the lock. Each
 * batch starts at the log end offset, in the last batch's leader epoch or a later one.
 */
final class LogWriter {

    /** Told of what an append left to do. Under the log's lock; must not block. */
    interface Listener {
        /** The index has entries that are not in RocksDB. */
        void indexGrew();

        /** There are bytes that are not on the disk. */
        void hasUnsynced(long unsyncedBytes);

        /** A new segment was begun after {@code sealed}. */
        void rolled(Segment sealed, Roll roll);
    }

    /**
     * A new segment was begun.
     *
     * @param producers as of its start; of no use once the segment was cut off, even if there is
     *     another one of the same offset then
     */
    record Roll(Segment begun, ProducerSnapshot producers) {}

    /**
     * What a sync has to do, taken over by the syncer.
     *
     * @param end everything before it is in {@code segments} or was synced before
     * @param directoryChanged files were made since the last sync
     * @param startedMillis when the active segment's first batch came
     * @param hasProducers a snapshot is needed to know the producers at {@code end}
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
    private final LogBreaker breaker;

    /** Segments written to since the last sync, oldest first. Guarded by {@link #lock}. */
    private List<Segment> unsynced = new ArrayList<>();

    /** Bytes appended since the last sync. Guarded by {@link #lock}. */
    private long unsyncedBytes;

    /** Files were made or deleted since the last sync. Guarded by {@link #lock}. */
    private boolean directoryChanged;

    /** Why nothing may be appended any more; null: it may. Moved under {@link #lock}. */
    private volatile @Nullable RejectedException ended;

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
                        lock, contents, services.producers().share(), recovered.producers());
        // A process that was killed may have made files and not come to sync their directory.
        this.directoryChanged = recovered.segments().isEmpty() || !recovered.report().clean();
        LogTail durable = recovered.durable();
        for (Segment segment : recovered.segments().all()) {
            // Even one that ends at the recovery point: what was cut off behind it may come back.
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

    /** {@link PartitionLog#appendRun} */
    List<AppendOutcome> appendRun(
            List<BatchBytes> batches,
            AppendOrigin origin,
            int leaderEpoch,
            LogConfig config,
            long nowMillis) {
        BatchBytes batch = batches.get(0);
        AppendChecks.fromClient(batch, config, services.lookPace(), nowMillis);
        lock.lock();
        try {
            requireOpen();
            LogTail tail = contents.tail();
            AppendChecks.requireEpoch(leaderEpoch, tail);
            Optional<SequencedBatch> repeated = producers.table().judge(batch.header(), origin);
            if (repeated.isPresent()) {
                SequencedBatch first = repeated.get();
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
            return outcomes;
        } finally {
            lock.unlock();
        }
    }

    /** {@link TransactionLog#append} for a marker. */
    AppendOutcome appendMarker(
            TransactionMarker marker,
            AppendOrigin origin,
            int leaderEpoch,
            LogConfig config,
            long nowMillis) {
        lock.lock();
        try {
            requireNotEnded();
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

    /** {@link PartitionLog#appendAsFollower} */
    void appendAsFollower(List<BatchBytes> batches, LogConfig config, long nowMillis) {
        for (int from = 0; from < batches.size(); ) {
            from += appendStamped(batches.subList(from, batches.size()), config, nowMillis).size();
        }
    }

    /** Appends as many batches as one write takes, at their own offsets, and returns them. */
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

    /** A run ends before a batch whose timestamp may roll the log. */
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
        requireNotEnded();
        services.disk().requireWritable();
    }

    private void requireNotEnded() {
        breaker.requireInService();
        RejectedException why = ended;
        if (why != null) {
            throw why;
        }
    }

    /**
     * {@link PartitionLog#beginAt}
     *
     * @param writtenDown makes the new start durable, so that no crash finds it without its segment
     */
    void beginAt(long offset, ProducerTable known, LogSyncer.Work writtenDown) throws IOException {
        lock.lock();
        try {
            requireOpen();
            AppendChecks.requireEmpty(contents, offset);
            writtenDown.run();
            deleteEmptySegment();
            contents.segments(SegmentList.empty());
            contents.tail(LogTail.empty(offset));
            contents.logStartOffset(offset);
            producers.replace(known);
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

    /** Puts batches that follow each other into one segment by one write. */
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
        Segment active = activeFor(run.get(0).header(), bytes, config, nowMillis);
        contents.tail().checkAtEndOf(active);
        boolean synced = config.flush() == LogConfig.Flush.FSYNC;
        blocks.beforeAppend(
                active.path(), active.sizeBytes(), bytes, config.segmentBytes(), synced);
        contents.recentBytes().add(contents.tail(), run);
        try {
            active.append(run, nowMillis, services.takenBytes().get());
        } catch (IOException e) {
            RejectedException why = writeFailed(active, e);
            // Of several, the first may be whole in the file, and a crash may bring them back.
            throw run.size() > 1 ? why.indefinite() : why;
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

    /** Moves the log's end behind a batch that is in the file; whether the index grew by it. */
    private boolean noteAppended(RecordBatchHeader header, Segment active) {
        LogTail before = contents.tail();
        long mark = services.takenBytes().getAndAdd(header.sizeBytes());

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
     * After a failed write the file may hold any part of the batch behind the log's end. It is cut
     * back, so that the next write begins where this one did; if that fails too the file is left
     * alone for ever, and recovery cuts it. Either way nobody was told of the batch.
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
        // Until that is synced, a power cut may bring the part back, before a later segment.
        markUnsynced(active);
        return services.disk().failed(StorageFaultException.of("append to", active.path(), cause));
    }

    private Segment activeFor(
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

    /** Seals the active segment, if there is one, and begins the next. */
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
     * Begins a new segment because everything in the active one is to go.
     *
     * @param logEndOffset up to which that was decided
     * @return empty if something was appended since, then nothing happens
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

    /** Takes the first {@code count} segments out of sight and moves the log's start. */
    void dropFirst(int count, long logStartOffset) {
        lock.lock();
        try {
            contents.logStartOffset(Math.max(logStartOffset, contents.logStartOffset()));
            contents.segments(contents.segments().without(count));
        } finally {
            lock.unlock();
        }
    }

    /** Puts {@code compacted} in place of {@code count} segments, from the one at {@code first}. */
    void replace(int first, int count, Segment compacted) {
        lock.lock();
        try {
            contents.segments(contents.segments().replaced(first, count, compacted));
        } finally {
            lock.unlock();
        }
    }

    /** The index exchanges what it has of segments that were replaced. Blocking. */
    void indexReplaced(ReplacedRange range) throws IOException {
        index.segmentsReplaced(range);
    }

    /** Whether the log is not closed, deleted or in quarantine. */
    boolean isOpen() {
        return ended == null;
    }

    /** The index may drop what it has of the segments before {@code startOffset}. Blocking. */
    void forgetIndexBelow(long startOffset) {
        index.forgetBelow(startOffset);
    }

    /** Hands over what has to be synced; from now on it is the caller's to do it. */
    Unsynced takeUnsynced() {
        lock.lock();
        try {
            SegmentList segments = contents.segments();
            // A segment whose first write failed has nothing to sync, but the recovery point names
            // it.
            boolean syncsDirectory = directoryChanged && !segments.isEmpty();
            Unsynced taken =
                    new Unsynced(
                            contents.tail(),
                            unsynced,
                            syncsDirectory,
                            segments.isEmpty() ? 0 : segments.last().startedMillis(),
                            !producers.table().isBlank());
            unsynced = new ArrayList<>();
            unsyncedBytes = 0;
            directoryChanged &= !syncsDirectory;
            return taken;
        } finally {
            lock.unlock();
        }
    }

    /**
     * Runs {@code cut} with appends held off; it replaces the contents and answers the producers.
     */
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

    /** A change of the log's end that is not an append. */
    interface Cut {
        ProducerTable run() throws IOException;
    }

    /** Ends appends; they are answered with {@code answer} from now on. */
    void end(RejectedException answer) {
        lock.lock();
        try {
            ended = answer;
            producers.release();
            blocks.end();
        } finally {
            lock.unlock();
        }
    }
}
