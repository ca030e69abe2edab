package io.kq.log;

import io.kq.log.io.StorageFaultException;
import io.kq.log.layout.PartitionCheckpoint;
import io.kq.log.producer.ProducerSnapshot;
import io.kq.log.producer.ProducerTable;
import io.kq.log.retention.RetentionPolicy;
import io.kq.log.segment.LogContents;
import io.kq.log.segment.LogTail;
import io.kq.log.segment.Segment;
import io.kq.log.segment.SegmentList;
import io.kq.protocol.RejectedException;
import io.kq.runtime.Invariant;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Advances a log's start offset and deletes the segments below it, for retention and {@code
 * deleteRecords}. It also restarts an empty log at a later offset.
 *
 * <p>A deletion syncs the log, checkpoints the new start offset, publishes it to readers, and then
 * deletes the files, oldest first. In that order, recovery can finish it after a crash at any
 * point. Methods block and may run on any thread. They hold the sync lock, so one change runs at a
 * time, while appends continue.
 */
final class LogStartAdvancer {

    private static final Logger LOG = LoggerFactory.getLogger(LogStartAdvancer.class);

    private final Path directory;
    private final StoreServices services;
    private final LogContents contents;

    /** Applies retention and compaction policies to the segments. */
    private final SegmentChoice choice;

    private final LogWriter writer;
    private final LogSyncer syncer;
    private final ReplicaLog.Checkpointing checkpointing;

    LogStartAdvancer(
            Path directory,
            StoreServices services,
            LogContents contents,
            SegmentChoice choice,
            LogWriter writer,
            LogSyncer syncer,
            ReplicaLog.Checkpointing checkpointing) {
        this.directory = directory;
        this.services = services;
        this.contents = contents;
        this.choice = choice;
        this.writer = writer;
        this.syncer = syncer;
        this.checkpointing = checkpointing;
    }

    /** Implements {@link PartitionLog#retain}. */
    long retain(RetentionPolicy policy, long upperBound, long nowMillis) {
        exclusively(() -> deleteOldest(policy, upperBound, nowMillis));
        return contents.logStartOffset();
    }

    /**
     * Implements {@link PartitionLog#beginAt}, and {@link LogTiering#beginAt} if there is a
     * producer snapshot.
     */
    void beginAt(long startOffset, Optional<ProducerSnapshot> producers) {
        ProducerTable table =
                ProducerTable.from(producers.orElse(ProducerSnapshot.unknownAt(startOffset)));
        try {
            syncer.exclusively(() ->
                    writer.beginAt(
                            startOffset, table, () -> checkpointNewStart(startOffset, producers)));
        } catch (IOException e) {
            throw services.disk().failed(StorageFaultException.of("begin", directory, e));
        }
    }

    private void checkpointNewStart(long startOffset, Optional<ProducerSnapshot> producers)
            throws IOException {
        if (producers.isPresent()) {
            syncer.keep(producers.get());
        }
        PartitionCheckpoint before = syncer.checkpoint();
        syncer.beginsAt(startOffset);
        try {
            checkpointing.write();
        } catch (IOException e) {
            syncer.restoreCheckpoint(before);
            throw e;
        }
        syncer.reached(startOffset);
    }

    /** Implements {@link PartitionLog#deleteRecords}. */
    long deleteRecords(long beforeOffset) {
        exclusively(() -> {
            long start = contents.logStartOffset();
            long end = contents.tail().endOffset();
            if (beforeOffset > end) {
                throw LogReader.outOfRange(beforeOffset, start, end);
            }
            if (beforeOffset > start) {
                advanceLogStart(beforeOffset);
                freeActiveSegment();
            }
        });
        return contents.logStartOffset();
    }

    /**
     * Rolls and deletes the active segment if all its records are below the log start. Otherwise it
     * would stay on disk for as long as the topic is idle. This is how retention frees it on a
     * follower.
     */
    private void freeActiveSegment() {
        LogTail tail = contents.tail();
        if (contents.logStartOffset() < tail.endOffset() || tail.positionBytes() == 0) {
            return;
        }
        try {
            if (tryRoll(tail, services.clock().epochMillis())) {
                advanceLogStart(tail.endOffset());
            }
        } catch (IOException | RejectedException e) {
            LOG.warn("Could not remove deleted records from disk directory={}", directory, e);
        }
    }

