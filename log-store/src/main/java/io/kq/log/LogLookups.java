package io.kq.log;

import io.kq.log.PartitionLog.EpochEnd;
import io.kq.log.PartitionLog.TimestampAndOffset;
import io.kq.log.index.LeaderEpochStart;
import io.kq.log.index.PartitionIndex;
import io.kq.log.index.SparseEntry;
import io.kq.log.recovery.DamageHandler;
import io.kq.log.segment.LogContents;
import io.kq.log.segment.LogTail;
import io.kq.log.segment.Segment;
import io.kq.log.segment.SegmentList;
import io.kq.log.slice.LogSlice;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.TopicIdPartition;
import io.kq.protocol.record.RecordBatchHeader;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;

/**
 * Implements the lookups of {@link PartitionLog}: offsets by timestamp and by leader epoch, and the
 * epoch, timestamp and position at an offset. Runs on any thread, and blocks on the index and the
 * segments.
 */
record LogLookups(
        LogContents contents, LogReader reader, PartitionIndex index, GuardedReads reads) {

    Optional<TimestampAndOffset> byTimestamp(long timestampMillis, long upperBound) {
        long bound = Math.min(upperBound, contents.tail().endOffset());
        return reads.runGuarded(damageHandler ->
                TimedRecords.find(reader, contents, index, timestampMillis, bound));
    }

    /**
     * Finds the record with the largest timestamp below {@code upperBound}. The log's running
     * maximum cannot be used, because it includes uncommitted, deleted and truncated records. The
     * search instead starts with the last batch's timestamp as a lower bound, which is usually the
     * answer, so the index skips everything older.
     */
    Optional<TimestampAndOffset> maxTimestamp(long upperBound) {
        long bound = Math.min(upperBound, contents.tail().endOffset());
        return reads.runGuarded(damageHandler -> {
            long start = contents.logStartOffset();
            long floor =
                    newestFrom(Math.max(start, bound - 1), 0, bound)
                            .map(TimestampAndOffset::timestampMillis)
                            .orElse(0L);
            return newestFrom(start, floor, bound);
        });
    }

    /**
     * Finds the first record in {@code [fromOffset, bound)} with the largest timestamp, if that is
     * at least {@code floorMillis}.
     */
    private Optional<TimestampAndOffset> newestFrom(long fromOffset, long floorMillis, long bound)
            throws IOException {
        Optional<TimestampAndOffset> newest = Optional.empty();
        long wantedMillis = floorMillis;
        for (long from = fromOffset; from < bound; ) {
            ByteBuffer batch = reader.batchByTime(wantedMillis, from, bound, index);
            if (batch == null) {
                break;
            }
            TimedRecords records = TimedRecords.of(batch);
            Optional<TimestampAndOffset> newer = records.newest(wantedMillis, from, bound);
            if (newer.isPresent()) {
                newest = newer;
                if (newer.get().timestampMillis() == Long.MAX_VALUE) {
                    break;
                }
                wantedMillis = newer.get().timestampMillis() + 1;
            }
            from = records.nextOffset();
        }
        return newest;
    }

    long batchTimestampAt(long offset) {
        try {
            return reads.runGuarded(damageHandler -> readTimestamp(offset, damageHandler));
        } catch (RejectedException e) {
            if (e.code() == ErrorCode.OFFSET_OUT_OF_RANGE) {
                return -1;
            }
            throw e;
        }
    }

    /**
     * Returns the max timestamp of the batch at an offset, or -1 if there is none. It reads only
     * the header, because it is called for each of a partition's producers and a batch can be
     * large.
     */
    private long readTimestamp(long offset, DamageHandler damageHandler) throws IOException {
        try (LogSlice batch = reader.read(offset, Long.MAX_VALUE, 1, index, false, damageHandler)) {
            if (batch.sizeBytes() == 0) {
                return -1;
            }
            ByteBuffer header = ByteBuffer.allocate(RecordBatchHeader.SIZE_BYTES);
            batch.read(0, header);
            return RecordBatchHeader.read(header, 0).maxTimestamp();
        }
    }

    /**
     * Returns a lower bound on the append mark of the batch at this offset, or -1 if none is known.
     * The append mark is the total bytes that had been appended to the data directory before the
     * batch; {@link StoreServices#isHot} uses it to guess whether the batch is in the page cache.
     * Never blocks.
     */
    long markAt(long offset) {
        long recent = contents.segments().recentMarkAt(offset);
        return recent >= 0 ? recent : index.markAt(offset);
    }

    long bytesFrom(long offset) {
        return reads.runGuarded(damageHandler -> {
            long endOffset = contents.tail().endOffset();
            SegmentList segments = contents.segments();
            if (offset >= endOffset) {
                return 0L;
            }
            long bytes = segments.bytesBetween(offset, Long.MAX_VALUE);
            int at = segments.floorIndex(offset);
            return at < 0
                    ? bytes
                    : bytes
                            - position(
                                    offset,
                                    segments.all().get(at),
                                    segments.endOffset(at, endOffset));
        });
    }

    /**
     * Estimates an offset's position in its segment. Without an index entry, it assumes records of
     * equal size.
     */
    private long position(long offset, Segment segment, long segmentEndOffset) {
        SparseEntry entry = index.floor(offset);
        if (entry != null
                && entry.segmentBaseOffset() == segment.baseOffset()
                && entry.generation() == segment.generation()) {
            return entry.position();
        }
        double fraction =
                (double) (offset - segment.baseOffset())
                        / (segmentEndOffset - segment.baseOffset());
        return (long) (fraction * segment.sizeBytes());
    }

    int epochAt(long offset) {
        int epoch = -1;
        for (LeaderEpochStart start : reads.runGuarded(damageHandler -> index.epochs())) {
            if (start.startOffset() <= offset) {
                epoch = start.leaderEpoch();
            }
        }
        return epoch;
    }

    EpochEnd endOfEpoch(int leaderEpoch) {
        LogTail tail = contents.tail();
        if (tail.lastLeaderEpoch() >= 0 && leaderEpoch >= tail.lastLeaderEpoch()) {
            return new EpochEnd(tail.lastLeaderEpoch(), tail.endOffset());
        }
        List<LeaderEpochStart> starts = reads.runGuarded(damageHandler -> index.epochs());
        long logStart = contents.logStartOffset();
        int found = -1;
        long end = logStart;
        for (int i = 0; i < starts.size(); i++) {
            if (starts.get(i).leaderEpoch() > leaderEpoch) {
                end = starts.get(i).startOffset();
                break;
            }
            boolean belowLogStart =
                    i + 1 < starts.size() && starts.get(i + 1).startOffset() <= logStart;
            found = belowLogStart ? -1 : starts.get(i).leaderEpoch();
        }
        return new EpochEnd(found, Math.max(end, logStart));
    }

    /**
     * Returns the segment and position of the batch with this base offset.
     *
     * @throws RejectedException INVALID_ARGUMENT if no batch starts there
     */
    LogTail batchStartingAt(long offset, TopicIdPartition partition) {
        return reads.runGuarded(
                        damageHandler -> Optional.ofNullable(reader.locateBatch(offset, index)))
                .filter(found -> offset >= contents.logStartOffset())
                .orElseThrow(() ->
                        new RejectedException(
                                ErrorCode.INVALID_ARGUMENT,
                                "no batch of " + partition + " starts at offset " + offset));
    }
}
