package io.kq.log;

import io.kq.log.compaction.CompactionPolicy;
import io.kq.log.compaction.CompactionReport;
import io.kq.log.compaction.CompactionResources;
import io.kq.log.compaction.DirtyRange;
import io.kq.log.disk.DiskHealth;
import io.kq.log.index.PartitionIndex;
import io.kq.log.io.StorageFaultException;
import io.kq.log.layout.PartitionCheckpoint;
import io.kq.log.layout.PartitionProperties;
import io.kq.log.producer.AppendOrigin;
import io.kq.log.producer.ProducerSnapshot;
import io.kq.log.producer.ProducerState;
import io.kq.log.producer.ProducerTable;
import io.kq.log.recovery.Damage;
import io.kq.log.recovery.DamagedLogException;
import io.kq.log.recovery.RecoveredLog;
import io.kq.log.recovery.RecoveryReport;
import io.kq.log.retention.RetentionPolicy;
import io.kq.log.segment.LogContents;
import io.kq.log.segment.LogTail;
import io.kq.log.segment.RecentBytes;
import io.kq.log.segment.Segment;
import io.kq.log.slice.LogSlice;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.TopicIdPartition;
import io.kq.protocol.record.BatchBytes;
import io.kq.protocol.record.RecordBatchHeader;
import io.kq.runtime.BrokenInvariantException;
import io.kq.runtime.Invariant;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The {@link PartitionLog} of one partition directory. It wires the log's components together and
 * delegates to them: {@link LogWriter} appends, {@link LogReader} locates batches, {@link
 * LogSyncer} fsyncs, {@link LogStartAdvancer} applies retention, and {@link LogCompactor} compacts.
 * The {@link PartitionIndex} is rebuilt from the segments when necessary.
 *
 * <p>Calls run on the caller's thread, as the interface specifies. Indexing, periodic syncs and the
 * producer snapshot after a roll run on the directory's background thread.
 *
 * <p>Invariants: a read ends at or before its upper bound. A truncation takes the sync lock and
 * then the append lock, and leaves {@code durable end <= log end}.
 */
final class ReplicaLog implements PartitionLog {

    private static final Logger LOG = LoggerFactory.getLogger(ReplicaLog.class);

    private final PartitionProperties properties;
    private final Path directory;
    private final StoreServices services;
    private final RecoveryReport recovery;
    private final LogContents contents;
    private final LogReader reader;

    /** Turns the failures of file reads into errors for the caller. */
    private final GuardedReads reads;

    private final PartitionIndex index;
    private final LogWriter writer;
    private final LogSyncer syncer;
    private final LogLookups lookups;
    private final FlushSchedule flushSchedule;
    private final LogStartAdvancer startAdvancer;

    /** The saved leader epochs by which an election compares this log with other replicas. */
    private final LogHistory history;

    private final LogTiering tiering;
    private final LogCompactor compactor;
    private final ReplicaTransactions transactions;

    /** Writes the whole directory's checkpoint, which a truncation must do first. */
    private final Checkpointing checkpointing;

    /** Settings for the next append. */
    private volatile LogConfig config;

    /** The error with which the log was closed or deleted. Null while it is open. */
    private volatile @Nullable RejectedException closedError;

    private final AtomicBoolean syncQueued = new AtomicBoolean();

    /** Whether an immediate sync is queued, because too many bytes are unsynced. */
    private final AtomicBoolean syncUrgent = new AtomicBoolean();

    private final AtomicBoolean indexQueued = new AtomicBoolean();

    /** Durably writes the checkpoint with the recovery points of all logs in the directory. */
    interface Checkpointing {
        void write() throws IOException;
    }

