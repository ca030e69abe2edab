package io.kq.log;

import io.kq.log.index.IndexedLog;
import io.kq.log.index.NextReads;
import io.kq.log.index.PartitionIndex;
import io.kq.log.index.ReplacedRange;
import io.kq.log.index.SparseEntry;
import io.kq.log.io.LogFile;
import io.kq.log.io.StorageFaultException;
import io.kq.log.recovery.Damage;
import io.kq.log.recovery.DamageHandler;
import io.kq.log.segment.BatchRange;
import io.kq.log.segment.BatchRules;
import io.kq.log.segment.BatchScanner;
import io.kq.log.segment.BatchSink;
import io.kq.log.segment.LogContents;
import io.kq.log.segment.LogTail;
import io.kq.log.segment.Segment;
import io.kq.log.segment.SegmentList;
import io.kq.log.slice.EmptySlice;
import io.kq.log.slice.FileSlice;
import io.kq.log.slice.LogSlice;
import io.kq.log.slice.SliceMemory;
import io.kq.log.slice.TailBufferSlice;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.record.RecordBatchHeader;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.NoSuchFileException;
import java.util.Optional;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/**
 * Locates batches in a log's segments. Recent batches are found in memory. Older ones are found
 * through the sparse index and a scan of the batch headers that follow the entry. The index only
 * shortens that scan, so reads also work without it.
 *
 * <p>Runs on any thread, concurrently with appends, and does not take the append lock. A segment's
 * file is pinned while it is read, so it stays readable if the segment is deleted.
 */
final class LogReader implements IndexedLog {

    /** For a read up to this size, scanning the headers is faster than an index lookup. */
    private static final int SCANNED_BYTES_MAX = 256 << 10;

    private final LogContents contents;
    private final Runnable scheduleIndexRebuild;
    private final SliceMemory memory;

    /** Caches where each sequential reader will continue, which saves an index lookup. */
    private final NextReads nextReads = new NextReads();

    /**
     * Creates a reader of {@code contents}.
     *
     * @param scheduleIndexRebuild starts a rebuild of the index in the background
     * @param memory supplies the buffers for reads from disk
     */
    LogReader(LogContents contents, Runnable scheduleIndexRebuild, SliceMemory memory) {
        this.contents = contents;
        this.memory = memory;
        this.scheduleIndexRebuild = scheduleIndexRebuild;
    }

    @Override
    public void requestIndexRebuild() {
        scheduleIndexRebuild.run();
    }

    /**
     * Implements {@link PartitionLog#read}.
     *
     * @param hot whether the bytes are assumed to be in the page cache
     * @param damageHandler receives any corruption that is found when the slice is verified
     */
    LogSlice read(
            long fromOffset,
            long upperBound,
            int maxBytes,
            PartitionIndex index,
            boolean hot,
            DamageHandler damageHandler)
            throws IOException {
        LogTail tail = contents.tail();
        long logStart = contents.logStartOffset();
        if (fromOffset < logStart || fromOffset > tail.endOffset()) {
            throw outOfRange(fromOffset, logStart, tail.endOffset());
        }
        long bound = Math.min(upperBound, tail.endOffset());
        if (fromOffset >= bound) {
            return new EmptySlice(fromOffset);
        }
        SegmentList segments = contents.segments();
        int first = segments.floorIndex(fromOffset);
        if (first < 0 && !segments.isEmpty()) {
            // The segment was deleted after the log start offset was read.
            throw outOfRange(fromOffset, contents.logStartOffset(), tail.endOffset());
        }
        for (int i = Math.max(0, first); i < segments.all().size(); i++) {
            Segment segment = segments.all().get(i);
            LogFile open = segment.file().pin();
            LogSlice slice = null;
            try {
                BatchRange range = segment.findRecent(fromOffset, bound, maxBytes);
                slice = TailBufferSlice.find(contents.recentBytes(), tail, segment, range);
                if (slice != null) {
                    return slice;
                }
                if (range == null) {
                    range = find(segments, i, open, index, fromOffset, bound, maxBytes);
                    requireWithin(tail, segment, range);
                }
                if (range != null) {
                    slice =
                            range.sizeBytes() == 0
                                    ? new EmptySlice(fromOffset)
                                    : new FileSlice(
                                            segment.file(),
                                            open,
                                            range,
                                            hot,
                                            damageHandler,
                                            memory);
                    return slice;
                }
            } finally {
                if (!(slice instanceof FileSlice)) {
                    segment.file().unpin();
                }
            }
        }
        return new EmptySlice(fromOffset);
    }

