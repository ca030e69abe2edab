package io.kq.log;

import io.kq.log.index.PartitionIndex;
import io.kq.log.producer.ProducerTable;
import io.kq.log.recovery.LogRecovery;
import io.kq.log.recovery.RecoveredLog;
import io.kq.log.segment.LogContents;
import io.kq.log.segment.LogTail;
import io.kq.log.segment.Segment;
import io.kq.log.segment.SegmentList;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.runtime.Invariant;
import java.io.IOException;
import java.nio.file.Path;

/** Removes the end of a log. The caller holds the locks of both the syncer and the writer. */
record LogTruncation(
        Path directory,
        StoreServices services,
        LogContents contents,
        LogSyncer syncer,
        PartitionIndex index,
        ReplicaLog.Checkpointing checkpointing) {

    /**
     * Truncates at the start of a batch. The recovery point is lowered first, so that a crash in
     * between leaves a torn tail and not apparent damage.
     *
     * @return the producers as of the new end
     */
    ProducerTable cutAt(LogTail place) throws IOException {
        long end = place.endOffset();
        SegmentList segments = contents.segments();
        int kept = segments.floorIndex(end);
        if (place.positionBytes() > 0 || kept == 0) {
            kept++;
        }
        SegmentList remaining = segments.first(kept);
        Invariant.check(
                place.positionBytes() == 0
                        || (place.segmentBaseOffset() == remaining.last().baseOffset()
                                && place.positionBytes() < remaining.last().sizeBytes()),
                "the truncation point %s is outside %s",
                place,
                remaining.last().path());
        LogRecovery replayer =
                new LogRecovery(services.openFiles(), directory, services.clock().epochMillis());
        syncer.prepareCut(end);
        Segment begin = replayer.replayFrom(remaining);
        // The log start may be inside a placeholder that is removed whole. No record reappears.
        contents.logStartOffset(Math.min(contents.logStartOffset(), end));
        syncer.lowerTo(
                begin,
                new RejectedException(
                        ErrorCode.STORAGE_FAULT,
                        "the log was truncated at " + end + " before the data was flushed"));
        contents.compactedTo(Math.min(contents.compactedTo(), end));
        checkpointing.write();
        contents.cutBegins();
        cutFiles(segments, kept, place);
        syncer.makeCutDurable(remaining.last());
        contents.segments(remaining);
        contents.cutEnds();
        RecoveredLog replayed =
                replayer.replay(remaining, begin, end, contents.tail().maxTimestampMillis());
        contents.tail(replayed.tail());
        index.cut(end);
        return replayed.producers();
    }

    private void cutFiles(SegmentList segments, int kept, LogTail place) throws IOException {
        for (int i = segments.all().size() - 1; i >= kept; i--) {
            Segment gone = segments.all().get(i);
            gone.file().discard();
            services.openFiles().files().delete(gone.path());
        }
        Segment last = segments.all().get(kept - 1);
        last.unseal();
        if (place.segmentBaseOffset() == last.baseOffset()) {
            last.truncate(place.positionBytes());
        }
    }
}
