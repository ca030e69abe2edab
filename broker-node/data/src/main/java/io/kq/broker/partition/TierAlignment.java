package io.kq.broker.partition;

import io.kq.broker.partition.core.follower.LogEnds;
import io.kq.broker.partition.core.role.TierMatch;
import io.kq.broker.partition.follower.FollowerFiles;
import io.kq.broker.partition.follower.MissedTombstones;
import io.kq.broker.partition.follower.PartitionFollower;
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
 * Makes an elected replica's log continue the remote tier, which is committed history (rule 50).
 * Only an unclean election or a lost or restored volume leaves a log that does not. A backup is
 * downloaded piece by piece, with a new check after each. On the registry's loop, which looks at
 * the replica's role again whenever work on its files has ended.
 *
 * <p>The log of a restored topic then learns which of its batches are inherited (rule 52).
 */
final class TierAlignment {

    private static final Logger LOG = LoggerFactory.getLogger(TierAlignment.class);

    private static final Duration RETRY = Duration.ofSeconds(1);

    private final TopicPartition name;
    private final PartitionTier tier;
    private final EventLoop loop;
    private final Consumer<PartitionLog> onRestarted;
    private final MissedTombstones missedTombstones = new MissedTombstones();

    /** The partition's newest leader epoch. */
    private int leaderEpoch = -1;

    /** The leader epoch of the attempt that is in progress or has succeeded, or -1. */
    private int begunIn = -1;

    private int alignedIn = -1;

    /**
     * The store has no later uploads than the metadata. Only a restart of the node changes that.
     */
    private boolean storeChecked;

    private boolean checkedAsFollower;

    /** What the last check of the store has found. Any thread. */
    private volatile @Nullable LaterUploads laterUploads;

    private record LaterUploads(long generation, String reason) {}

    /** Whether the log is being replaced. Read by any thread. */
    private volatile boolean restarting;

    /** The log has rejected the backup's next batches. Any thread. */
    private volatile boolean unfit;

    TierAlignment(
            TopicPartition name,
            PartitionTier tier,
            EventLoop loop,
            Consumer<PartitionLog> onRestarted) {
        this.name = name;
        this.tier = tier;
        this.loop = loop;
        this.onRestarted = onRestarted;
    }

    void setLeaderEpoch(int epoch) {
        leaderEpoch = epoch;
    }

    boolean isNeeded() {
        return alignedIn != leaderEpoch
                && (tier.image().get().tiers().pointer(tier.id()).isPresent()
                        || tier.restored().isPresent());
    }

    boolean isRestarting() {
        return restarting;
    }

    /** Begins unless it has begun in this epoch. */
    void begin(PartitionLog log, FollowerFiles files) {
        int epoch = leaderEpoch;
        MetadataImage image = tier.image().get();
        Optional<TierPointer> pointer = image.tiers().pointer(tier.id());
        // A later leader's pointer says nothing about this log. Its image is about to be applied.
        boolean current =
                image.partition(tier.id()).filter(now -> now.leaderEpoch() == epoch).isPresent();
        if (begunIn == epoch || !current) {
            return;
        }
        if (pointer.isPresent() && !storeChecked) {
            begunIn = epoch;
            checkStore(log, pointer.get(), epoch, files);
        } else if (pointer.isPresent()) {
            begunIn = epoch;
            files.run(() -> check(log, pointer.get(), epoch, files));
        } else if (tier.restored().isPresent()) {
            begunIn = epoch;
            files.run(() -> finish(log, epoch, files));
        }
    }

    /**
     * After all volumes have gone back in time, writes would get the offsets of uploaded records.
     */
    private void checkStore(PartitionLog log, TierPointer pointer, int epoch, FollowerFiles files) {
        var unused =
                tier.links()
                        .requireNotAhead(tier.id(), pointer)
                        .whenComplete(
                                (answered, failure) ->
                                        loop.submit(
                                                () -> {
                                                    if (isElected(epoch)) {
                                                        onStoreChecked(
                                                                pointer,
                                                                Boolean.TRUE.equals(answered),
                                                                failure);
                                                        files.run(
                                                                () ->
                                                                        check(
                                                                                log, pointer, epoch,
                                                                                files));
                                                    }
                                                }));
    }

    private void onStoreChecked(
            TierPointer pointer, boolean answered, @Nullable Throwable failure) {
        if (failure != null) {
            laterUploads =
                    new LaterUploads(
                            pointer.generation(),
                            String.valueOf(Causes.rejection(failure).getMessage()));
        } else if (answered) {
            laterUploads = null;
        }
        storeChecked = laterUploads == null;
    }

    /**
     * Any thread.
     *
     * @throws RejectedException NOT_READY while a restore would replace new records by later
     *     uploads
     */
    void checkMayWrite() {
        LaterUploads later = laterUploads;
        if (later != null
                && tier.image()
                        .get()
                        .tiers()
                        .pointer(tier.id())
                        .filter(now -> now.generation() == later.generation())
                        .isPresent()) {
            throw new RejectedException(
                    ErrorCode.NOT_READY, name + " takes no writes: " + later.reason());
        }
    }

