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
 * The cursor over one log of the scrubber, the background task that looks for corruption. It checks
 * the structure and CRC of the batches, a few megabytes per step, up to the offset that was durable
 * when the scan began. It holds no lock or file between steps, and continues after retention,
 * compaction and truncation. Not thread-safe; steps block.
 */
public final class LogScan {

    private static final int STEP_BYTES = 4 << 20;

    private final LogContents contents;
    private final LogWriter writer;
    private final GuardedReads reads;
    private final long endOffset;

    /**
     * The next batch to check. Its position is valid only for {@link #segment} and {@link
     * #truncationsAtSeek}.
     */
    private LogTail next;

    private @Nullable Segment segment;
    private int truncationsAtSeek;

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

    /**
     * Whether the scan has reached its end, or the log is closed, deleted, quarantined or out of
     * service.
     */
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
     * Checks the next batches, and changes nothing in the log.
     *
     * @return corruption that two consecutive reads have found; the scan does not move past it
     * @throws IOException if a file cannot be opened, which says nothing about its data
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

    /**
     * Quarantines the replica for the corruption that {@link #step} has just found, as a failed
     * read would, so that it is fetched again.
     */
    public void quarantine(Damage damage) {
        RejectedException _ = reads.damaged(damage, truncationsAtSeek);
    }

    /** Returns the segment to check next, or null while there is nothing to read. */
    private @Nullable Segment seek() {
        int truncationsNow = contents.truncationCounter();
        SegmentList segments = contents.segments();
        if (isDone() || segments.isEmpty() || contents.isBeingTruncated()) {
            return null;
        }
        Segment found = segments.all().get(Math.max(0, segments.floorIndex(firstUnchecked())));
        if (found != segment || truncationsNow != truncationsAtSeek) {
            segment = found;
            truncationsAtSeek = truncationsNow;
            next = LogTail.empty(found.baseOffset()).rolled();
        }
        return found;
    }

    private boolean isUnchanged(Segment checked) {
        return isInService()
                && contents.truncationCounter() == truncationsAtSeek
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

    /**
     * Checks one step's batches. Returns the problem with the batch at which it stopped, or null.
     */
    private @Nullable String advance(Segment current, UncachedReader reader) throws IOException {
        // Read the list before the size: if the list shows the segment as sealed, its size is
        // final.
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
