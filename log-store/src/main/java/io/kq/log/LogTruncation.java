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

/** Truncates a log. The caller holds both the sync lock and the append lock. */
record LogTruncation(
        Path directory,
        StoreServices services,
        LogContents contents,
        LogSyncer syncer,
        PartitionIndex index,
        ReplicaLog.Checkpointing checkpointing) {

    /**
     * Truncates at the start of a batch. The recovery point is lowered first, so that a crash in
     * between leaves a torn tail and not apparent corruption.
     *
     * @return the producer state at the new log end
     */
    ProducerTable cutAt(LogTail point) throws IOException {
        long end = point.endOffset();
        SegmentList segments = contents.segments();
        int keptCount = segments.floorIndex(end);
        if (point.positionBytes() > 0 || keptCount == 0) {
            keptCount++;
        }
        SegmentList remaining = segments.first(keptCount);
        Invariant.check(
                point.positionBytes() == 0
                        || (point.segmentBaseOffset() == remaining.last().baseOffset()
                                && point.positionBytes() < remaining.last().sizeBytes()),
                "the truncation point %s is outside %s",
                point,
                remaining.last().path());
        LogRecovery replayer =
                new LogRecovery(services.openFiles(), directory, services.clock().epochMillis());
        syncer.prepareTruncation(end);
        Segment replayStart = replayer.replayFrom(remaining);
        // The log start offset may be inside a placeholder (an empty batch left by compaction) that
        // is removed whole, and then has to move back. No deleted record reappears, because a
        // placeholder has none.
        contents.logStartOffset(Math.min(contents.logStartOffset(), end));
        syncer.lowerTo(
                replayStart,
                new RejectedException(
                        ErrorCode.STORAGE_FAULT,
                        "the log was truncated at " + end + " before the data was flushed"));
        contents.compactedTo(Math.min(contents.compactedTo(), end));
        checkpointing.write();
        contents.onTruncationStart();
        truncateFiles(segments, keptCount, point);
        syncer.syncTruncation(remaining.last());
        contents.segments(remaining);
        contents.onTruncationEnd();
        RecoveredLog replayed =
                replayer.replay(remaining, replayStart, end, contents.tail().maxTimestampMillis());
        contents.tail(replayed.tail());
        index.cut(end);
        return replayed.producers();
    }

    private void truncateFiles(SegmentList segments, int keptCount, LogTail point)
            throws IOException {
        for (int i = segments.all().size() - 1; i >= keptCount; i--) {
            Segment removed = segments.all().get(i);
            removed.file().discard();
            services.openFiles().files().delete(removed.path());
        }
        Segment last = segments.all().get(keptCount - 1);
        last.unseal();
        if (point.segmentBaseOffset() == last.baseOffset()) {
            last.truncate(point.positionBytes());
        }
    }
}
