package io.kq.log;

import io.kq.log.compaction.CompactionPolicy;
import io.kq.log.compaction.CompactionReport;
import io.kq.log.compaction.CompactionResources;
import io.kq.log.compaction.DirtyRange;
import io.kq.log.compaction.TombstoneSchedule;
import io.kq.log.compaction.pass.CompactedLog;
import io.kq.log.compaction.pass.CompactionPass;
import io.kq.log.index.ReplacedRange;
import io.kq.log.io.LogFiles;
import io.kq.log.io.OpenFiles;
import io.kq.log.io.StorageFaultException;
import io.kq.log.layout.Replacement;
import io.kq.log.producer.AbortedBatches;
import io.kq.log.producer.AbortedTransaction;
import io.kq.log.producer.ProducerTable;
import io.kq.log.segment.LogContents;
import io.kq.log.segment.Segment;
import io.kq.log.segment.SegmentList;
import io.kq.protocol.RejectedException;
import io.kq.runtime.Invariant;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongPredicate;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs compaction passes over one log, and swaps the rewritten segments in. It runs on the caller's
 * thread, one pass at a time.
 *
 * <p>A pass reads and writes without holding the log's locks. A swap holds the sync lock, and takes
 * the append lock only to publish the new segment list. A pass swaps nothing once the log has been
 * truncated or closed.
 */
final class LogCompactor {

    private static final Logger LOG = LoggerFactory.getLogger(LogCompactor.class);

    private final Path directory;
    private final StoreServices services;
    private final LogContents contents;
    private final ReplicaTransactions transactions;

    /** Applies retention and compaction policies to the segments. */
    private final SegmentChoice choice;

    private final LogWriter writer;
    private final LogSyncer syncer;
    private final ReplicaLog.Checkpointing checkpointing;
    private final Supplier<LogConfig> config;

    /** When the log's tombstones expire. Replaced by each pass that completes. */
    private volatile TombstoneSchedule tombstones = TombstoneSchedule.UNKNOWN;

    LogCompactor(
            Path directory,
            StoreServices services,
            ReplicaTransactions transactions,
            SegmentChoice choice,
            LogSyncer syncer,
            ReplicaLog.Checkpointing checkpointing,
            Supplier<LogConfig> config) {
        this.directory = directory;
        this.services = services;
        this.contents = transactions.contents();
        this.transactions = transactions;
        this.choice = choice;
        this.writer = transactions.writer();
        this.syncer = syncer;
        this.checkpointing = checkpointing;
        this.config = config;
    }

    /** Implements {@link PartitionLog#dirtyRange}. */
    Optional<DirtyRange> dirtyRange(CompactionPolicy policy, long upperBound, long nowMillis) {
        // Rolling the active segment syncs the log, so the durable end offset is no limit then.
        return isActiveTooOld(policy, nowMillis)
                ? choice.dirtyRange(
                        policy,
                        tombstones,
                        true,
                        transactions.lastStableOffset(upperBound),
                        nowMillis)
                : sealedRange(policy, upperBound, nowMillis);
    }

    private Optional<DirtyRange> sealedRange(
            CompactionPolicy policy, long upperBound, long nowMillis) {
        long bound = Math.min(transactions.lastStableOffset(upperBound), syncer.durableEndOffset());
        return choice.dirtyRange(policy, tombstones, false, bound, nowMillis);
    }

    private boolean isActiveTooOld(CompactionPolicy policy, long nowMillis) {
        SegmentList segments = contents.segments();
        if (segments.isEmpty() || segments.last().sizeBytes() == 0) {
            return false;
        }
        Segment active = segments.last();
        return config.get().agesByTimestamp()
                ? policy.isActiveOverdue(
                        active.startedMillis(), active.firstTimestampMillis(), nowMillis)
                : policy.closesActive(active.startedMillis(), nowMillis);
    }

    /** Rolls the active segment if the pass that is due includes it. */
    private void rollActiveIfDue(CompactionPolicy policy, long upperBound, long nowMillis) {
        long end = contents.tail().endOffset();
        if (!isActiveTooOld(policy, nowMillis)
                || dirtyRange(policy, upperBound, nowMillis)
                        .filter(range -> range.toOffset() == end)
                        .isEmpty()) {
            return;
        }
        try {
            syncer.exclusively(() -> {
                // Retention may have rolled it meanwhile.
                Optional<LogWriter.Roll> roll =
                        isActiveTooOld(policy, nowMillis)
                                ? writer.rollAt(end, nowMillis)
                                : Optional.empty();
                if (roll.isPresent()) {
                    syncer.syncAndSnapshot(roll.get());
                }
            });
        } catch (IOException e) {
            throw services.disk().failed(StorageFaultException.of("write to", directory, e));
        }
    }

    /** Implements {@link PartitionLog#compact}. */
    synchronized Optional<CompactionReport> compact(
            CompactionPolicy policy, CompactionResources means, long upperBound, long nowMillis)
            throws IOException {
        int truncationsAtStart = contents.truncationCounter();
        rollActiveIfDue(policy, upperBound, nowMillis);
        Optional<DirtyRange> range = sealedRange(policy, upperBound, nowMillis);
        if (range.isEmpty()) {
            return Optional.empty();
        }
        CompactionPass pass =
                new CompactionPass(new PassView(truncationsAtStart), policy, means, nowMillis);
        CompactionReport report;
        try {
            report = pass.run(range.get());
        } catch (RuntimeException e) {
            throw writer.breaker().tripIfBug(e);
        }
        tombstones = pass.tombstones().orElse(tombstones);
        if (report.toOffset() > report.fromOffset()) {
            syncer.exclusively(() -> {
                if (contents.truncationCounter() == truncationsAtStart) {
                    contents.compactedTo(report.toOffset());
                }
            });
        }
        LOG.info(
                "Compacted directory={} fromOffset={} toOffset={} segmentsBefore={}"
                        + " segmentsAfter={} bytesBefore={} bytesAfter={} recordsRemoved={}",
                directory,
                report.fromOffset(),
                report.toOffset(),
                report.segmentsBefore(),
                report.segmentsAfter(),
                report.bytesBefore(),
                report.bytesAfter(),
                report.recordsRemoved());
        return Optional.of(report);
    }

