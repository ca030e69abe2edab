package io.kq.broker.fetch;

import io.kq.broker.partition.PartitionWatcher;
import io.kq.broker.partition.ReadReplica;
import io.kq.broker.partition.ReadSource;
import io.kq.broker.partition.Watermarks;
import io.kq.broker.stream.ColdRead;
import io.kq.broker.stream.CreditedSource;
import io.kq.log.slice.LogSlice;
import io.kq.log.slice.PendingSlice;
import io.kq.log.slice.SlicePieces;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.record.BatchRecord;
import io.kq.protocol.record.UnpackBudget;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/**
 * Serves one subscription of a fetch stream from a replica on this node.
 *
 * <p>The thread that drains the session reads and sends hot data, which is in the page cache. Cold
 * data may have to come from the disk, so a background thread first loads it and checks its CRCs.
 * For the plain format, a large batch is decompressed only on a thread that {@link
 * DecompressionHandoff} provides.
 *
 * <p>Non-volatile state is confined to the draining thread. The watcher callbacks run on any
 * thread, and only set a volatile field and wake the session.
 */
final class LocalFetchSource implements CreditedSource, PartitionWatcher {

    /**
     * The minimum size of a subscription's cold reads after the first. It is large because each
     * read costs a hand-off between threads.
     */
    private static final int COLD_READ_BYTES = 1 << 20;

    private final ReadReplica replica;
    private final FetchTarget target;
    private final ReadStep initialStep;
    private final FetchSink sink;
    private final Runnable wake;
    private final ReadThreads background;
    private final UnpackBudget budget;

    /** Moves the subscription to a thread that may decompress large batches. */
    private final DecompressionHandoff handoff;

    // The non-volatile fields below are confined to the thread that drains the session.
    private long offset;
    private @Nullable PlainCursor cursor;

    /** The memory reserved for the cursor's copy of its slice. */
    private UnpackBudget.Copy reservedCopy = () -> {};

    /** A slice that starts with a large batch and waits for {@link #handoff}. It holds no heap. */
    private @Nullable LogSlice deferred;

    /** Loads records from the disk into the page cache, on a background thread. */
    private @Nullable ColdRead coldRead;

    /** The rest of a cold read that was verified, but was too large to send at once. */
    private @Nullable SlicePieces coldRemainder;

    /**
     * The minimum size of the next cold read. It is 0 for the first, which reads only what can be
     * sent.
     */
    private int nextColdReadBytes;

    /** Whether a corrupt batch lies ahead. Cold reads then return one batch at a time. */
    private volatile boolean corruptionAhead;

    /** Whether the last read found a download in progress, and no wake-up has come since. */
    private volatile boolean downloading;

    private volatile @Nullable RejectedException resignReason;

    private LocalFetchSource(
            ReadReplica replica,
            FetchTarget target,
            FetchSink sink,
            Runnable wake,
            ReadThreads background,
            UnpackBudget budget,
            Executor unpackers) {
        this.budget = budget;
        this.handoff = new DecompressionHandoff(unpackers, wake);
        this.replica = replica;
        this.target = target;
        this.initialStep = new LocalRead(target, replica).step();
        this.sink = sink;
        this.wake = wake;
        this.background = background;
        this.offset = target.offset();
    }

    /**
     * Opens a source that watches the replica until it is closed. The caller has already checked
     * the target's position.
     *
     * @throws RejectedException NOT_LEADER
     */
    static LocalFetchSource open(
            ReadReplica replica,
            FetchTarget target,
            FetchSink sink,
            Runnable wake,
            ReadThreads background,
            UnpackBudget budget,
            Executor unpackers) {
        LocalFetchSource source =
                new LocalFetchSource(replica, target, sink, wake, background, budget, unpackers);
        replica.addWatcher(source);
        return source;
    }

    @Override
    public void onAdvanced() {
        downloading = false;
        wake.run();
    }

    @Override
    public void onResigned(RejectedException reason) {
        resignReason = reason;
        wake.run();
    }

    @Override
    public boolean hasNext() {
        if (deferred != null) {
            return !handoff.isWaiting();
        }
        ColdRead inProgress = coldRead;
        if (inProgress != null) {
            return inProgress.isDone();
        }
        return cursor != null
                || coldRemainder != null
                || resignReason != null
                || (!downloading && (offset < readableEnd() || isStale()));
    }

    private boolean isStale() {
        return replica.source() == ReadSource.STALE;
    }

    /**
     * The error of a stale replica that has sent all that it knows to be committed. Waiting instead
     * would hide the outage, and keep the consumer from trying a leader that it can reach.
     */
    private RejectedException staleReplicaError() {
        return new RejectedException(
                ErrorCode.QUORUM_LOST,
                "the metadata quorum is unreachable, and this replica of "
                        + replica.partition()
                        + " knows of no committed records from offset "
                        + offset
                        + " on");
    }

    private long readableEnd() {
        return replica.reads().readableEnd(target.isolation());
    }

    @Override
    public boolean isMidBatch() {
        return cursor != null;
    }

    @Override
    public boolean isMidLargeBatch() {
        return cursor != null && cursor.isLarge();
    }

