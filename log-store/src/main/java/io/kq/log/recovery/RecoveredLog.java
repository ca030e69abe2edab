package io.kq.log.recovery;

import io.kq.log.producer.ProducerTable;
import io.kq.log.segment.LogTail;
import io.kq.log.segment.SegmentList;
import java.nio.file.Path;
import java.util.List;

/**
 * A log as it is once opened.
 *
 * @param logStartOffset first record that still exists
 * @param compactedTo records below it are compacted
 * @param tail where it ends
 * @param durable everything before it is known to be on the disk
 * @param startInferred no checkpoint has {@code logStartOffset}: the oldest segment gave it
 */
public record RecoveredLog(
        SegmentList segments,
        long logStartOffset,
        long compactedTo,
        LogTail tail,
        LogTail durable,
        ProducerTable producers,
        RecoveryReport report,
        boolean startInferred) {

    public RecoveredLog {
        if (!segments.isEmpty()) {
            tail.checkAtEndOf(segments.last());
        }
    }

    RecoveredLog(
            SegmentList segments,
            long logStartOffset,
            long compactedTo,
            LogTail tail,
            LogTail durable,
            ProducerTable producers,
            RecoveryReport report) {
        this(segments, logStartOffset, compactedTo, tail, durable, producers, report, false);
    }

    RecoveredLog withSavedStart(long offset) {
        return new RecoveredLog(
                segments,
                logStartOffset,
                compactedTo,
                tail,
                durable,
                producers,
                report,
                logStartOffset > offset);
    }

    RecoveredLog withDisplaced(List<Path> files) {
        return new RecoveredLog(
                segments,
                logStartOffset,
                compactedTo,
                tail,
                durable,
                producers,
                report.withDisplaced(files),
                startInferred);
    }

    RecoveredLog withCompactedTo(long offset) {
        return new RecoveredLog(
                segments,
                logStartOffset,
                Math.min(offset, tail.endOffset()),
                tail,
                durable,
                producers,
                report,
                startInferred);
    }
}
