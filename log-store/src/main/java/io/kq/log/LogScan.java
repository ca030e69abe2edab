package io.kq.log;

import io.kq.log.io.StorageFaultException;
import io.kq.log.io.UncachedReader;
import io.kq.log.recovery.Damage;
import io.kq.log.segment.BatchRules;
import io.kq.log.segment.BatchScanner;
import io.kq.log.segment.LogContents;
import io.kq.log.segment.LogTail;
import io.kq.log.segment.Segment;
import io.kq.log.segment.SegmentList;
import io.kq.protocol.RejectedException;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Checks the structure and CRC of a log's batches, a few megabytes at a time, up to where the log
 * was synced when the scan began. It holds no lock or file between steps, and carries on after
 * retention, compaction and truncation. One owner; blocking.
 */
public final class LogScan {

    private static final int STEP_BYTES = 4 << 20;

    private final LogContents contents;
    private final LogWriter writer;
    private final GuardedReads reads;
    private final long endOffset;

    /** The next batch to check. Its position holds only for {@link #segment} and {@link #cuts}. */
    private LogTail next;

    private @Nullable Segment segment;
    private int cuts;

    LogScan(
            LogContents contents,
            LogWriter writer,
            GuardedReads reads,
            long fromOffset,
            long endOffset) {
        this.contents = contents;
        this.writer = writer;
        this.reads = reads;
        this.next = LogTail.empty(fromOffset);
        this.endOffset = endOffset;
    }

    /** The offset from which a later scan would continue this one. */
    public long offset() {
        return next.endOffset();
    }

    /** Also true once the log is closed, deleted, quarantined or out of service. */
    public boolean isDone() {
        return !isInService()
                || firstUnchecked() >= Math.min(endOffset, contents.tail().endOffset());
    }

    private boolean isInService() {
        return writer.isOpen() && !writer.breaker().isTripped();
    }

    private long firstUnchecked() {
        return Math.max(offset(), contents.logStartOffset());
    }

    /**
     * Checks the next batches, and changes nothing.
     *
     * @return damage that two reads in a row have found; the scan stays before it
     * @throws IOException a file cannot be opened, which says nothing about its data
     */
    public Optional<Damage> step(UncachedReader reader) throws IOException {
        Segment current = seek();
        if (current == null) {
            return Optional.empty();
        }
        Optional<Damage> damage = check(current, reader);
        return damage.isPresent() && damage.equals(check(current, reader)) && isUnchanged(current)
                ? damage
                : Optional.empty();
    }

    /** Starts the repair of what {@link #step} has just found, as a failed read would. */
    public void quarantine(Damage damage) {
        RejectedException unused = reads.damaged(damage, cuts);
    }

    /** Null while there is nothing to read. */
    private @Nullable Segment seek() {
        int cutsNow = contents.cutCount();
        SegmentList segments = contents.segments();
        if (isDone() || segments.isEmpty() || contents.isBeingCut()) {
            return null;
        }
        Segment found = segments.all().get(Math.max(0, segments.floorIndex(firstUnchecked())));
        if (found != segment || cutsNow != cuts) {
            segment = found;
            cuts = cutsNow;
            next = LogTail.empty(found.baseOffset()).rolled();
        }
        return found;
    }

    private boolean isUnchanged(Segment checked) {
        return isInService()
                && contents.cutCount() == cuts
                && contents.segments().all().contains(checked);
    }

    private Optional<Damage> check(Segment current, UncachedReader reader) throws IOException {
        String problem;
        try {
            problem = advance(current, reader);
        } catch (NoSuchFileException missing) {
            problem = "expected a segment file, found none";
        } catch (StorageFaultException unreadable) {
            problem = unreadable.getMessage();
        }
        return Optional.ofNullable(problem)
                .map(text -> new Damage(current.path(), next.positionBytes(), text));
    }

    /** Returns what is wrong with the batch before which it stopped, if anything. */
    private @Nullable String advance(Segment current, UncachedReader reader) throws IOException {
        // In this order: the size of a sealed segment is final.
        SegmentList segments = contents.segments();
        long sizeBytes = current.sizeBytes();
        long stepEnd = next.positionBytes() + STEP_BYTES;
        BatchScanner scanner =
                new BatchScanner(
                        reader.bytesOf(current.file()),
                        next.positionBytes(),
                        sizeBytes,
                        offset(),
                        next.lastLeaderEpoch(),
                        BatchScanner.LONG_READ_BYTES);
        while (next.positionBytes() < stepEnd && offset() < endOffset && scanner.next()) {
            boolean deleted = scanner.nextOffset() <= contents.logStartOffset();
            if (!deleted && !scanner.crcMatches()) {
                return BatchRules.CRC_PROBLEM;
            }
            next = next.plus(scanner.header());
        }
        boolean leavesGap =
                next.positionBytes() == sizeBytes
                        && segments.endOffset(segments.all().indexOf(current), offset())
                                != offset();
        return leavesGap ? BatchRules.segmentProblem(offset()) : scanner.problem();
    }
}