    /** Drops a large batch. Its unsent records are read and decompressed again later. */
    @Override
    public void pause() {
        if (isMidLargeBatch()) {
            rewind();
        }
    }

    /**
     * Drops buffered data, so that the next read starts at {@link #offset}. The rest of a cold read
     * starts after that offset, so it is dropped too.
     */
    private void rewind() {
        dropCursor();
        if (coldRemainder != null) {
            coldRemainder.close();
            coldRemainder = null;
        }
    }

    @Override
    public long sendNext(long creditBytes) {
        if (cursor != null) {
            return sendPlain(cursor, creditBytes);
        }
        LogSlice slice = deferred == null ? nextSlice(creditBytes) : takeDeferred();
        if (slice == null || slice instanceof PendingSlice) {
            return 0;
        }
        if (target.form() == FetchTarget.Form.PACKED) {
            long used = slice.sizeBytes();
            offset = slice.nextOffset();
            sink.packed(target, slice, replica.reads().watermarks());
            return used;
        }
        // Keep the slice in a field until it is decompressed, so that close() releases it.
        deferred = slice;
        reservedCopy = budget.reserveCopy(slice.sizeBytes());
        PlainCursor unpacked = PlainCursor.unpack(budget, slice, offset, handoff::isGranted);
        cursor = unpacked;
        if (unpacked.endedEarly()) {
            dropCursor();
            handoff.request();
            return 0;
        }
        deferred = null;
        slice.close();
        return sendPlain(unpacked, creditBytes);
    }

    /** Returns the deferred slice, or null until the calling thread may decompress it. */
    private @Nullable LogSlice takeDeferred() {
        if (handoff.isGranted()) {
            return deferred;
        }
        if (!handoff.isWaiting()) {
            handoff.request();
        }
        return null;
    }

    /** Returns the next slice to send, or null if none is ready. */
    private @Nullable LogSlice nextSlice(long creditBytes) {
        int bytesMax = (int) Math.min(pieceBytesMax(), creditBytes);
        ColdRead inProgress = coldRead;
        if (inProgress != null) {
            if (!inProgress.isDone()) {
                return null;
            }
            coldRead = null;
            LogSlice read = inProgress.take();
            if (read.sizeBytes() <= bytesMax) {
                return read;
            }
            coldRemainder = new SlicePieces(read);
        }
        if (coldRemainder != null) {
            return nextPiece(coldRemainder, bytesMax);
        }
        RejectedException reason = resignReason;
        if (reason != null) {
            throw reason;
        }
        if (offset >= readableEnd()) {
            if (isStale()) {
                throw staleReplicaError();
            }
            return null;
        }
        ReadStep step = initialStep.at(offset);
        if (step.isInMemory()) {
            return read(step, bytesMax);
        }
        readCold(step, corruptionAhead ? 1 : Math.max(nextColdReadBytes, bytesMax));
        nextColdReadBytes = COLD_READ_BYTES;
        return null;
    }

    private int pieceBytesMax() {
        return Math.min(target.bytesMax(), sink.pieceBytesMax());
    }

    private void readCold(ReadStep step, int bytesMax) {
        String partition = replica.partition().toString();
        coldRead =
                background.start(
                        done -> new ColdRead(() -> read(step, bytesMax), partition, done), wake);
    }

    /**
     * Runs on the draining thread if the step is in memory, and otherwise on a background thread.
     */
    private LogSlice read(ReadStep step, int bytesMax) {
        Watermarks marks = replica.reads().watermarks();
        // Set first, because the download may end before locate returns.
        downloading = true;
        LogSlice located = step.locate(marks, bytesMax);
        if (located instanceof PendingSlice) {
            return located;
        }
        downloading = false;
        long locatedEnd = located.nextOffset();
        LogSlice verified = step.verified(located, marks, false);
        if (verified.nextOffset() < locatedEnd) {
            corruptionAhead = true;
        }
        return step.withoutAborted(verified);
    }

    private LogSlice nextPiece(SlicePieces pieces, int bytesMax) {
        try {
            LogSlice piece = pieces.next(bytesMax);
            if (!pieces.hasNext()) {
                pieces.close();
                coldRemainder = null;
            }
            return piece;
        } catch (IOException e) {
            throw initialStep.unreadable(e);
        }
    }

    private void dropCursor() {
        if (cursor != null) {
            cursor.close();
            cursor = null;
        }
        reservedCopy.release();
    }

    private long sendPlain(PlainCursor open, long creditBytes) {
        long bytesMax = open.isLarge() ? pieceBytesMax() : Math.min(pieceBytesMax(), creditBytes);
        List<BatchRecord> records = open.take((int) bytesMax);
        offset = open.nextOffset();
        if (open.endedEarly()) {
            rewind();
        } else if (open.isAtEnd()) {
            dropCursor();
        }
        // After a marker or aborted records, the consumer must still learn that it is at the end.
        return records.isEmpty() && offset < readableEnd()
                ? 0
                : sink.plain(target, records, offset, replica.reads().watermarks());
    }

    @Override
    public void close() {
        replica.removeWatcher(this);
        rewind();
        if (coldRead != null) {
            coldRead.cancel();
            coldRead = null;
        }
        if (deferred != null) {
            deferred.close();
            deferred = null;
        }
    }
}
