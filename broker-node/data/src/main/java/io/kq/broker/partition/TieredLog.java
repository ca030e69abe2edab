package io.kq.broker.partition;

import io.kq.log.PartitionLog;
import io.kq.log.PartitionLog.EpochEnd;
import io.kq.log.PartitionLog.TimestampAndOffset;
import io.kq.log.TimedRecords;
import io.kq.log.remote.format.Manifest;
import io.kq.log.remote.read.RemoteLog;
import io.kq.log.remote.read.RemoteLogs;
import io.kq.log.remote.read.RemoteMissException;
import io.kq.log.slice.LogSlice;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.TopicPartition;
import io.kq.protocol.record.RecordBatchHeader;
import io.kq.protocol.tier.TierPointer;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * Reads a partition's records in remote storage (the remote tier) and its local log as one log. Any
 * thread may call it.
 *
 * <p>No method waits for the object store: it throws a {@link RemoteMissException} if data must
 * first be downloaded. Local retention may advance the local log start during any call, in which
 * case the call repeats its local work.
 */
record TieredLog(TopicPartition partition, PartitionLog local, PartitionTier tier) {

    private static final int SCAN_BYTES = 1 << 20;

    boolean isRemote(long offset) {
        return offset < local.logStartOffset() && tier.pointer().isPresent();
    }

    /** As {@link PartitionLog#read}, for an offset that the caller has checked. */
    LogSlice read(long offset, long bound, Isolation isolation, int maxBytes) {
        boolean committed = isolation == Isolation.READ_COMMITTED;
        if (!isRemote(offset)) {
            try {
                return committed
                        ? local.transactions().readCommitted(offset, bound, maxBytes)
                        : local.read(offset, bound, maxBytes);
            } catch (RejectedException rejection) {
                if (!isRemote(offset)) {
                    throw rejection;
                }
            }
        }
        return remote(offset, offset).read(offset, bound, maxBytes, committed);
    }

    /**
     * Returns the remote log, or throws a retriable error if the uploaded range in the metadata
     * does not cover these offsets. That range lags only briefly.
     */
    private RemoteLog remote(long firstOffset, long lastOffset) {
        TierPointer pointer =
                tier.pointer()
                        .filter(at ->
                                at.startOffset() <= firstOffset && lastOffset < at.endOffset())
                        .orElseThrow(() -> notAvailable("its tier is changing"));
        RemoteLogs logs =
                tier.reads()
                        .get()
                        .orElseThrow(() -> notAvailable("this node has no remote.storage.url"));
        return logs.log(tier.id(), partition, pointer, local.logStartOffset());
    }

    private RejectedException notAvailable(String why) {
        return new RejectedException(
                ErrorCode.OFFSET_NOT_AVAILABLE,
                "cannot read " + partition + " from remote storage: " + why);
    }

    /** As {@link PartitionLog#findByTimestamp}. */
    Optional<TimestampAndOffset> findByTimestamp(long timestampMillis, long bound) {
        while (true) {
            long localStart = local.logStartOffset();
            long start = tier.logStart(localStart);
            long remoteBound = Math.min(localStart, bound);
            if (start < remoteBound) {
                Optional<TimestampAndOffset> found =
                        remote(start, remoteBound - 1)
                                .findByTimestamp(timestampMillis, start, remoteBound);
                if (found.isPresent()) {
                    return found;
                }
            }
            Optional<TimestampAndOffset> found = local.findByTimestamp(timestampMillis, bound);
            if (isDeleted(found, start)) {
                found = scan(start, bound, timestampMillis, false);
            }
            if (!hasMoved(localStart)) {
                return found;
            }
        }
    }

    /** As {@link PartitionLog#findMaxTimestamp}. */
    Optional<TimestampAndOffset> findMaxTimestamp(long bound) {
        while (true) {
            long localStart = local.logStartOffset();
            long start = tier.logStart(localStart);
            Optional<TimestampAndOffset> found = local.findMaxTimestamp(bound);
            if (isDeleted(found, start)) {
                found = scan(start, bound, 0, true);
            }
            if (hasMoved(localStart)) {
                continue;
            }
            long remoteBound = Math.min(localStart, bound);
            if (start >= remoteBound) {
                return found;
            }
            long floorMillis = found.map(TimestampAndOffset::timestampMillis).orElse(0L);
            Optional<TimestampAndOffset> earlier =
                    remote(start, remoteBound - 1)
                            .findMaxTimestamp(floorMillis, start, remoteBound);
            return earlier.isPresent() ? earlier : found;
        }
    }