    private void exclusively(LogSyncer.Work work) {
        try {
            syncer.exclusively(work);
        } catch (IOException e) {
            throw services.disk().failed(StorageFaultException.of("delete in", directory, e));
        }
    }

    private void deleteOldest(RetentionPolicy policy, long upperBound, long nowMillis)
            throws IOException {
        LogTail tail = contents.tail();
        SegmentList segments = contents.segments();
        int count = choice.countToDelete(policy, segments, tail.endOffset(), upperBound, nowMillis);
        if (count > 0 && count == segments.all().size() && !tryRoll(tail, nowMillis)) {
            count--;
        }
        count = limitByProducerSnapshot(contents.segments(), count);
        if (count > 0) {
            long kept = contents.segments().all().get(count).baseOffset();
            Invariant.check(
                    kept <= upperBound,
                    "retention would delete up to %d, beyond %d",
                    kept,
                    upperBound);
            advanceLogStart(Math.max(kept, contents.logStartOffset()));
        }
    }

    /**
     * Rolls an empty segment, so that the active one can be deleted. Returns false if records were
     * appended after {@code tail}, or if the log or the disk rejects writes.
     */
    private boolean tryRoll(LogTail tail, long nowMillis) throws IOException {
        try {
            Optional<LogWriter.Roll> roll = writer.rollAt(tail.endOffset(), nowMillis);
            if (roll.isPresent()) {
                syncer.syncAndSnapshot(roll.get());
            }
            return roll.isPresent();
        } catch (RejectedException e) {
            LOG.debug("Could not roll the active segment for deletion directory={}", directory, e);
            return false;
        }
    }

    /**
     * Lowers the number of segments to delete until the first remaining one has a producer
     * snapshot. Without it, recovery could not rebuild the state of earlier producers.
     */
    private int limitByProducerSnapshot(SegmentList segments, int wanted) throws IOException {
        int count = wanted;
        while (count > 0 && !syncer.hasProducerSnapshotAt(segments.all().get(count).baseOffset())) {
            count--;
        }
        return count;
    }

    private void advanceLogStart(long logStartOffset) throws IOException {
        syncer.sync();
        Invariant.check(
                contents.logStartOffset() <= logStartOffset
                        && logStartOffset <= syncer.durableEndOffset(),
                "the log start would move from %d to %d in a log synced up to %d",
                contents.logStartOffset(),
                logStartOffset,
                syncer.durableEndOffset());
        syncer.startsAt(logStartOffset);
        try {
            checkpointing.write();
        } catch (IOException e) {
            syncer.startsAt(contents.logStartOffset());
            throw e;
        }
        SegmentList before = contents.segments();
        int count = limitByProducerSnapshot(before, wholeSegmentsBelow(logStartOffset, before));
        writer.dropFirst(count, logStartOffset);
        if (count > 0) {
            deleteSegments(before.all().subList(0, count), before.all().get(count).baseOffset());
        }
        LOG.info(
                "Advanced log start offset directory={} logStartOffset={} segmentsDeleted={}",
                directory,
                logStartOffset,
                count);
    }

    private static int wholeSegmentsBelow(long logStartOffset, SegmentList segments) {
        return Math.max(0, segments.floorIndex(logStartOffset));
    }

    /**
     * Deletes segments that readers no longer see. Recovery deletes what a failure leaves behind.
     */
    private void deleteSegments(List<Segment> segmentsToDelete, long firstKept) {
        Invariant.check(
                firstKept <= contents.logStartOffset(),
                "the segments before %d have records from the log start %d on",
                firstKept,
                contents.logStartOffset());
        writer.forgetIndexBelow(firstKept);
        try {
            for (Segment segment : segmentsToDelete) {
                segment.file().discard();
                services.openFiles().files().delete(segment.path());
            }
            syncer.forgetBelow(firstKept);
        } catch (IOException e) {
            LOG.warn("Could not remove deleted segments from disk directory={}", directory, e);
        }
    }
}
