package io.kq.log.segment;

import io.kq.protocol.record.RecordBatchHeader;
import io.kq.runtime.Invariant;

/**
 * The state of a log that its readers see: segments, start offset and end. Any thread reads it
 * without a lock, and the log's locks serialize the writers.
 *
 * <p>An append writes the bytes to the file, then publishes the segment's size, and then the tail.
 * A reader that has read the tail therefore finds every batch below it.
 */
public final class LogContents {

    /** Oldest first. A new list is published before any tail that points into it. */
    private volatile SegmentList segments;

    /** The end of the log. An append updates it last. */
    private volatile LogTail tail;

    /**
     * The offset of the first record that is not deleted. Invariant: {@code <= tail.endOffset()}.
     */
    private volatile long logStartOffset;

    /**
     * The cleaner's checkpoint: below it, each key occurs once. It is a hint, and may be too low.
     */
    private volatile long compactedTo;

    /**
     * The truncation counter. It is incremented when a truncation begins and when it ends, like a
     * seqlock, so it is odd during one. Invalid bytes that are read during a truncation are not
     * corruption.
     */
    private volatile int truncationCounter;

    private final RecentBytes recentBytes;

    public LogContents(
            SegmentList segments,
            LogTail tail,
            long logStartOffset,
            long compactedTo,
            RecentBytes recentBytes) {
        this.recentBytes = recentBytes;
        this.segments = segments;
        this.tail = tail;
        this.logStartOffset = logStartOffset;
        this.compactedTo = compactedTo;
    }

    public SegmentList segments() {
        return segments;
    }

    public LogTail tail() {
        return tail;
    }

    public long logStartOffset() {
        return logStartOffset;
    }

    public void segments(SegmentList replaced) {
        segments = replaced;
    }

    public void tail(LogTail newValue) {
        tail = newValue;
    }

    /** Publishes a batch that was written at the tail. */
    public void appended(RecordBatchHeader batch) {
        checkContinues(batch);
        tail = tail.plus(batch);
    }

    /** Asserts that a batch belongs at the tail. */
    public void checkContinues(RecordBatchHeader batch) {
        LogTail before = tail;
        Invariant.check(
                batch.baseOffset() == before.endOffset()
                        && batch.nextOffset() > batch.baseOffset()
                        && batch.leaderEpoch() >= before.lastLeaderEpoch(),
                "%s does not continue the offsets and epochs of %s",
                batch,
                before);
        Invariant.check(logStartOffset <= before.endOffset(), "the log starts after %s", before);
    }

    public void logStartOffset(long newValue) {
        Invariant.check(newValue <= tail.endOffset(), "log start %d is after %s", newValue, tail);
        logStartOffset = newValue;
    }

    public long compactedTo() {
        return compactedTo;
    }

    public void compactedTo(long newValue) {
        compactedTo = newValue;
    }

    /** The in-memory copy of the newest batches. */
    public RecentBytes recentBytes() {
        return recentBytes;
    }

    /** The truncation counter. A changed value means that the log was truncated in between. */
    public int truncationCounter() {
        return truncationCounter;
    }

    /** Whether a truncation is in progress, so that the files may not match the segment list. */
    public boolean isBeingTruncated() {
        return truncationCounter % 2 != 0;
    }

    /** Marks the start of a truncation. The caller holds the append lock. */
    @SuppressWarnings("NonAtomicVolatileUpdate") // one writer at a time
    public void onTruncationStart() {
        truncationCounter++;
        recentBytes.clear();
    }

    /** Marks that the segment list matches the files again. The caller holds the append lock. */
    @SuppressWarnings("NonAtomicVolatileUpdate") // one writer at a time
    public void onTruncationEnd() {
        truncationCounter++;
    }
}