    private boolean hasMoved(long localStart) {
        return local.logStartOffset() != localStart && tier.pointer().isPresent();
    }

    /**
     * Whether the record is before the log start. DeleteRecords advances the start in the metadata
     * first, so the local log can still have such records.
     */
    private static boolean isDeleted(Optional<TimestampAndOffset> found, long start) {
        return found.isPresent() && found.get().offset() < start;
    }

    /**
     * Scans the local log for the first record with a timestamp of at least {@code floorMillis}. If
     * {@code newest} is set, returns the one with the largest timestamp instead.
     */
    private Optional<TimestampAndOffset> scan(
            long start, long bound, long floorMillis, boolean newest) {
        Optional<TimestampAndOffset> best = Optional.empty();
        long floor = floorMillis;
        ByteBuffer batches = ByteBuffer.allocate(0);
        long offset = start;
        while (offset < bound && (newest || best.isEmpty())) {
            batches = batches.hasRemaining() ? batches : readLocal(offset, bound);
            if (!batches.hasRemaining()) {
                break;
            }
            RecordBatchHeader header = RecordBatchHeader.read(batches, batches.position());
            TimedRecords records =
                    new TimedRecords(header, batches.slice(batches.position(), header.sizeBytes()));
            if (header.maxTimestamp() >= floor) {
                Optional<TimestampAndOffset> found =
                        newest ? records.newest(floor, start, bound) : records.first(floor, start);
                best = found.isPresent() ? found : best;
                floor = found.isPresent() ? found.get().timestampMillis() + 1 : floor;
            }
            batches.position(batches.position() + header.sizeBytes());
            offset = floor < 0 ? bound : header.nextOffset();
        }
        return best;
    }

    private ByteBuffer readLocal(long offset, long bound) {
        try (LogSlice slice = local.read(offset, bound, SCAN_BYTES)) {
            slice.verify();
            ByteBuffer bytes = ByteBuffer.allocate(slice.sizeBytes());
            slice.read(0, bytes);
            return bytes.clear();
        } catch (IOException e) {
            throw new RejectedException(
                    ErrorCode.STORAGE_FAULT, "cannot read " + partition + ": " + e.getMessage());
        } catch (RejectedException rejection) {
            throw isRemote(offset) ? notAvailable("its tier is changing") : rejection;
        }
    }

    /** The leader epoch of an offset; -1 if it is unknown, also while the store fails. */
    int epochAt(long offset) {
        Optional<TierPointer> pointer = tier.pointer();
        if (pointer.isEmpty() || offset >= local.logStartOffset()) {
            return local.leaderEpochAt(offset);
        }
        if (offset == pointer.get().endOffset() - 1) {
            return pointer.get().lastEpoch();
        }
        try {
            return remote(offset, offset).manifest().epochAt(offset);
        } catch (RejectedException unavailable) {
            return -1;
        }
    }

    /**
     * The end of a leader epoch, as {@link PartitionLog#endOffsetForEpoch}, but also for epochs in
     * remote storage or of a mirror's source.
     */
    EpochEnd endOfEpoch(int epoch) {
        OptionalLong ofSource =
                local.mirror()
                        .map(copy ->
                                copy.endOfSourceEpoch(
                                        partition.partition(), epoch, local.logEndOffset()))
                        .orElse(OptionalLong.empty());
        if (ofSource.isPresent()) {
            return new EpochEnd(epoch, ofSource.getAsLong());
        }
        EpochEnd own = local.endOffsetForEpoch(epoch);
        if (own.leaderEpoch() >= 0) {
            return own;
        }
        TierPointer pointer = tier.pointer().orElse(null);
        if (pointer == null || pointer.isEmpty() || pointer.startOffset() >= own.endOffset()) {
            return own;
        }
        if (pointer.lastEpoch() >= 0 && epoch >= pointer.lastEpoch()) {
            return new EpochEnd(pointer.lastEpoch(), own.endOffset());
        }
        long start = pointer.startOffset();
        Manifest manifest = remote(start, start).manifest();
        long end = Math.max(start, manifest.endOfEpoch(epoch).orElse(own.endOffset()));
        return new EpochEnd(end > start ? manifest.epochAt(end - 1) : -1, end);
    }
}
