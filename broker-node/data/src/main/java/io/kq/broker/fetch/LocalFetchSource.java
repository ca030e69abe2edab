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
 * Reads a partition from its replica on this node. What is hot is read by the drain; what may have
 * to come from the disk is first read, and its CRCs checked, on a background thread, and then is
 * hot.
 */
final class LocalFetchSource implements CreditedSource, PartitionWatcher {

    /** Who goes on reading from the disk gets so much at once: each read costs a hand-off. */
    private static final int COLD_BYTES = 1 << 20;

    private final ReadReplica replica;
    private final FetchTarget target;
    private final ReadStep start;
    private final FetchSink sink;
    private final Runnable wake;
    private final ReadThreads background;
    private final UnpackBudget budget;
    private final UnpackTurn turn;

    // Of the drain.
    private long offset;
    private @Nullable PlainCursor cursor;

    /** Of the budget, for the cursor's copy of its slice. */
    private UnpackBudget.Copy reservedCopy = () -> {};

    /** Starts with a large batch, and waits for the {@link #turn}. It holds no heap. */
    private @Nullable LogSlice deferred;

    private @Nullable ColdRead coldRead;

    /** Read, checked, and not all sent. */
    private @Nullable SlicePieces cold;

    /** How much the next cold read is to bring; 0: as much as is sent at a time. */
    private int coldBytes;

    /** There is a damaged batch ahead: those before it are sent one by one. */
    private volatile boolean nearDamage;

    /** The last read found its records still being downloaded, and nothing has happened since. */
    private volatile boolean downloading;

    private volatile @Nullable RejectedException resigned;

    private LocalFetchSource(
            ReadReplica replica,
            FetchTarget target,
            FetchSink sink,
            Runnable wake,
            ReadThreads background,
            UnpackBudget budget,
            Executor unpackers) {
        this.budget = budget;
        this.turn = new UnpackTurn(unpackers, wake);
        this.replica = replica;
        this.target = target;
        this.start = new LocalRead(target, replica).step();
        this.sink = sink;
        this.wake = wake;
        this.background = background;
        this.offset = target.offset();
    }

    /**
     * A source that is woken for as long as it is not closed. The caller has checked the target's
     * position.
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
        resigned = reason;
        wake.run();
    }

    @Override
    public boolean hasNext() {
        if (deferred != null) {
            return !turn.isWaiting();
        }
        ColdRead reading = coldRead;
        if (reading != null) {
            return reading.isDone();
        }
        return cursor != null
                || cold != null
                || resigned != null
                || (!downloading && (offset < readableEnd() || isStale()));
    }

    private boolean isStale() {
        return replica.source() == ReadSource.STALE;
    }

    /**
     * Waiting here would hide the outage, and keep the consumer from a leader that it can reach.
     */
    private RejectedException exhausted() {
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

    /** The records from here on are read and unpacked again. */
    @Override
    public void pause() {
        if (isMidLargeBatch()) {
            rewind();
        }
    }

    /** Reads again from {@link #offset}. The remaining cold pieces start later, so they go too. */
    private void rewind() {
        dropCursor();
        if (cold != null) {
            cold.close();
            cold = null;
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
        // Until it is unpacked, close() releases the slice.
        deferred = slice;
        reservedCopy = budget.reserveCopy(slice.sizeBytes());
        PlainCursor unpacked = PlainCursor.unpack(budget, slice, offset, turn::isGranted);
        cursor = unpacked;
        if (unpacked.endedEarly()) {
            dropCursor();
            turn.request();
            return 0;
        }
        deferred = null;
        slice.close();
        return sendPlain(unpacked, creditBytes);
    }

    /** Null until this thread may unpack it. */
    private @Nullable LogSlice takeDeferred() {
        if (turn.isGranted()) {
            return deferred;
        }
        if (!turn.isWaiting()) {
            turn.request();
        }
        return null;
    }

    /** What is to be sent next, or null if there is nothing yet. */
    private @Nullable LogSlice nextSlice(long creditBytes) {
        int bytesMax = (int) Math.min(pieceBytesMax(), creditBytes);
        ColdRead reading = coldRead;
        if (reading != null) {
            if (!reading.isDone()) {
                return null;
            }
            coldRead = null;
            LogSlice read = reading.take();
            if (read.sizeBytes() <= bytesMax) {
                return read;
            }
            cold = new SlicePieces(read);
        }
        if (cold != null) {
            return nextPiece(cold, bytesMax);
        }
        RejectedException over = resigned;
        if (over != null) {
            throw over;
        }
        if (offset >= readableEnd()) {
            if (isStale()) {
                throw exhausted();
            }
            return null;
        }
        ReadStep step = start.at(offset);
        if (step.isInMemory()) {
            return read(step, bytesMax);
        }
        readCold(step, nearDamage ? 1 : Math.max(coldBytes, bytesMax));
        coldBytes = COLD_BYTES;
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

    /** In the drain if the step is in memory, else on a background thread. */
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
            nearDamage = true;
        }
        return step.withoutAborted(verified);
    }

    private LogSlice nextPiece(SlicePieces pieces, int bytesMax) {
        try {
            LogSlice piece = pieces.next(bytesMax);
            if (!pieces.hasNext()) {
                pieces.close();
                cold = null;
            }
            return piece;
        } catch (IOException e) {
            throw start.unreadable(e);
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
