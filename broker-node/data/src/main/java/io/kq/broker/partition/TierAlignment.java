package io.kq.broker.partition;

import io.kq.broker.partition.core.follower.LogEnds;
import io.kq.broker.partition.core.role.TierMatch;
import io.kq.broker.partition.follower.MissedTombstones;
import io.kq.broker.partition.follower.PartitionFollower;
import io.kq.broker.partition.follower.ReplicaIo;
import io.kq.log.PartitionLog;
import io.kq.log.PartitionLog.EpochEnd;
import io.kq.log.producer.ProducerSnapshot;
import io.kq.metadata.image.MetadataImage;
import io.kq.metadata.record.TierFact;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.TopicPartition;
import io.kq.protocol.history.HistoryMark;
import io.kq.protocol.record.BatchBytes;
import io.kq.protocol.tier.TierPointer;
import io.kq.runtime.EventLoop;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Ensures that an elected replica's log reaches the end of the partition's records in remote
 * storage (the remote tier) and agrees with them, because uploaded records are committed. Only an
 * unclean election or a lost or restored volume leaves a log that does not. For a tiered topic,
 * such a log is replaced with an empty one that starts at the tier's end. For a topic that is only
 * backed up, the missing records are downloaded in pieces, with a new check after each.
 *
 * <p>The log of a restored topic is then told which of its batches came from the original topic.
 * See rules 50 and 52 in docs/internals/replication.md.
 *
 * <p>Runs on the registry's event loop, which re-evaluates the replica's role whenever its disk I/O
 * finishes.
 */
final class TierAlignment {

    private static final Logger LOG = LoggerFactory.getLogger(TierAlignment.class);

    private static final Duration RETRY = Duration.ofSeconds(1);

    private final TopicPartition name;
    private final PartitionTier tier;
    private final EventLoop loop;
    private final Consumer<PartitionLog> onRestarted;

    /** Is told when the object store has responded, and has nothing that the metadata lacks. */
    private final StartConfirmation start;

    private final MissedTombstones missedTombstones = new MissedTombstones();

    /** The partition's newest leader epoch. */
    private int leaderEpoch = -1;

    /** The leader epoch of the attempt that is in progress or has succeeded, or -1. */
    private int attemptEpoch = -1;

    /** The last leader epoch in which the log was found to agree with the tier, or -1. */
    private int alignedEpoch = -1;

    /**
     * Whether the object store was checked for uploads that the metadata does not know. An election
     * then need not wait for that check, which the uploader repeats.
     */
    private boolean storeChecked;

    /** Whether that check was already attempted while this replica followed. */
    private boolean checkedAsFollower;

    /** Rejects writes while the check finds such uploads. */
    private final WriteBlock writeBlock;

    /** Whether the log is being replaced. Read by any thread. */
    private volatile boolean restarting;

    /** The log has rejected the backup's next batches. Any thread. */
    private volatile boolean mismatchesBackup;

    TierAlignment(
            TopicPartition name,
            PartitionTier tier,
            EventLoop loop,
            Consumer<PartitionLog> onRestarted,
            StartConfirmation start) {
        this.name = name;
        this.tier = tier;
        this.writeBlock = new WriteBlock(tier, start::isUnrecorded);
        this.loop = loop;
        this.onRestarted = onRestarted;
        this.start = start;
    }

    void setLeaderEpoch(int epoch) {
        leaderEpoch = epoch;
    }

    boolean isNeeded() {
        return alignedEpoch != leaderEpoch
                && (tier.image().get().tiers().pointer(tier.id()).isPresent()
                        || tier.restored().isPresent());
    }

    boolean isRestarting() {
        return restarting;
    }

    /** Starts the alignment, unless it has already started in this leader epoch. */
    void begin(PartitionLog log, ReplicaIo files) {
        int epoch = leaderEpoch;
        MetadataImage image = tier.image().get();
        Optional<TierPointer> pointer = image.tiers().pointer(tier.id());
        // If the newest image has a later leader epoch, its tier pointer says nothing about this
        // log. The registry is about to apply that image.
        boolean current =
                image.partition(tier.id()).filter(now -> now.leaderEpoch() == epoch).isPresent();
        if (attemptEpoch == epoch || !current) {
            return;
        }
        if (pointer.isPresent() && (!storeChecked || writeBlock.isSet())) {
            attemptEpoch = epoch;
            checkStore(log, pointer.get(), epoch, files);
        } else if (pointer.isPresent()) {
            attemptEpoch = epoch;
            files.run(() -> check(log, pointer.get(), epoch, files));
        } else if (tier.restored().isPresent()) {
            attemptEpoch = epoch;
            files.run(() -> finish(log, epoch, files));
        }
    }

