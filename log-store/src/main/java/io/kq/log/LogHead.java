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
 * The start of a log at which it shrinks. In this order, so that a crash anywhere leaves what the
 * next opening can finish: the recovery point moves on to the log's end; the new start is written
 * down durably; it is published to readers; the files go, oldest first. One change at a time, with
 * syncs held off and appends going on. Any thread, blocking.
 */
final class LogHead {

    private static final Logger LOG = LoggerFactory.getLogger(LogHead.class);

    private final Path directory;
    private final StoreServices services;
    private final LogContents contents;
    private final SegmentChoice choice;
    private final LogWriter writer;
    private final LogSyncer syncer;
    private final ReplicaLog.Checkpointing checkpointing;

    LogHead(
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

    /** {@link PartitionLog#retain} */
    long retain(RetentionPolicy policy, long upperBound, long nowMillis) {
        exclusively(() -> deleteOldest(policy, upperBound, nowMillis));
        return contents.logStartOffset();
    }

    /** {@link PartitionLog#beginAt}, and {@link LogTiering#beginAt} if the producers are known. */
    void beginAt(long startOffset, Optional<ProducerSnapshot> producers) {
        ProducerTable table =
                ProducerTable.from(producers.orElse(ProducerSnapshot.unknownAt(startOffset)));
        try {
            syncer.exclusively(
                    () ->
                            writer.beginAt(
                                    startOffset, table, () -> writeBegin(startOffset, producers)));
        } catch (IOException e) {
            throw services.disk().failed(StorageFaultException.of("begin", directory, e));
        }
    }

    private void writeBegin(long startOffset, Optional<ProducerSnapshot> producers)
            throws IOException {
        if (producers.isPresent()) {
            syncer.keep(producers.get());
        }
        PartitionCheckpoint before = syncer.checkpoint();
        syncer.beginsAt(startOffset);
        try {
            checkpointing.write();
        } catch (IOException e) {
            syncer.beginsWhere(before);
            throw e;
        }
        syncer.reached(startOffset);
    }

    /** {@link PartitionLog#deleteRecords} */
    long deleteRecords(long beforeOffset) {
        exclusively(
                () -> {
                    long start = contents.logStartOffset();
                    long end = contents.tail().endOffset();
                    if (beforeOffset > end) {
                        throw LogReader.outOfRange(beforeOffset, start, end);
                    }
                    if (beforeOffset > start) {
                        moveTo(beforeOffset);
                        freeActiveSegment();
                    }
                });
        return contents.logStartOffset();
    }

    /**
     * An active segment without a live record would stay on the disk until the next append, which a
     * quiet topic never gets. This is how retention frees it on a follower.
     */
    private void freeActiveSegment() {
        LogTail tail = contents.tail();
        if (contents.logStartOffset() < tail.endOffset() || tail.positionBytes() == 0) {
            return;
        }
        try {
            if (rolled(tail, services.clock().epochMillis())) {
                moveTo(tail.endOffset());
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
        if (count > 0 && count == segments.all().size() && !rolled(tail, nowMillis)) {
            count--;
        }
        count = withProducersKept(contents.segments(), count);
        if (count > 0) {
            long kept = contents.segments().all().get(count).baseOffset();
            Invariant.check(
                    kept <= upperBound,
                    "retention would delete up to %d, beyond %d",
                    kept,
                    upperBound);
            moveTo(Math.max(kept, contents.logStartOffset()));
        }
    }

    /**
     * Begins an empty segment in place of one that goes whole. False if that is not possible now:
     * something was appended meanwhile, or the disk takes nothing.
     */
    private boolean rolled(LogTail tail, long nowMillis) throws IOException {
        try {
            Optional<LogWriter.Roll> roll = writer.rollAt(tail.endOffset(), nowMillis);
            if (roll.isPresent()) {
                syncer.syncAndKeep(roll.get());
            }
            return roll.isPresent();
        } catch (RejectedException e) {
            LOG.debug("Could not roll the active segment for deletion directory={}", directory, e);
            return false;
        }
    }

    /** The first segment that stays has to tell which producers there were before it. */
    private int withProducersKept(SegmentList segments, int wanted) throws IOException {
        int count = wanted;
        while (count > 0 && !syncer.keepsProducersAt(segments.all().get(count).baseOffset())) {
            count--;
        }
        return count;
    }

    private void moveTo(long logStartOffset) throws IOException {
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
        int count = withProducersKept(before, wholeSegmentsBelow(logStartOffset, before));
        writer.dropFirst(count, logStartOffset);
        if (count > 0) {
            free(before.all().subList(0, count), before.all().get(count).baseOffset());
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

    /** What fails here is done at the next opening: nothing of it can be read any more. */
    private void free(List<Segment> gone, long firstKept) {
        Invariant.check(
                firstKept <= contents.logStartOffset(),
                "the segments before %d have records from the log start %d on",
                firstKept,
                contents.logStartOffset());
        writer.forgetIndexBelow(firstKept);
        try {
            for (Segment segment : gone) {
                segment.file().discard();
                services.openFiles().files().delete(segment.path());
            }
            syncer.forgetBelow(firstKept);
        } catch (IOException e) {
            LOG.warn("Could not remove deleted segments from disk directory={}", directory, e);
        }
    }
}
