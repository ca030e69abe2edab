package io.kq.log.index;

import io.kq.log.segment.LogTail;
import io.kq.protocol.TopicIdPartition;
import io.kq.protocol.record.RecordBatchHeader;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The sparse offset and time index of one partition, and its leader epoch cache. It has an entry
 * for the first batch of each segment and for about every 64 KiB after that.
 *
 * <p>The appender adds entries to a {@link TailIndex} in memory. On the background thread, {@link
 * #drain} writes them to RocksDB, after it has rebuilt any missing rows from the segments. Lookups
 * run on any thread.
 *
 * <p>A row from RocksDB is trusted only if the log has its batch at its position. Otherwise all the
 * partition's rows are discarded and rebuilt, or only one segment's if compaction explains the
 * mismatch.
 */
public final class PartitionIndex {

    private static final Logger LOG = LoggerFactory.getLogger(PartitionIndex.class);

    private final IndexStore store;
    private final int id;
    private final TopicIdPartition partition;
    private final IndexedLog log;
    private final TailIndex tail;

    /** Chooses the batches that get an index entry. */
    private final Sampler sampler = new Sampler();

    /** Leader epochs that are not in RocksDB yet. Guarded by itself. */
    private final List<LeaderEpochStart> newEpochs = new ArrayList<>();

    /** The epoch of the last appended batch, or -1 before the first and after a truncation. */
    private int appendedEpoch = -1;

    /**
     * Held while rows are written or validated. It may be taken under the append lock, but not the
     * other way round.
     */
    private final ReentrantLock writeLock = new ReentrantLock();

    /**
     * How far RocksDB's rows reach, or null until they are validated. Guarded by {@link
     * #writeLock}.
     */
    private @Nullable IndexedUpTo upTo;

    /** Rows below this offset must be rebuilt from the segments. Guarded by {@link #writeLock}. */
    private long rebuildTo;

    /** Compacted segments whose rows still refer to the files that they replaced. */
    private final Set<ReplacedRange> outdated = ConcurrentHashMap.newKeySet();

    /**
     * The store's generation (the number of times that RocksDB was reopened) when the rows were
     * validated, or -1 before that.
     */
    private volatile int validatedGeneration = -1;

    /**
     * Creates an index with no entries in memory.
     *
     * @param id the key prefix of the partition's rows
     * @param coveredFrom the offset of the first batch that will be passed to {@link #appended}
     */
    public PartitionIndex(
            IndexStore store,
            int id,
            TopicIdPartition partition,
            long coveredFrom,
            IndexedLog log) {
        this.store = store;
        this.id = id;
        this.partition = partition;
        this.log = log;
        this.tail = new TailIndex(coveredFrom);
    }

    /**
     * Indexes an appended batch. Runs under the append lock, before the new log end is published.
     *
     * @param before the end of the log before this batch
     * @param generation how often compaction has rewritten the batch's segment
     * @param mark the append mark: the total bytes appended to the data directory before this batch
     * @return whether there is something new for {@link #drain} to write
     */
    public boolean appended(RecordBatchHeader header, LogTail before, int generation, long mark) {
        boolean newEpoch = header.leaderEpoch() != appendedEpoch;
        if (newEpoch) {
            appendedEpoch = header.leaderEpoch();
            synchronized (newEpochs) {
                newEpochs.add(new LeaderEpochStart(header.leaderEpoch(), header.baseOffset()));
            }
        }
        SparseEntry entry =
                sampler.sample(
                        header,
                        before.segmentBaseOffset(),
                        generation,
                        before.positionBytes(),
                        before.maxTimestampMillis());
        if (entry != null) {
            tail.add(entry, mark);
        }
        return newEpoch || entry != null;
    }

    /**
     * Returns the last entry at or before {@code offset}, or null if the segment has to be scanned.
     */
    public @Nullable SparseEntry floor(long offset) {
        SparseEntry inMemory = tail.floor(offset);
        if (inMemory != null) {
            return inMemory;
        }
        return tryValidateRows() ? verifyEntry(store.floor(id, offset).orElse(null)) : null;
    }

    /**
     * Returns the last entry before which all timestamps are smaller, or null to scan from the
     * start.
     */
    public @Nullable SparseEntry floorByTime(long timestampMillis) {
        SparseEntry inMemory = tail.floorByTime(timestampMillis);
        if (inMemory != null || !tryValidateRows()) {
            return inMemory;
        }
        SparseEntry best = null;
        long low = 0;
        long high = tail.coveredFrom();
        while (low <= high) {
            long middle = (low + high) >>> 1;
            Optional<SparseEntry> entry = store.floor(id, middle);
            if (entry.isEmpty()) {
                low = middle + 1;
            } else if (entry.get().maxTimestampBefore() < timestampMillis) {
                best = entry.get();
                low = middle + 1;
            } else {
                high = entry.get().baseOffset() - 1;
            }
        }
        return verifyEntry(best);
    }

    /**
     * Returns an entry to which a read can skip: it is after {@code from} in the same segment, and
     * at most at {@code positionMax} and {@code offsetMax}. Null if there is none.
     */
    public @Nullable SparseEntry lastWithin(SparseEntry from, long positionMax, long offsetMax) {
        long segment = from.segmentBaseOffset();
        SparseEntry inMemory = tail.lastWithin(segment, from.position(), positionMax, offsetMax);
        if (inMemory != null && inMemory.generation() == from.generation()) {
            return inMemory;
        }
        if (!tryValidateRows()) {
            return null;
        }
        List<SparseEntry> within =
                store.entriesFrom(
                        id,
                        from.baseOffset() + 1,
                        entry ->
                                entry.segmentBaseOffset() == segment
                                        && entry.generation() == from.generation()
                                        && entry.position() <= positionMax
                                        && entry.baseOffset() <= offsetMax);
        return within.isEmpty() ? null : verifyEntry(within.get(within.size() - 1));
    }

    /**
     * Returns a lower bound on the append mark (see {@link #appended}) of the batch at {@code
     * offset}, or -1 if unknown.
     */
    public long markAt(long offset) {
        return tail.markAt(offset);
    }

    /** Returns the start of each leader epoch, oldest first. Blocking; may scan the whole log. */
    public List<LeaderEpochStart> epochs() throws IOException {
        writeLock.lock();
        try {
            drain();
            List<LeaderEpochStart> known = store.epochs(id);
            int last = log.tail().lastLeaderEpoch();
            // Epoch rows are missing unless they cover both the first and the last batch.
            boolean complete =
                    !known.isEmpty()
                            && known.get(0).startOffset() <= log.firstSegmentOffset()
                            && known.get(known.size() - 1).leaderEpoch() >= last;
            if (complete || last < 0) {
                return known;
            }
            List<LeaderEpochStart> read = new ArrayList<>();
            log.forEachBatch(
                    null,
                    log.firstSegmentOffset(),
                    log.tail().endOffset(),
                    (header, segment, position) -> {
                        if (read.isEmpty()
                                || read.get(read.size() - 1).leaderEpoch()
                                        != header.leaderEpoch()) {
                            read.add(
                                    new LeaderEpochStart(
                                            header.leaderEpoch(), header.baseOffset()));
                        }
                    });
            return read;
        } finally {
            writeLock.unlock();
        }
    }

    /** Brings RocksDB up to the log end. Blocking; normally runs on the background thread. */
    public void drain() throws IOException {
        writeLock.lock();
        try {
            IndexedUpTo from = repairRows();
            LogTail end = log.tail();
            List<SparseEntry> entries = tail.unwritten();
            List<LeaderEpochStart> epochs;
            synchronized (newEpochs) {
                epochs = List.copyOf(newEpochs);
            }
            if (end.endOffset() == from.offset() && entries.isEmpty() && epochs.isEmpty()) {
                return;
            }
            long lastEntry = from.lastEntryOffset();
            for (SparseEntry entry : entries) {
                lastEntry = entry.baseOffset() < end.endOffset() ? entry.baseOffset() : lastEntry;
            }
            IndexedUpTo to =
                    new IndexedUpTo(
                            partition,
                            end.endOffset(),
                            end.lastLeaderEpoch(),
                            end.maxTimestampMillis(),
                            lastEntry);
            List<LeaderEpochStart> startedEpochs =
                    epochs.stream().filter(e -> e.leaderEpoch() > from.lastLeaderEpoch()).toList();
            if (store.write(id, to, entries, startedEpochs)) {
                upTo = to;
                if (!entries.isEmpty()) {
                    tail.written(entries.get(entries.size() - 1).baseOffset());
                }
                synchronized (newEpochs) {
                    newEpochs.removeAll(epochs);
                }
            }
        } finally {
            writeLock.unlock();
        }
    }

    /**
     * Rebuilds missing and stale rows, and returns how far the rows reach. It rebuilds missing rows
     * a second time at the end, because reindexing a segment can discard all rows.
     */
    private IndexedUpTo repairRows() throws IOException {
        IndexedUpTo from = fillGap(validateRows());
        if (outdated.isEmpty()) {
            return from;
        }
        for (ReplacedRange range : List.copyOf(outdated)) {
            reindexSegment(range);
            outdated.remove(range);
        }
        return fillGap(validateRows());
    }

    /** Removes all entries from {@code endOffset} on, after the log was truncated there. */
    public void cut(long endOffset) {
        tail.cut(endOffset);
        sampler.restart();
        appendedEpoch = -1;
        synchronized (newEpochs) {
            newEpochs.removeIf(start -> start.startOffset() >= endOffset);
        }
        writeLock.lock();
        try {
            if (validateRows().offset() > endOffset) {
                truncateRows(endOffset);
            }
        } finally {
            writeLock.unlock();
        }
    }

    /**
     * Removes all entries before {@code startOffset}, the base offset of the oldest remaining
     * segment.
     */
    public void forgetBelow(long startOffset) {
        tail.forgetBelow(startOffset);
        writeLock.lock();
        try {
            int firstKept = -1;
            for (LeaderEpochStart start : store.epochs(id)) {
                if (start.startOffset() <= startOffset) {
                    firstKept = start.leaderEpoch();
                }
            }
            store.forgetBelow(id, startOffset, Math.max(firstKept, 0));
        } finally {
            writeLock.unlock();
        }
    }

    /**
     * Replaces the rows of a range that compaction has rewritten into one segment. A crash may
     * restore the old rows. They are then replaced again when a lookup hits one.
     */
    public void segmentsReplaced(ReplacedRange range) throws IOException {
        writeLock.lock();
        try {
            drain();
            tail.forgetBelow(range.endOffset());
            reindexSegment(range);
        } finally {
            writeLock.unlock();
        }
    }

    /**
     * Rebuilds one segment's entries. The epoch rows stay valid, because compaction preserves epoch
     * boundaries. The caller holds {@link #writeLock}.
     */
    private void reindexSegment(ReplacedRange range) throws IOException {
        Optional<SparseEntry> first =
                store.floor(id, range.baseOffset())
                        .filter(entry -> entry.baseOffset() == range.baseOffset());
        if (first.isEmpty()) {
            // The largest timestamp before this segment is unknown, so everything is rebuilt.
            discardRows(store.generation());
            return;
        }
        List<SparseEntry> entries = new ArrayList<>();
        Sampler ofSegment = new Sampler();
        long[] maxTimestamp = {first.get().maxTimestampBefore()};
        log.forEachBatch(
                null,
                range.baseOffset(),
                range.endOffset(),
                (header, segment, position) -> {
                    SparseEntry entry =
                            ofSegment.sample(
                                    header,
                                    segment.baseOffset(),
                                    segment.generation(),
                                    position,
                                    maxTimestamp[0]);
                    if (entry != null) {
                        entries.add(entry);
                    }
                    maxTimestamp[0] = Math.max(maxTimestamp[0], header.maxTimestamp());
                });
        store.replace(id, range.baseOffset(), range.endOffset(), entries);
    }

    private boolean tryValidateRows() {
        if (validatedGeneration == store.generation()) {
            return true;
        }
        if (!writeLock.tryLock()) {
            return false;
        }
        try {
            validateRows();
            return true;
        } finally {
            writeLock.unlock();
        }
    }

    /**
     * Checks once per store generation that the rows belong to this log, and discards them if not.
     */
    private IndexedUpTo validateRows() {
        IndexedUpTo known = upTo;
        int generation = store.generation();
        if (known != null && validatedGeneration == generation) {
            return known;
        }
        if (known != null) {
            return discardRows(generation);
        }
        Optional<IndexedUpTo> found = store.indexedUpTo(id);
        if (found.isEmpty()
                || !found.get().partition().equals(partition)
                || !matchesLog(found.get())) {
            return discardRows(generation);
        }
        upTo = found.get();
        validatedGeneration = generation;
        if (found.get().lastEntryOffset() >= 0) {
            // A matching last entry validates the rows before it. Later rows may describe batches
            // that a crash lost and others have replaced, so they are rebuilt.
            truncateRows(Math.min(found.get().offset(), log.tail().endOffset()));
        }
        return currentUpTo();
    }

    private IndexedUpTo currentUpTo() {
        IndexedUpTo current = upTo;
        return current == null ? IndexedUpTo.nothing(partition, log.firstSegmentOffset()) : current;
    }

    private boolean matchesLog(IndexedUpTo found) {
        if (found.lastEntryOffset() < 0) {
            return found.offset() <= log.firstSegmentOffset();
        }
        long last = Math.min(found.lastEntryOffset(), log.tail().endOffset() - 1);
        Optional<SparseEntry> entry = store.floor(id, last);
        return entry.isPresent() && log.holds(entry.get());
    }

    private IndexedUpTo discardRows(int generation) {
        store.forget(id);
        IndexedUpTo nothing = IndexedUpTo.nothing(partition, log.firstSegmentOffset());
        upTo = nothing;
        rebuildTo = log.tail().endOffset();
        validatedGeneration = generation;
        if (rebuildTo > nothing.offset()) {
            log.requestIndexRebuild();
        }
        return nothing;
    }

    private void truncateRows(long endOffset) {
        SparseEntry last = store.floor(id, endOffset - 1).orElse(null);
        if (last == null || !log.holds(last)) {
            discardRows(store.generation());
            return;
        }
        List<LeaderEpochStart> before =
                store.epochs(id).stream()
                        .filter(start -> start.startOffset() < last.baseOffset())
                        .toList();
        int lastEpoch = before.isEmpty() ? -1 : before.get(before.size() - 1).leaderEpoch();
        IndexedUpTo to =
                new IndexedUpTo(
                        partition,
                        last.baseOffset(),
                        lastEpoch,
                        last.maxTimestampBefore(),
                        last.baseOffset());
        store.cut(id, last.baseOffset() + 1, lastEpoch + 1, to);
        upTo = to;
        rebuildTo = Math.max(rebuildTo, endOffset);
    }

    /**
     * Returns the entry if it matches the log. Otherwise returns null, and has stale rows rebuilt.
     */
    private @Nullable SparseEntry verifyEntry(@Nullable SparseEntry entry) {
        if (entry == null || log.holds(entry)) {
            return entry;
        }
        if (entry.baseOffset() < log.firstSegmentOffset()) {
            return null; // Its segment was deleted, so the row is obsolete and not wrong.
        }
        Optional<ReplacedRange> replaced = log.replacementOf(entry);
        if (replaced.isPresent()) {
            outdated.add(replaced.get());
            log.requestIndexRebuild();
            return null;
        }
        if (writeLock.tryLock()) {
            try {
                LOG.warn("Index does not match its log, rebuilding it partition={}", partition);
                discardRows(store.generation());
            } finally {
                writeLock.unlock();
            }
        }
        return null;
    }

    /** Rebuilds from the segments the rows that are neither in RocksDB nor in memory. */
    private IndexedUpTo fillGap(IndexedUpTo from) throws IOException {
        long gapEnd = Math.min(Math.max(tail.coveredFrom(), rebuildTo), log.tail().endOffset());
        if (from.offset() >= gapEnd || !store.isUsable()) {
            return from;
        }
        GapFill fill = new GapFill(store, id, from);
        SparseEntry hint = store.floor(id, from.offset()).filter(log::holds).orElse(null);
        log.forEachBatch(hint, from.offset(), gapEnd, fill);
        IndexedUpTo filled = fill.finish();
        upTo = filled;
        return filled;
    }
}