    /**
     * Checks that the object store has no uploads that the metadata lacks. It can have some after
     * all volumes were restored from snapshots, and new writes would then reuse the offsets of
     * uploaded records.
     */
    private void checkStore(PartitionLog log, TierPointer pointer, int epoch, ReplicaIo files) {
        var _ =
                tier.links()
                        .requireNotAhead(tier.id(), pointer)
                        .whenComplete((confirmed, failure) ->
                                loop.submit(() -> {
                                    if (isElected(epoch)) {
                                        onStoreChecked(
                                                pointer, Boolean.TRUE.equals(confirmed), failure);
                                        files.run(() -> check(log, pointer, epoch, files));
                                    }
                                }));
    }

    private void onStoreChecked(
            TierPointer pointer, boolean confirmed, @Nullable Throwable failure) {
        if (failure != null || confirmed) {
            writeBlock.update(
                    pointer.generation(),
                    Optional.ofNullable(failure)
                            .map(cause -> String.valueOf(Causes.rejection(cause).getMessage())));
        }
        markChecked(confirmed);
    }

    private void markChecked(boolean confirmed) {
        storeChecked = true;
        if (confirmed) {
            start.confirm();
        }
    }

    WriteBlock writeBlock() {
        return writeBlock;
    }

    /**
     * Checks the object store while this replica follows, so that a failover need not wait for the
     * check. A failure is ignored, because it may only mean that this node's image lags.
     */
    void checkStoreAsFollower() {
        if (storeChecked || checkedAsFollower) {
            return;
        }
        checkedAsFollower = true;
        Optional<TierPointer> pointer = tier.image().get().tiers().pointer(tier.id());
        if (pointer.isEmpty()) {
            storeChecked = true;
            return;
        }
        var _ =
                tier.links()
                        .requireNotAhead(tier.id(), pointer.get())
                        .thenAccept(confirmed -> loop.submit(() -> markChecked(confirmed)));
    }

    /**
     * Completes the alignment, once the log reaches the end of the remote tier or there is no tier.
     */
    private void finish(PartitionLog log, int epoch, ReplicaIo files) {
        try {
            tier.restored()
                    .ifPresent(topic -> log.tiering().inheritBefore(inheritedEnd(log, topic)));
            loop.submit(() -> alignedEpoch = epoch);
        } catch (RejectedException e) {
            retryLater(e, epoch, files);
        }
    }

    /**
     * The end of the records that came from the original topic. It is capped at the end of their
     * leader epochs in this log, because a partition without a remote tier can lose restored
     * records and reuse their offsets.
     */
    private long inheritedEnd(PartitionLog log, TierFact.Restored topic) {
        return Math.min(
                topic.endOffset(tier.id().partition()),
                log.endOffsetForEpoch(topic.leaderEpoch() - 1).endOffset());
    }

    private void check(PartitionLog log, TierPointer pointer, int epoch, ReplicaIo files) {
        try {
            if (TierMatch.continues(
                    pointer,
                    PartitionFollower.endsOf(log),
                    () -> endOf(log, pointer.lastEpoch()))) {
                finish(log, epoch, files);
                return;
            }
        } catch (RejectedException e) {
            retryLater(e, epoch, files);
            return;
        }
        if (!pointer.isEmpty() && tier.isBackedUp(tier.image().get())) {
            var _ =
                    tier.links()
                            .download(tier.id(), pointer, new Target(log, pointer, epoch, files))
                            .whenComplete((done, failure) -> {
                                if (failure != null) {
                                    retryLater(Causes.rejection(failure), epoch, files);
                                }
                            });
            return;
        }
        LOG.warn(
                "The log lacks records of the remote tier, restarting it at the tier's end"
                        + " partition={} leaderEpoch={} logEndOffset={} remoteEndOffset={}",
                name,
                epoch,
                log.logEndOffset(),
                pointer.endOffset());
        var _ =
                tier.links()
                        .producersAtEnd(tier.id(), pointer)
                        .whenComplete((producers, failure) -> {
                            if (producers == null) {
                                retryLater(Causes.rejection(failure), epoch, files);
                            } else {
                                loop.submit(() -> restartIfElected(producers, epoch, files));
                            }
                        });
    }

    private static long endOf(PartitionLog log, int epoch) {
        EpochEnd own = log.endOffsetForEpoch(epoch);
        return own.leaderEpoch() == epoch ? own.endOffset() : -1;
    }

    /**
     * Whether the attempt of this epoch is still needed. If tiering was turned off meanwhile, the
     * replica may already be leading.
     */
    private boolean isElected(int epoch) {
        return epoch == leaderEpoch && isNeeded() && attemptEpoch == epoch;
    }