    /** Saves a failover the wait for the store. A failure may only mean that the image lags. */
    void checkStoreAsFollower() {
        if (storeChecked || checkedAsFollower || laterUploads != null) {
            return;
        }
        checkedAsFollower = true;
        Optional<TierPointer> pointer = tier.image().get().tiers().pointer(tier.id());
        if (pointer.isEmpty()) {
            storeChecked = true;
            return;
        }
        var unused =
                tier.links()
                        .requireNotAhead(tier.id(), pointer.get())
                        .thenRun(() -> loop.submit(() -> storeChecked = laterUploads == null));
    }

    /** The log has all records of the tier, if there is one. */
    private void finish(PartitionLog log, int epoch, FollowerFiles files) {
        try {
            tier.restored()
                    .ifPresent(topic -> log.tiering().inheritBefore(inheritedEnd(log, topic)));
            loop.submit(() -> alignedIn = epoch);
        } catch (RejectedException e) {
            retryLater(e, epoch, files);
        }
    }

    /** Without its tier, a partition can lose the restored records and use their offsets again. */
    private long inheritedEnd(PartitionLog log, TierFact.Restored topic) {
        return Math.min(
                topic.endOffset(tier.id().partition()),
                log.endOffsetForEpoch(topic.leaderEpoch() - 1).endOffset());
    }

    private void check(PartitionLog log, TierPointer pointer, int epoch, FollowerFiles files) {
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
            var unused =
                    tier.links()
                            .download(tier.id(), pointer, new Target(log, pointer, epoch, files))
                            .whenComplete(
                                    (done, failure) -> {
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
        var unused =
                tier.links()
                        .producersAtEnd(tier.id(), pointer)
                        .whenComplete(
                                (producers, failure) -> {
                                    if (producers == null) {
                                        retryLater(Causes.rejection(failure), epoch, files);
                                    } else {
                                        loop.submit(
                                                () -> restartIfElected(producers, epoch, files));
                                    }
                                });
    }

    private static long endOf(PartitionLog log, int epoch) {
        EpochEnd own = log.endOffsetForEpoch(epoch);
        return own.leaderEpoch() == epoch ? own.endOffset() : -1;
    }

    /** With tiering turned off meanwhile, it may be leading already. */
    private boolean isElected(int epoch) {
        return epoch == leaderEpoch && isNeeded() && begunIn == epoch;
    }

    private void checkAgain(int epoch) {
        begunIn = begunIn == epoch ? -1 : begunIn;
    }

    private void restartIfElected(ProducerSnapshot producers, int epoch, FollowerFiles files) {
        if (isElected(epoch)) {
            restarting = true;
            files.run(() -> restart(producers, epoch, files));
        }
    }

    private void restart(ProducerSnapshot producers, int epoch, FollowerFiles files) {
        boolean repeats = false;
        try {
            PartitionLog begun = files.restart(producers.offset(), Optional.of(producers));
            loop.submit(() -> onRestarted.accept(begun));
            unfit = false;
            if (tier.isBackedUp(tier.image().get())) {
                loop.submit(() -> checkAgain(epoch));
            } else {
                finish(begun, epoch, files);
            }
            saveMark(begun, epoch, files);
        } catch (RejectedException e) {
            // The old log is deleted, so the replica could not even follow a later leader.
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

    private void saveMark(PartitionLog begun, int epoch, FollowerFiles files) {
        try {
            begun.history().save(HistoryMark.reaching(epoch));
        } catch (RejectedException e) {
            retryLater(e, epoch, files);
        }
    }

    /** It leads in this epoch, so nothing may restart its log any more. */
    void end() {
        alignedIn = leaderEpoch;
        storeChecked = laterUploads == null;
    }

    private void retryLater(RejectedException failure, int epoch, FollowerFiles files) {
        LOG.warn(
                "Failed to align the log with the remote tier, retrying partition={} reason={}",
                name,
                failure.getMessage());
        loop.schedule(
                RETRY,
                () -> {
                    if (begunIn == epoch) {
                        begunIn = -1;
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
        private final FollowerFiles files;

        Target(PartitionLog log, TierPointer backup, int epoch, FollowerFiles files) {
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
            return !unfit;
        }

        @Override
        public void restartAt(long offset) {
            loop.submit(() -> restartIfElected(ProducerSnapshot.unknownAt(offset), epoch, files));
        }

        @Override
        public CompletableFuture<?> append(List<BatchBytes> batches, long nowMillis) {
            CompletableFuture<Void> done = new CompletableFuture<>();
            loop.submit(
                    () -> {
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
                    unfit = true;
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
                unfit =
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