    static RejectedException outOfRange(long offset, long start, long end) {
        return new RejectedException(
                        ErrorCode.OFFSET_OUT_OF_RANGE,
                        "offset " + offset + " is outside the range " + start + " to " + end)
                .with("log_start", Long.toString(start))
                .with("log_end", Long.toString(end));
    }

    /**
     * Treats a batch that extends past the log end as corrupt. A fetch would wait for it forever.
     */
    private static void requireWithin(LogTail tail, Segment segment, @Nullable BatchRange range) {
        if (range != null && range.nextOffset() > tail.endOffset()) {
            throw Damage.at(
                    segment.path(),
                    range.position(),
                    "expected a batch that ends at offset "
                            + tail.endOffset()
                            + " at most, found one that ends at "
                            + range.nextOffset());
        }
    }

    /**
     * Finds the batches to return from one segment, or null if {@code fromOffset} is after it. If
     * the first batch ends after {@code bound}, the range has no bytes, and its next offset is the
     * end of that batch.
     */
    private @Nullable BatchRange find(
            SegmentList segments,
            int at,
            LogFile open,
            PartitionIndex index,
            long fromOffset,
            long bound,
            int maxBytes)
            throws IOException {
        Segment segment = segments.all().get(at);
        SparseEntry start = startIn(segment, floor(fromOffset, index));
        BatchScanner scanner = scannerAt(segment, open, start);
        do {
            if (!scanner.next()) {
                requireIntact(segments, at, scanner);
                return null;
            }
        } while (scanner.header().nextOffset() <= fromOffset);
        long position = scanner.position();
        RecordBatchHeader first = scanner.header();
        if (first.nextOffset() > bound) {
            return new BatchRange(position, position, fromOffset, first.nextOffset());
        }
        long endPosition = scanner.endPosition();
        long nextOffset = first.nextOffset();
        SparseEntry skipTo =
                maxBytes <= SCANNED_BYTES_MAX
                        ? null
                        : index.lastWithin(start, position + maxBytes, bound);
        if (skipTo != null && skipTo.position() > endPosition) {
            endPosition = skipTo.position();
            nextOffset = skipTo.baseOffset();
            scanner = scannerAt(segment, open, skipTo);
        }
        while (scanner.next()
                && scanner.endPosition() - position <= maxBytes
                && scanner.header().nextOffset() <= bound) {
            endPosition = scanner.endPosition();
            nextOffset = scanner.header().nextOffset();
        }
        if (scanner.position() == endPosition && scanner.endPosition() > endPosition) {
            nextReads.put(entry(segment, scanner));
        }
        return new BatchRange(position, endPosition, first.baseOffset(), nextOffset);
    }

    private static SparseEntry entry(Segment segment, BatchScanner at) {
        RecordBatchHeader header = at.header();
        return new SparseEntry(
                header.baseOffset(),
                segment.baseOffset(),
                segment.generation(),
                at.position(),
                header.crc(),
                header.leaderEpoch(),
                -1);
    }

    /**
     * Returns the entry from which to scan for an offset: the exact batch if an earlier read ended
     * there, or else the index's last entry at or before the offset. Null if there is neither.
     */
    private @Nullable SparseEntry floor(long offset, PartitionIndex index) {
        SparseEntry next = nextReads.at(offset);
        return next != null && holds(next) ? next : index.floor(offset);
    }

    /** Returns the entry if it is in the segment, or else the segment's start. */
    private static SparseEntry startIn(Segment segment, @Nullable SparseEntry entry) {
        return entry != null && isIn(segment, entry)
                ? entry
                : new SparseEntry(
                        segment.baseOffset(),
                        segment.baseOffset(),
                        segment.generation(),
                        0,
                        0,
                        -1,
                        -1);
    }

    private static boolean isIn(Segment segment, SparseEntry entry) {
        return entry.segmentBaseOffset() == segment.baseOffset()
                && entry.generation() == segment.generation();
    }

    private static BatchScanner scannerAt(Segment segment, LogFile open, SparseEntry start) {
        return new BatchScanner(
                open,
                start.position(),
                segment.sizeBytes(),
                start.baseOffset(),
                -1,
                BatchScanner.SHORT_READ_BYTES);
    }