    ReplicaLog(
            PartitionProperties properties,
            Path directory,
            StoreServices services,
            RecoveredLog recovered,
            LogConfig config,
            Checkpointing checkpointing) {
        this.properties = properties;
        this.directory = directory;
        this.services = services;
        this.recovery = recovered.report();
        this.config = config;
        this.checkpointing = checkpointing;
        this.contents =
                new LogContents(
                        recovered.segments(),
                        recovered.tail(),
                        recovered.logStartOffset(),
                        recovered.compactedTo(),
                        new RecentBytes(services.sliceMemory().tail()));
        this.reader = new LogReader(contents, this::queueIndexing, services.sliceMemory());
        this.index =
                new PartitionIndex(
                        services.indexStore(),
                        properties.indexId(),
                        properties.partition(),
                        recovered.tail().endOffset(),
                        reader);
        this.writer =
                new LogWriter(directory, services, contents, index, recovered, new AfterAppend());
        this.reads =
                new GuardedReads(
                        properties.partition(),
                        directory,
                        contents,
                        services.quarantine(),
                        writer::end);
        this.syncer = new LogSyncer(directory, services, contents, writer, recovered);
        this.history = new HistoryFile(directory, services, syncer, recovered.startInferred());
        this.lookups = new LogLookups(contents, reader, index, reads);
        this.flushSchedule = new FlushSchedule(contents, syncer, services);
        AbortedIndex aborted = new AbortedIndex(contents, writer.producers(), syncer);
        this.transactions = new ReplicaTransactions(this, contents, writer, aborted, reads);
        SegmentChoice choice = new SegmentChoice(contents, reader, reads, index);
        this.startAdvancer =
                new LogStartAdvancer(
                        directory, services, contents, choice, writer, syncer, checkpointing);
        this.tiering =
                new ReplicaTiering(
                        contents,
                        reads,
                        choice,
                        writer.producers(),
                        syncer,
                        startAdvancer,
                        services);
        this.compactor =
                new LogCompactor(
                        directory,
                        services,
                        transactions,
                        choice,
                        syncer,
                        checkpointing,
                        this::config);
        if (!recovered.report().clean()) {
            queueIndexing();
            queueSync();
        }
    }

    @Override
    public TopicIdPartition partition() {
        return properties.partition();
    }

    /** The key prefix of this log's rows in the index. */
    int indexId() {
        return properties.indexId();
    }

    @Override
    public long logStartOffset() {
        return contents.logStartOffset();
    }

    @Override
    public long logEndOffset() {
        return contents.tail().endOffset();
    }

    @Override
    public int lastLeaderEpoch() {
        return contents.tail().lastLeaderEpoch();
    }

    @Override
    public long sizeBytes() {
        return contents.segments().sizeBytes();
    }

    @Override
    public long bytesFrom(long offset) {
        return lookups.bytesFrom(offset);
    }

    int segmentCount() {
        return contents.segments().all().size();
    }

    @Override
    public RecoveryReport recovery() {
        return recovery;
    }

    @Override
    public void configure(LogConfig newConfig) {
        config = newConfig;
    }

    @Override
    public boolean mayBeCompacted() {
        return config().compacted() || contents.compactedTo() > contents.logStartOffset();
    }

    @Override
    public LogConfig config() {
        return config;
    }

    @Override
    public TransactionLog transactions() {
        return transactions;
    }

    @Override
    public LogHistory history() {
        return history;
    }

    @Override
    public LogTiering tiering() {
        return tiering;
    }

    @Override
    public BatchValidator validator() {
        return new BatchValidator(config, services.decompressionLimiter());
    }

    /** Appends as leader the first batch, and those after it that can share its write. */
    @Override
    public List<AppendOutcome> appendRun(List<BatchBytes> batches, int epoch, long nowMillis) {
        return transactions.append(batches, AppendOrigin.PRODUCER, epoch, nowMillis);
    }

    @Override
    public void appendAsFollower(List<BatchBytes> batches, long nowMillis) {
        writer.appendAsFollower(batches, config, nowMillis);
    }

    @Override
    public LogSlice read(long fromOffset, long upperBound, int maxBytes) {
        LogSlice slice =
                reads.runGuarded(damageHandler ->
                        reader.read(
                                fromOffset,
                                upperBound,
                                maxBytes,
                                index,
                                isHot(fromOffset),
                                damageHandler));
        if (slice.sizeBytes() > 0) {
            try {
                Invariant.checkOrder(
                        slice.nextOffset(), upperBound, "read end <= upper bound", directory);
            } catch (BrokenInvariantException broken) {
                slice.close();
                throw broken;
            }
        }
        return slice;
    }

    @Override
    public Optional<Damage> damage() {
        return services.quarantine().find(partition());
    }