    /**
     * Returns the index of the group's first segment, or -1 unless all are still sealed in the log.
     */
    private int indexOf(List<Segment> group) {
        SegmentList segments = contents.segments();
        int at = Collections.indexOfSubList(segments.all(), group);
        return at + group.size() < segments.all().size() ? at : -1;
    }

    /**
     * Replaces segments by their compacted version, under the sync lock. The steps are ordered so
     * that recovery can finish the swap after a crash at any point (see
     * docs/internals/log-store.md). A failure after the rename to the swap name leaves files that
     * only recovery can sort out, so it fails the data directory.
     *
     * @return false if the old segments are no longer all in the log
     */
    private boolean swapSegments(Replacement replacement, List<Segment> replaced, Segment compacted)
            throws IOException {
        int at = indexOf(replaced);
        if (at < 0) {
            return false;
        }
        checkCovers(replacement, at, replaced.size());
        syncer.sync();
        checkpointing.write();
        LogFiles files = services.openFiles().files();
        compacted.file().rename(directory.resolve(replacement.swapName()));
        try {
            files.syncDirectory(directory);
            writer.replace(at, replaced.size(), compacted);
            for (Segment segment : replaced) {
                segment.file().discard();
                files.delete(segment.path());
            }
            files.syncDirectory(directory);
            compacted.file().rename(directory.resolve(replacement.segment().fileName()));
        } catch (IOException e) {
            throw services.disk()
                    .syncFailed(StorageFaultException.of("replace segments in", directory, e));
        }
        recordSealedSize();
        return true;
    }

    /**
     * Checkpoints the new size. With a stale one, crash recovery would scan all sealed segments.
     */
    private void recordSealedSize() {
        try {
            checkpointing.write();
        } catch (IOException e) {
            // Not thrown, because the swap is complete.
            services.disk().failed(StorageFaultException.of("checkpoint", directory, e));
        }
    }

    /**
     * Asserts that the replacement's file name covers exactly the replaced segments. After a crash,
     * recovery deletes the segments that this name covers.
     */
    private void checkCovers(Replacement replacement, int first, int count) {
        List<Segment> segments = contents.segments().all();
        long from = segments.get(first).baseOffset();
        long to = segments.get(first + count).baseOffset();
        Invariant.check(
                replacement.segment().baseOffset() == from && replacement.endOffset() == to,
                "%s would replace the offsets from %d to %d",
                replacement,
                from,
                to);
    }

    /** A pass's view of the log. It stays current until the log is truncated or closed. */
    private final class PassView implements CompactedLog {

        private final int truncationsAtStart;

        PassView(int truncationsAtStart) {
            this.truncationsAtStart = truncationsAtStart;
        }

        @Override
        public Path directory() {
            return directory;
        }

        @Override
        public OpenFiles openFiles() {
            return services.openFiles();
        }

        @Override
        public SegmentList segments() {
            return contents.segments();
        }

        @Override
        public LongPredicate rememberedBatches(long endOffset) throws IOException {
            Optional<Set<Long>> committed = syncer.retryableBatchesAt(endOffset);
            if (committed.isEmpty()) {
                return baseOffset -> true;
            }
            Set<Long> remembered =
                    new HashSet<>(writer.producers().find(ProducerTable::rememberedBatches));
            remembered.addAll(committed.get());
            return remembered::contains;
        }

        @Override
        public AbortedBatches abortedBatches(long fromOffset, long toOffset) throws IOException {
            long from = Math.max(fromOffset, contents.compactedTo());
            while (true) {
                SegmentList segments = contents.segments();
                List<AbortedTransaction> found =
                        transactions.aborted().find(segments, from, toOffset);
                if (segments.equals(contents.segments())) {
                    return new AbortedBatches(found);
                }
            }
        }

        @Override
        public Set<Long> openTransactionsAt(long segmentBaseOffset) throws IOException {
            return syncer.transactionsAt(segmentBaseOffset)
                    .map(known -> known.open().keySet())
                    .orElse(Set.of());
        }

        @Override
        public boolean isCurrent() {
            return contents.truncationCounter() == truncationsAtStart && writer.isOpen();
        }

        @Override
        public boolean hasRoom(long bytes) {
            return services.space().hasRoom(bytes);
        }

        @Override
        public RejectedException writeFailed(Path file, IOException cause) {
            return services.disk().failed(StorageFaultException.of("write", file, cause));
        }

        @Override
        public RejectedException syncFailed(Path file, IOException cause) {
            return services.disk().syncFailed(StorageFaultException.of("fsync", file, cause));
        }

        @Override
        public boolean replace(Replacement replacement, List<Segment> replaced, Segment compacted) {
            boolean[] done = {false};
            try {
                syncer.exclusively(() ->
                        done[0] = isCurrent() && swapSegments(replacement, replaced, compacted));
                if (done[0]) {
                    writer.indexReplaced(
                            new ReplacedRange(compacted.baseOffset(), replacement.endOffset()));
                }
            } catch (IOException e) {
                throw writeFailed(directory, e);
            }
            return done[0];
        }
    }
}