    /**
     * Checks that the segment ends with a complete batch, and that the next one starts at its end.
     */
    private static void requireIntact(SegmentList segments, int at, BatchScanner scanner) {
        requireIntact(segments.all().get(at), scanner);
        if (at + 1 < segments.all().size()
                && segments.all().get(at + 1).baseOffset() != scanner.nextOffset()) {
            throw Damage.at(
                    segments.all().get(at + 1).path(),
                    0,
                    BatchRules.segmentProblem(scanner.nextOffset()));
        }
    }

    private static void requireIntact(Segment segment, BatchScanner scanner) {
        String problem = scanner.problem();
        if (problem != null) {
            throw Damage.at(segment.path(), scanner.endPosition(), problem);
        }
    }

    /**
     * Reads the first batch that ends after {@code fromOffset} and whose max timestamp is at least
     * {@code timestampMillis}. Returns null if no such batch starts below {@code upperBound}.
     */
    @Nullable ByteBuffer batchByTime(
            long timestampMillis, long fromOffset, long upperBound, PartitionIndex index)
            throws IOException {
        SegmentList segments = contents.segments();
        SparseEntry byTime = index.floorByTime(timestampMillis);
        long start = byTime == null ? fromOffset : Math.max(fromOffset, byTime.baseOffset());
        SparseEntry hint =
                byTime != null && byTime.baseOffset() >= fromOffset ? byTime : index.floor(start);
        for (int i = Math.max(0, segments.floorIndex(start)); i < segments.all().size(); i++) {
            Segment segment = segments.all().get(i);
            LogFile open = segment.file().pin();
            try {
                BatchScanner scanner = scannerAt(segment, open, startIn(segment, hint));
                while (scanner.next()) {
                    RecordBatchHeader header = scanner.header();
                    if (header.baseOffset() >= upperBound) {
                        return null;
                    }
                    if (header.maxTimestamp() >= timestampMillis
                            && header.nextOffset() > fromOffset) {
                        if (!scanner.crcMatches()) {
                            throw Damage.at(
                                    segment.path(), scanner.position(), BatchRules.CRC_PROBLEM);
                        }
                        return bytes(open, scanner.position(), header.sizeBytes());
                    }
                }
                requireIntact(segments, i, scanner);
            } finally {
                segment.file().unpin();
            }
        }
        return null;
    }

    private static ByteBuffer bytes(LogFile open, long position, int sizeBytes) throws IOException {
        ByteBuffer batch = ByteBuffer.allocate(sizeBytes);
        open.read(batch, position);
        return batch.flip();
    }

    /**
     * Locates the batch that starts at {@code offset}, or the placeholder (an empty batch left by
     * compaction) that covers it. Returns null if there is neither.
     */
    @Nullable LogTail locateBatch(long offset, PartitionIndex index) throws IOException {
        SegmentList segments = contents.segments();
        int i = segments.floorIndex(offset);
        if (i < 0) {
            return null;
        }
        Segment segment = segments.all().get(i);
        LogFile open = segment.file().pin();
        try {
            BatchScanner scanner = scannerAt(segment, open, startIn(segment, index.floor(offset)));
            while (scanner.next()) {
                RecordBatchHeader header = scanner.header();
                if (header.baseOffset() == offset
                        || (header.nextOffset() > offset && header.isPlaceholder())) {
                    return new LogTail(
                            header.baseOffset(), segment.baseOffset(), scanner.position(), -1, -1);
                }
                if (header.nextOffset() > offset) {
                    return null;
                }
            }
            requireIntact(segment, scanner);
            return null;
        } finally {
            segment.file().unpin();
        }
    }

    @Override
    public Optional<ReplacedRange> replacementOf(SparseEntry entry) {
        SegmentList segments = contents.segments();
        int i = segments.floorIndex(entry.baseOffset());
        if (i < 0 || segments.all().get(i).generation() <= entry.generation()) {
            return Optional.empty();
        }
        return Optional.of(
                new ReplacedRange(
                        segments.all().get(i).baseOffset(),
                        segments.endOffset(i, contents.tail().endOffset())));
    }