    @Override
    public LogScan scan(long fromOffset) {
        return new LogScan(contents, writer, reads, fromOffset, durableEndOffset());
    }

    @Override
    public LogBreaker breaker() {
        return writer.breaker();
    }

    @Override
    public boolean isWritable() {
        return closedError == null
                && !breaker().isTripped()
                && services.disk().current() == DiskHealth.WRITABLE
                && damage().isEmpty();
    }

    /**
     * Guesses whether the offset is still in the page cache, from the number of bytes that the data
     * directory has appended since its batch (the batch's <em>append mark</em>).
     */
    @Override
    public boolean isHot(long fromOffset) {
        return fromOffset >= logEndOffset() || services.isHot(lookups.markAt(fromOffset));
    }

    @Override
    public Optional<TimestampAndOffset> findByTimestamp(long timestampMillis, long upperBound) {
        return lookups.byTimestamp(timestampMillis, upperBound);
    }

    @Override
    public Optional<TimestampAndOffset> findMaxTimestamp(long upperBound) {
        return lookups.maxTimestamp(upperBound);
    }

    @Override
    public EpochEnd endOffsetForEpoch(int leaderEpoch) {
        return lookups.endOfEpoch(leaderEpoch);
    }

    @Override
    public int leaderEpochAt(long offset) {
        return lookups.epochAt(offset);
    }

    @Override
    public long batchTimestampAt(long offset) {
        return lookups.batchTimestampAt(offset);
    }

    @Override
    public boolean hasBatch(RecordBatchHeader header) {
        return writer.producers().find(table -> table.hasBatch(header));
    }

    @Override
    public Map<Long, ProducerState> producers() {
        // The background sync expires producers too, but visits only logs that have grown.
        writer.producers()
                .expire(services.clock().epochMillis(), services.config().producerExpiry());
        return writer.producers().snapshot().map(ProducerSnapshot::producers).orElse(Map.of());
    }

    @Override
    public long retain(RetentionPolicy policy, long upperBound, long nowMillis) {
        return startAdvancer.retain(policy, upperBound, nowMillis);
    }

    @Override
    public long deleteRecords(long beforeOffset) {
        return startAdvancer.deleteRecords(beforeOffset);
    }

    @Override
    public void beginAt(long startOffset) {
        startAdvancer.beginAt(startOffset, Optional.empty());
    }

    @Override
    public Optional<DirtyRange> dirtyRange(
            CompactionPolicy policy, long upperBound, long nowMillis) {
        return compactor.dirtyRange(policy, upperBound, nowMillis);
    }

    @Override
    public Optional<CompactionReport> compact(
            CompactionPolicy policy,
            CompactionResources resources,
            long upperBound,
            long nowMillis) {
        return reads.runGuarded(
                damageHandler -> compactor.compact(policy, resources, upperBound, nowMillis));
    }

    @Override
    public void truncateTo(long endOffset) {
        if (endOffset >= contents.tail().endOffset()) {
            return;
        }
        try {
            syncer.exclusively(() -> writer.whileHeld(() -> cutTo(endOffset)));
        } catch (IOException e) {
            throw abandonAfter(StorageFaultException.of("cut", directory, e));
        } catch (StorageFaultException e) {
            throw abandonAfter(e);
        }
        LOG.info("Truncated log partition={} logEndOffset={}", partition(), logEndOffset());
    }

    private RejectedException abandonAfter(StorageFaultException fault) {
        RejectedException error = services.disk().failed(fault);
        abandon(error);
        return error;
    }

    /** Truncates the log under both locks, and returns the producer state at the new end. */
    private ProducerTable cutTo(long endOffset) throws IOException {
        syncer.checkLockHeld();
        writer.checkLockHeld();
        LogTail point = lookups.batchStartingAt(endOffset, partition());
        try {
            flushSchedule.onTruncated();
            ProducerTable producers =
                    new LogTruncation(directory, services, contents, syncer, index, checkpointing)
                            .cutAt(point);
            Invariant.checkOrder(
                    durableEndOffset(), logEndOffset(), "durable end <= log end", directory);
            return producers;
        } catch (DamagedLogException e) {
            RejectedException rejection = reads.damaged(e.damage());
            abandon(rejection);
            throw rejection;
        }
    }

