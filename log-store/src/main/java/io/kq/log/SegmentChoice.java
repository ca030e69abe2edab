package io.kq.log;

import io.kq.log.compaction.CompactableSegment;
import io.kq.log.compaction.CompactionPolicy;
import io.kq.log.compaction.DirtyRange;
import io.kq.log.compaction.TombstoneSchedule;
import io.kq.log.index.PartitionIndex;
import io.kq.log.retention.RetentionPolicy;
import io.kq.log.retention.SegmentFacts;
import io.kq.log.segment.LogContents;
import io.kq.log.segment.Segment;
import io.kq.log.segment.SegmentList;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Describes a log's segments to a {@link RetentionPolicy} or a {@link CompactionPolicy}, which
 * chooses those to delete or compact. Timestamps are read only when the policy asks for them. Runs
 * on any thread, and blocks.
 */
final class SegmentChoice {

    private final LogContents contents;
    private final LogReader reader;
    private final GuardedReads reads;
    private final PartitionIndex index;

    SegmentChoice(
            LogContents contents, LogReader reader, GuardedReads reads, PartitionIndex index) {
        this.contents = contents;
        this.reader = reader;
        this.reads = reads;
        this.index = index;
    }

    /**
     * Returns how many of the oldest segments the policy deletes.
     *
     * @param logEndOffset the end offset of the last of {@code segments}
     */
    int countToDelete(
            RetentionPolicy policy,
            SegmentList segments,
            long logEndOffset,
            long upperBound,
            long nowMillis) {
        List<SegmentFacts> facts = new ArrayList<>();
        for (int i = 0; i < segments.all().size(); i++) {
            int at = i;
            facts.add(
                    new SegmentFacts(
                            segments.endOffset(i, logEndOffset),
                            segments.all().get(i).sizeBytes(),
                            () -> newestTimestamp(segments, at)));
        }
        long start = contents.logStartOffset();
        return reads.runGuarded(damageHandler -> {
            try {
                return policy.countToDelete(facts, start, upperBound, nowMillis);
            } catch (UncheckedIOException e) {
                throw e.getCause();
            }
        });
    }

    /**
     * Describes the current segments, for a policy that is applied elsewhere.
     *
     * @param byArrival whether to cap each segment's timestamp at its file's modification time
     */
    List<SegmentFacts> facts(boolean byArrival) {
        long logEndOffset = contents.tail().endOffset();
        SegmentList segments = contents.segments();
        List<SegmentFacts> facts = new ArrayList<>();
        for (int i = 0; i < segments.all().size(); i++) {
            int at = i;
            facts.add(
                    new SegmentFacts(
                            segments.endOffset(i, logEndOffset),
                            segments.all().get(i).sizeBytes(),
                            () ->
                                    reads.runGuarded(damageHandler ->
                                            readTimestamp(segments, at, byArrival))));
        }
        return facts;
    }

    private long readTimestamp(SegmentList segments, int at, boolean byArrival) throws IOException {
        long newest = reader.newestTimestamp(segments, at, index);
        if (newest >= 0 && !byArrival) {
            return newest;
        }
        long written = Files.getLastModifiedTime(segments.all().get(at).path()).toMillis();
        return newest >= 0 ? Math.min(newest, written) : written;
    }

    /**
     * Returns the range that the policy would compact now.
     *
     * @param upperBound segments that end after it are excluded
     * @param withActive whether to treat the active segment as sealed
     */
    Optional<DirtyRange> dirtyRange(
            CompactionPolicy policy,
            TombstoneSchedule tombstones,
            boolean withActive,
            long upperBound,
            long nowMillis) {
        SegmentList segments = contents.segments();
        long logEndOffset = contents.tail().endOffset();
        int count = segments.all().size() - (withActive ? 0 : 1);
        List<CompactableSegment> sealed = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            int at = i;
            Segment segment = segments.all().get(i);
            sealed.add(
                    new CompactableSegment(
                            segment.baseOffset(),
                            segments.endOffset(i, logEndOffset),
                            segment.sizeBytes(),
                            () -> newestTimestamp(segments, at),
                            () -> oldestTimestamp(segment),
                            tombstones.dueMillisOf(
                                    segment.baseOffset(), segment.generation() > 0)));
        }
        long compactedTo = contents.compactedTo();
        return reads.runGuarded(damageHandler -> {
            try {
                return policy.dirtyRange(sealed, compactedTo, upperBound, nowMillis);
            } catch (UncheckedIOException e) {
                throw e.getCause();
            }
        });
    }

    /**
     * Returns the segment's first timestamp, or its start time if that is earlier or there is none.
     */
    private static long oldestTimestamp(Segment segment) {
        try {
            long oldest = LogReader.oldestTimestamp(segment);
            return oldest < 0 ? segment.startedMillis() : Math.min(oldest, segment.startedMillis());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /**
     * Returns the segment's largest timestamp, or its file's modification time if there is none.
     */
    private long newestTimestamp(SegmentList segments, int at) {
        try {
            return readTimestamp(segments, at, /* byArrival= */ false);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