    private void checkAgain(int epoch) {
        attemptEpoch = attemptEpoch == epoch ? -1 : attemptEpoch;
    }

    private void restartIfElected(ProducerSnapshot producers, int epoch, ReplicaIo files) {
        if (isElected(epoch)) {
            restarting = true;
            files.run(() -> restart(producers, epoch, files));
        }
    }

    private void restart(ProducerSnapshot producers, int epoch, ReplicaIo files) {
        boolean repeats = false;
        try {
            PartitionLog newLog = files.restart(producers.offset(), Optional.of(producers));
            loop.submit(() -> onRestarted.accept(newLog));
            mismatchesBackup = false;
            if (tier.isBackedUp(tier.image().get())) {
                loop.submit(() -> checkAgain(epoch));
            } else {
                finish(newLog, epoch, files);
            }
            saveMark(newLog, epoch, files);
        } catch (RejectedException e) {
            // The old log is already deleted, so the restart must be repeated. Without a log the
            // replica could not even follow a later leader.
            repeats = e.code() == ErrorCode.DISK_FULL;
            retryLater(e, epoch, files);
        } finally {
            if (repeats) {
                loop.schedule(RETRY, () -> files.run(() -> restart(producers, epoch, files)));
            } else {
                loop.submit(() -> restarting = false);
            }
        }
    }

    private void saveMark(PartitionLog newLog, int epoch, ReplicaIo files) {
        try {
            newLog.history().save(HistoryMark.reaching(epoch));
        } catch (RejectedException e) {
            retryLater(e, epoch, files);
        }
    }

    /**
     * Called when the replica starts to lead. Its log must not be replaced in this epoch from then
     * on.
     */
    void end() {
        alignedEpoch = leaderEpoch;
        storeChecked = true;
    }

    private void retryLater(RejectedException failure, int epoch, ReplicaIo files) {
        LOG.warn(
                "Failed to align the log with the remote tier, retrying partition={} reason={}",
                name,
                failure.getMessage());
        loop.schedule(
                RETRY,
                () -> {
                    if (attemptEpoch == epoch) {
                        attemptEpoch = -1;
                        files.run(() -> {});
                    }
                });
    }

    /** One step of a download. */
    private final class Target implements CopyTarget {

        private final PartitionLog log;
        private final LogEnds ends;
        private final TierPointer backup;
        private final int epoch;
        private final ReplicaIo files;

        Target(PartitionLog log, TierPointer backup, int epoch, ReplicaIo files) {
            this.log = log;
            this.ends = PartitionFollower.endsOf(log);
            this.backup = backup;
            this.epoch = epoch;
            this.files = files;
        }

        @Override
        public LogEnds ends() {
            return ends;
        }

        @Override
        public boolean mayResume() {
            return !mismatchesBackup;
        }

        @Override
        public void restartAt(long offset) {
            loop.submit(() -> restartIfElected(ProducerSnapshot.unknownAt(offset), epoch, files));
        }

        @Override
        public CompletableFuture<?> append(List<BatchBytes> batches, long nowMillis) {
            CompletableFuture<Void> done = new CompletableFuture<>();
            loop.submit(() -> {
                if (isElected(epoch)) {
                    restarting = true;
                    files.run(() -> write(batches, nowMillis, done));
                } else {
                    done.complete(null);
                }
            });
            return done;
        }

        private void write(List<BatchBytes> batches, long nowMillis, CompletableFuture<Void> done) {
            try {
                if (missedTombstones.existIn(batches, Long.MAX_VALUE, log, epoch)) {
                    LOG.warn(
                            "The backup no longer has a tombstone that this replica lacks,"
                                    + " downloading it from its start partition={} logEndOffset={}",
                            name,
                            log.logEndOffset());
                    mismatchesBackup = true;
                    loop.submit(() -> checkAgain(epoch));
                    return;
                }
                log.appendAsFollower(batches, nowMillis);
                log.deleteRecords(backup.startOffset());
                if (log.logEndOffset() >= backup.endOffset()) {
                    log.flush();
                    LOG.info(
                            "Downloaded the backup partition={} logEndOffset={}",
                            name,
                            log.logEndOffset());
                }
                loop.submit(() -> checkAgain(epoch));
            } catch (RejectedException e) {
                mismatchesBackup =
                        e.code() == ErrorCode.INVALID_TXN_STATE
                                || e.code() == ErrorCode.OFFSET_OUT_OF_RANGE;
                done.completeExceptionally(e);
                retryLater(e, epoch, files);
            } finally {
                loop.submit(() -> restarting = false);
                done.complete(null);
            }
        }
    }
}