    @Override
    public long durableEndOffset() {
        return syncer.durableEndOffset();
    }

    @Override
    public CompletableFuture<Void> whenDurable(long endOffset) {
        return syncer.whenDurable(endOffset);
    }

    @Override
    public void flush() {
        syncer.sync();
    }

    /** Returns the log's current entry for the checkpoint file. */
    PartitionCheckpoint checkpoint() {
        return syncer.checkpoint();
    }

    /** Brings the index up to the log end. Runs on the background thread. */
    void drainIndex() {
        indexQueued.set(false);
        services.indexStore().reopenIfBroken();
        if (closedError != null) {
            return;
        }
        try {
            reads.runGuarded(damageHandler -> {
                index.drain();
                return true;
            });
        } catch (RejectedException e) {
            LOG.warn("Index is behind its log partition={}", partition(), e);
        }
    }

    /**
     * Expires idle producers, and syncs to advance the recovery point. Runs on the background
     * thread.
     */
    void syncInBackground() {
        syncQueued.set(false);
        syncUrgent.set(false);
        if (closedError != null) {
            return;
        }
        writer.producers()
                .expire(services.clock().epochMillis(), services.config().producerExpiry());
        syncer.syncAndLogFailure();
    }

    /** The age of the oldest record that is not durable yet, if there is one. Never blocks. */
    Optional<Duration> unsyncedAge() {
        return closedError == null ? syncer.unsyncedAge() : Optional.empty();
    }

    private void snapshotProducers(LogWriter.Roll roll) {
        if (closedError != null) {
            return;
        }
        try {
            syncer.syncAndSnapshot(roll);
        } catch (IOException e) {
            services.disk().failed(StorageFaultException.of("write to", directory, e));
        } catch (RejectedException failure) {
            LOG.warn("Sync failed partition={} reason={}", partition(), failure.getMessage());
        }
    }

    /**
     * Stops appends, syncs, and saves the producer snapshot and index rows for the next start.
     *
     * @throws RejectedException if the sync failed, which makes the shutdown unclean
     */
    void closeCleanly() throws IOException {
        RejectedException error =
                new RejectedException(
                        ErrorCode.NOT_READY, "the log of " + partition() + " is closed");
        writer.end(error);
        try {
            syncer.syncAtCleanStop();
            index.drain();
        } catch (DamagedLogException e) {
            // Indexing found corruption, but everything appended is synced, so the shutdown is
            // clean.
            RejectedException _ = reads.damaged(e.damage());
        } finally {
            end(error);
        }
    }

    /** Closes the log without syncing, because it was deleted or a truncation failed. */
    void abandon(RejectedException error) {
        writer.end(error);
        end(error);
    }

    private void end(RejectedException error) {
        closedError = error;
        reads.end(error);
        syncer.end(error);
        contents.segments().all().forEach(segment -> segment.file().discard());
    }

    private void queueIndexing() {
        if (indexQueued.compareAndSet(false, true)) {
            services.housekeeping().indexSoon(this);
        }
    }

    private void queueSync() {
        if (syncQueued.compareAndSet(false, true)) {
            services.housekeeping().syncRounds().add(this);
        }
    }

    private final class AfterAppend implements LogWriter.Listener {

        @Override
        public void indexGrew() {
            queueIndexing();
        }

        @Override
        public void hasUnsynced(long unsyncedBytes) {
            // In this order, a log that reports an unsynced age always has a sync ahead.
            syncer.hasUnsynced(unsyncedBytes);
            if (!syncQueued.get()) {
                queueSync();
            }
            flushSchedule.onAppended(config);
            services.housekeeping().syncRounds().onBytesAppended(services.appendedBytes().get());
            if (unsyncedBytes > services.config().unsyncedBytesMax()
                    && syncUrgent.compareAndSet(false, true)) {
                services.housekeeping().later(ReplicaLog.this::syncInBackground);
            }
        }

        @Override
        public void rolled(Segment sealed, LogWriter.Roll roll) {
            transactions.aborted().onSegmentSealed(sealed, roll.producers().transactions());
            services.housekeeping().later(() -> snapshotProducers(roll));
        }
    }
}