    @Override
    public boolean holds(SparseEntry entry) {
        SegmentList segments = contents.segments();
        int i = segments.floorIndex(entry.segmentBaseOffset());
        if (i < 0 || entry.position() < 0) {
            return false;
        }
        Segment segment = segments.all().get(i);
        if (!isIn(segment, entry)
                || entry.position() + RecordBatchHeader.SIZE_BYTES > segment.sizeBytes()) {
            return false;
        }
        try {
            LogFile open = segment.file().pin();
            try {
                ByteBuffer bytes = bytes(open, entry.position(), RecordBatchHeader.SIZE_BYTES);
                if (bytes.remaining() < RecordBatchHeader.SIZE_BYTES) {
                    return false;
                }
                RecordBatchHeader header = RecordBatchHeader.read(bytes, 0);
                return header.baseOffset() == entry.baseOffset()
                        && header.crc() == entry.crc()
                        && header.leaderEpoch() == entry.leaderEpoch();
            } finally {
                segment.file().unpin();
            }
        } catch (NoSuchFileException e) {
            if (!contents.segments().equals(segments)) {
                return false; // The segment was deleted meanwhile, so the entry is stale.
            }
            throw StorageFaultException.of("read", segment.path(), e);
        } catch (IOException e) {
            throw StorageFaultException.of("read", segment.path(), e);
        }
    }

    /**
     * Returns the largest timestamp in a segment, or -1 if no record has one. A sealed segment is
     * scanned at most once, and not at all if the index has the answer.
     *
     * @param index the segment's position in {@code segments}
     */
    long newestTimestamp(SegmentList segments, int index, PartitionIndex rows) throws IOException {
        Segment segment = segments.all().get(index);
        OptionalLong known = segment.newestTimestampMillis();
        if (known.isPresent()) {
            return known.getAsLong();
        }
        boolean active = index + 1 == segments.all().size();
        if (!active) {
            SparseEntry first = rows.floor(segment.baseOffset());
            SparseEntry next = rows.floor(segments.all().get(index + 1).baseOffset());
            if (first != null
                    && next != null
                    && first.baseOffset() == segment.baseOffset()
                    && next.baseOffset() == segments.all().get(index + 1).baseOffset()
                    && next.maxTimestampBefore() > first.maxTimestampBefore()) {
                segment.newestTimestampMillis(next.maxTimestampBefore());
                return next.maxTimestampBefore();
            }
        }
        long newest = scanForNewest(segment);
        if (!active) {
            segment.newestTimestampMillis(newest);
        }
        return newest;
    }

    /** Returns the max timestamp of the segment's first batch that has one, or -1. */
    static long oldestTimestamp(Segment segment) throws IOException {
        LogFile open = segment.file().pin();
        try {
            BatchScanner scanner = scannerAt(segment, open, startIn(segment, null));
            while (scanner.next()) {
                if (scanner.header().maxTimestamp() >= 0) {
                    return scanner.header().maxTimestamp();
                }
            }
            requireIntact(segment, scanner);
            return -1;
        } finally {
            segment.file().unpin();
        }
    }

    private static long scanForNewest(Segment segment) throws IOException {
        LogFile open = segment.file().pin();
        try {
            BatchScanner scanner = scannerAt(segment, open, startIn(segment, null));
            long newest = -1;
            while (scanner.next()) {
                newest = Math.max(newest, scanner.header().maxTimestamp());
            }
            requireIntact(segment, scanner);
            return newest;
        } finally {
            segment.file().unpin();
        }
    }

    @Override
    public long firstSegmentOffset() {
        SegmentList segments = contents.segments();
        return segments.isEmpty()
                ? contents.tail().endOffset()
                : segments.all().get(0).baseOffset();
    }

    @Override
    public LogTail tail() {
        return contents.tail();
    }

    @Override
    public void forEachBatch(
            @Nullable SparseEntry hint, long fromOffset, long toOffset, BatchSink sink)
            throws IOException {
        SegmentList segments = contents.segments();
        for (int i = Math.max(0, segments.floorIndex(fromOffset));
                i < segments.all().size() && segments.all().get(i).baseOffset() < toOffset;
                i++) {
            Segment segment = segments.all().get(i);
            LogFile open = segment.file().pin();
            try {
                SparseEntry start = startIn(segment, hint);
                BatchScanner scanner =
                        new BatchScanner(
                                open,
                                start.position(),
                                segment.sizeBytes(),
                                start.baseOffset(),
                                -1,
                                BatchScanner.LONG_READ_BYTES);
                while (scanner.next()) {
                    if (scanner.header().baseOffset() >= toOffset) {
                        return;
                    }
                    if (scanner.header().baseOffset() >= fromOffset) {
                        sink.onBatch(scanner.header(), segment, scanner.position());
                    }
                }
                requireIntact(segments, i, scanner);
            } finally {
                segment.file().unpin();
            }
        }
    }
}
