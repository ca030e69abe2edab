package io.kq.broker.partition.follower;

import io.kq.broker.partition.ack.DurabilityWatch;
import io.kq.broker.partition.core.follower.FollowedLeader;
import io.kq.broker.partition.core.follower.FollowerCore;
import io.kq.broker.partition.core.follower.FollowerEffect;
import io.kq.broker.partition.core.follower.FollowerEffect.Acknowledge;
import io.kq.broker.partition.core.follower.FollowerEffect.AdvanceLogStart;
import io.kq.broker.partition.core.follower.FollowerEffect.Cut;
import io.kq.broker.partition.core.follower.FollowerEffect.DeleteBefore;
import io.kq.broker.partition.core.follower.FollowerEffect.Halt;
import io.kq.broker.partition.core.follower.FollowerEffect.Restart;
import io.kq.broker.partition.core.follower.FollowerEffect.RestartInBatch;
import io.kq.broker.partition.core.follower.FollowerEffect.SaveMark;
import io.kq.broker.partition.core.follower.FollowerEffect.Subscribe;
import io.kq.broker.partition.core.follower.FollowerEffect.Take;
import io.kq.broker.partition.core.follower.FollowerEffect.Unsubscribe;
import io.kq.broker.partition.core.follower.FollowerEffect.WakeAt;
import io.kq.broker.partition.core.follower.FollowerInput;
import io.kq.broker.partition.core.follower.FollowerInput.Pushed;
import io.kq.broker.partition.core.follower.FollowerState;
import io.kq.broker.partition.core.follower.FollowerState.Phase;
import io.kq.broker.partition.core.follower.LogEnds;
import io.kq.log.PartitionLog;
import io.kq.log.PartitionLog.EpochEnd;
import io.kq.log.producer.ProducerSnapshot;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.TopicIdPartition;
import io.kq.protocol.TopicPartition;
import io.kq.protocol.history.HistoryMark;
import io.kq.protocol.record.BatchBytes;
import io.kq.protocol.rpc.RejectionCodec;
import io.kq.runtime.BrokenInvariantException;
import io.kq.runtime.Bugs;
import io.kq.runtime.Clock;
import io.kq.runtime.EventLoop;
import io.kq.runtime.Invariant;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One replica that follows, over all its leaders until this node leads itself: appends what it is
 * pushed, says how far it has the log, cuts what its leader does not have. Any thread; nobody is
 * called back under the lock, which guards the log's tail and the core's state.
 *
 * <p>Invariants: it appends only what the leader of its present epoch pushes, and no batch of a
 * later epoch (R11). While it follows, {@code acknowledged end <= log end}. Its log is truncated or
 * replaced only in {@link Phase#CUTTING}, which excludes appends. A violation takes the replica out
 * of service.
 */
public final class PartitionFollower implements Follower {

    private static final Logger LOG = LoggerFactory.getLogger(PartitionFollower.class);

    private static final Duration RETRY_PAUSE_MAX = Duration.ofMillis(100);
    private static final Duration RESTART_RETRY = Duration.ofSeconds(5);

    private static final FollowerCore CORE = new FollowerCore(RETRY_PAUSE_MAX.toNanos());
    private static final GuardedFollowerCore GUARDED = new GuardedFollowerCore(CORE);

    private final TopicPartition partition;
    private final LeaderLinks leaders;
    private final FollowerFiles files;
    private final Clock clock;
    private final EventLoop timers;
    private final ReentrantLock lock = new ReentrantLock();

    /** Guarded by {@link #lock}. */
    private volatile FollowerState state;

    /** Another one after a restart. Written under {@link #lock}, not while appends are possible. */
    private volatile PartitionLog log;

    private volatile DurabilityWatch durability;

    /** Set from the deletion of the log until its replacement is open. */
    private volatile @Nullable Runnable unfinishedRestart;

    private final MissedTombstones missedTombstones = new MissedTombstones();

    private volatile FollowerConsumers consumers = FollowerConsumers.NONE;

    /**
     * Follows nobody yet.
     *
     * @param begin of {@code log} as it is
     */
    public PartitionFollower(
            TopicPartition partition,
            PartitionLog log,
            FollowerState begin,
            LeaderLinks leaders,
            FollowerFiles files,
            Clock clock,
            EventLoop timers) {
        this.partition = partition;
        this.log = log;
        this.state = begin;
        this.leaders = leaders;
        this.files = files;
        this.clock = clock;
        this.timers = timers;
        this.durability = watch(log);
    }

    /** A log as the core sees it. */
    public static LogEnds endsOf(PartitionLog log) {
        return new LogEnds(
                        log.logStartOffset(),
                        log.logEndOffset(),
                        log.durableEndOffset(),
                        log.lastLeaderEpoch())
                .marked(log.history().mark());
    }

    @Override
    public TopicPartition partition() {
        return partition;
    }

    @Override
    public TopicIdPartition id() {
        return log.partition();
    }

    /** What it knows now. */
    public FollowerState state() {
        lock.lock();
        try {
            return state;
        } finally {
            lock.unlock();
        }
    }

    /** The same after the last step. Never waits for an append. */
    public FollowerState lastState() {
        return state;
    }

    /** The exclusive end of what consumers may read in a state; negative: nothing. */
    public static long readableEnd(FollowerState state) {
        return CORE.readableEnd(state);
    }

    /** Keeps {@code readers} up to date from now on. */
    public void serve(FollowerConsumers readers) {
        consumers = readers;
    }

    @Override
    public boolean hasConsumers() {
        return consumers.exist();
    }

    /** The log as it is now; another one after the replica began anew. */
    public PartitionLog log() {
        return log;
    }

    /** Whether its log is being changed, so that nobody else may. */
    public boolean isCutting() {
        return state().phase() == Phase.CUTTING;
    }

    /** Whether it refuses to truncate committed records. Never waits for an append. */
    public boolean isHalted() {
        return state.phase() == Phase.HALTED;
    }

    /** The image shows this leader; {@link FollowedLeader#NOBODY}: it follows nobody any more. */
    public void follow(FollowedLeader leader) {
        step(new FollowerInput.LeaderChanged(leader));
    }

    /** Follows nobody any more, whatever the image says: the replica goes, or the node stops. */
    public void close() {
        FollowedLeader last = state().leader();
        follow(new FollowedLeader(FollowedLeader.NOBODY, last.leaderEpoch() + 1, last.history()));
    }

    /** Deletes the records before an offset, if nobody leads in this epoch (rule 24). */
    public void adoptLogStart(int leaderEpoch, long startOffset) {
        step(new FollowerInput.LogStartRequired(leaderEpoch, startOffset));
    }

    /** Whether only what is on the disk is acknowledged from now on. */
    public void flushChanged(boolean fsync) {
        step(new FollowerInput.FlushChanged(fsync));
        makeDurable();
    }

    /**
     * The disk may have failed or recovered, and what a cut let fail be asked of it again: nothing
     * may be appended any more that would.
     */
    public void tick() {
        boolean writable = log.isWritable();
        step(new FollowerInput.StorageHealth(!writable));
        if (writable) {
            makeDurable();
        }
    }

    @Override
    public void pushed(
            long generation,
            int leaderEpoch,
            long highWatermark,
            long logStartOffset,
            List<BatchBytes> batches) {
        List<FollowerEffect> effects = new ArrayList<>();
        lock.lock();
        try {
            long base = PushedBatches.beginning(batches, log.logEndOffset());
            boolean spans = PushedBatches.spans(batches, logStartOffset, leaderEpoch);
            stepLocked(
                    new Pushed(generation, leaderEpoch, base, highWatermark, logStartOffset, spans),
                    effects);
            if (effects.removeIf(effect -> effect instanceof Take)) {
                if (hasMissedTombstone(batches, leaderEpoch, highWatermark)) {
                    stepLocked(new FollowerInput.MissedRemoval(logStartOffset), effects);
                } else {
                    takeLocked(batches, leaderEpoch, logStartOffset, effects);
                }
            }
        } finally {
            lock.unlock();
        }
        consumers.refresh();
        for (FollowerEffect effect : effects) {
            if (effect instanceof RestartInBatch restart) {
                restartIn(batches.get(0), restart.startOffset(), leaderEpoch);
            } else {
                run(effect);
            }
        }
        makeDurable();
    }

    private boolean hasMissedTombstone(
            List<BatchBytes> batches, int leaderEpoch, long highWatermark) {
        // A mirror also appends batches that its source has compacted, and the ISR must take those.
        long endOffset = log.mirror().isPresent() ? highWatermark : Long.MAX_VALUE;
        if (!missedTombstones.existIn(batches, endOffset, log, leaderEpoch)) {
            return false;
        }
        LOG.warn(
                "The leader has removed a tombstone that this replica lacks, copying the log again"
                        + " partition={} logEndOffset={}",
                partition,
                log.logEndOffset());
        return true;
    }

    /**
     * Batches are replicated whole. After a crash between these steps the log starts too early,
     * which keeps the replica out of the ISR until it has followed the leader's log start (R18).
     */
    private void restartIn(BatchBytes pushed, long startOffset, int leaderEpoch) {
        // The pushed bytes are valid only during the call.
        BatchBytes batch = BatchBytes.of(pushed.toContiguous());
        replace(
                "reset",
                batch.header().baseOffset(),
                restart -> {
                    restart.run();
                    missedTombstones.onRestarted(leaderEpoch);
                    log.appendAsFollower(List.of(batch), clock.epochMillis());
                    log.deleteRecords(startOffset);
                });
    }

    private void takeLocked(
            List<BatchBytes> batches,
            int leaderEpoch,
            long leaderLogStart,
            List<FollowerEffect> effects) {
        FollowerInput problem = null;
        long before = log.logEndOffset();
        try {
            Invariant.checkHeld(lock, partition);
            checkPhase(Phase.FOLLOWING);
            Invariant.checkEqual(
                    leaderEpoch,
                    state.leader().leaderEpoch(),
                    "pushed epoch == followed epoch",
                    partition);
            int own = PushedBatches.countOfEpoch(batches, leaderEpoch);
            log.appendAsFollower(batches.subList(0, own), clock.epochMillis());
            if (own > 0) {
                Invariant.checkOrder(
                        log.lastLeaderEpoch(),
                        leaderEpoch,
                        "appended epoch <= followed epoch",
                        partition);
            }
            if (own < batches.size()) {
                throw PushedBatches.ofLaterEpoch(batches.get(own), leaderEpoch);
            }
        } catch (RejectedException refused) {

            LOG.warn(
                    "Could not append data from the leader partition={} reason={} message={}",
                    partition,
                    refused.code(),
                    refused.getMessage());
            problem = PushedBatches.problemOf(refused.code(), leaderLogStart);
        } catch (RuntimeException bug) {
            log.breaker().trip(bug);
        }
        if (log.logEndOffset() > before) {
            stepLocked(
                    new FollowerInput.Appended(log.logEndOffset(), log.lastLeaderEpoch()), effects);
        }
        if (problem != null) {
            stepLocked(problem, effects);
        }
    }

    /** Looks into its own history of epochs where the files' work runs. */
    @Override
    public void diverged(long generation, int leaderEpoch, int epoch, long endOffset) {
        files.run(
                () -> {
                    EpochEnd own = log.endOffsetForEpoch(epoch);
                    step(
                            new FollowerInput.Diverged(
                                    generation,
                                    leaderEpoch,
                                    epoch,
                                    endOffset,
                                    own.leaderEpoch(),
                                    own.endOffset()));
                });
    }

    @Override
    public void lost(long generation) {
        step(new FollowerInput.SubscriptionLost(generation));
    }

    private void step(FollowerInput input) {
        List<FollowerEffect> effects = new ArrayList<>();
        lock.lock();
        try {
            stepLocked(input, effects);
        } finally {
            lock.unlock();
        }
        consumers.refresh();
        run(effects);
    }

    private void stepLocked(FollowerInput input, List<FollowerEffect> effects) {
        Invariant.checkHeld(lock, partition);
        FollowerCore.Step step = GUARDED.step(log.breaker(), state, input, clock.nanoTime());
        try {
            if (step.next().phase() == Phase.FOLLOWING) {
                Invariant.checkOrder(
                        step.next().acknowledgedEnd(),
                        log.logEndOffset(),
                        "acknowledged end <= log end",
                        partition);
            }
            state = step.next();
            effects.addAll(step.effects());
        } catch (BrokenInvariantException broken) {
            log.breaker().trip(broken);
        }
    }

    private void checkPhase(Phase required) {
        Invariant.check(
                state.phase() == required,
                "the follower must be %s to change the log of %s",
                required,
                partition);
    }

    private void run(List<FollowerEffect> effects) {
        for (FollowerEffect effect : effects) {
            run(effect);
        }
    }

    private void run(FollowerEffect effect) {
        Invariant.checkNotHeld(lock, partition);
        if (effect instanceof Acknowledge said) {
            leaders.acknowledge(this, said);
        } else if (effect instanceof Subscribe asked) {
            leaders.subscribe(this, asked);
        } else if (effect instanceof Unsubscribe over) {
            leaders.unsubscribe(this, over);
        } else if (effect instanceof WakeAt wake) {
            long delay = Math.max(0, wake.nanos() - clock.nanoTime());
            timers.schedule(Duration.ofNanos(delay), () -> step(new FollowerInput.Ticked()));
        } else if (effect instanceof Cut cut && cut.toLogStart()) {
            replace("cut", cut.endOffset(), restart -> truncateOr(cut.endOffset(), restart));
        } else if (effect instanceof Cut cut) {
            change("cut", () -> log.truncateTo(cut.endOffset()));
        } else if (effect instanceof Restart restart) {
            restart(restart);
        } else if (effect instanceof SaveMark save) {
            change("mark", () -> log.history().save(HistoryMark.following(save.leaderEpoch())));
        } else if (effect instanceof DeleteBefore deletion) {
            change("trim", () -> log.deleteRecords(deletion.startOffset()));
        } else if (effect instanceof AdvanceLogStart advance) {
            files.run(() -> advance(advance.startOffset()));
        } else if (effect instanceof Halt halt) {
            LOG.error(
                    "Stopped replication and kept the log: the leader's log diverges below the high"
                        + " watermark, so the leader has lost committed records that this replica"
                        + " has. Copy them out with kq inspect --records; to discard them, reassign"
                        + " the partition off this broker and back partition={} divergesAt={}"
                        + " highWatermark={}",
                    partition,
                    halt.cutOffset(),
                    halt.highWatermark());
        }
    }

    /** Changes the log's files, and tells the core what it is then, also when that failed. */
    private void change(String what, Runnable work) {
        files.run(
                () -> {
                    checkPhase(Phase.CUTTING);
                    try {
                        work.run();
                        LOG.info(
                                "Aligned log with the leader change={} partition={} start={}"
                                        + " end={}",
                                what,
                                partition,
                                log.logStartOffset(),
                                log.logEndOffset());
                    } catch (RejectedException e) {
                        LOG.error(
                                "Could not {} the log partition={} reason={} message={}",
                                what,
                                partition,
                                e.code(),
                                e.getMessage());
                        step(new FollowerInput.StorageHealth(true));
                        Runnable restart = unfinishedRestart;
                        if (restart != null && e.code() == ErrorCode.DISK_FULL) {
                            // The deleted log would never become writable again.
                            timers.schedule(RESTART_RETRY, () -> change(what, restart));
                            return;
                        }
                    }
                    step(new FollowerInput.LogChanged(endsOf(log)));
                });
    }

    /** A {@link #change} that may run what it is given to restart the log at an offset. */
    private void replace(String what, long startOffset, Consumer<Runnable> work) {
        var unused =
                files.producersAt(startOffset)
                        .whenComplete(
                                (producers, failure) -> {
                                    if (producers == null) {
                                        retryLater(failure);
                                        return;
                                    }
                                    Runnable restart = () -> restartAt(startOffset, producers);
                                    change(what, () -> work.accept(restart));
                                });
    }

    /** The log and its disk are as they were, and the next subscription asks for the change. */
    private void retryLater(Throwable failure) {
        Bugs.reportIfBug("Failed to get the producers from the leader", failure);
        LOG.warn(
                "Failed to get the producers from the leader, retrying partition={} reason={}",
                partition,
                RejectionCodec.fromThrowable(failure).getMessage());
        timers.schedule(
                RETRY_PAUSE_MAX,
                () -> files.run(() -> step(new FollowerInput.LogChanged(endsOf(log)))));
    }

    private void truncateOr(long endOffset, Runnable ifInsideBatch) {
        try {
            log.truncateTo(endOffset);
        } catch (RejectedException e) {
            if (e.code() != ErrorCode.INVALID_ARGUMENT) {
                throw e;
            }
            ifInsideBatch.run();
        }
    }

    private void restart(Restart asked) {
        replace(
                "reset",
                asked.startOffset(),
                restart -> {
                    restart.run();
                    log.history().save(HistoryMark.following(asked.leaderEpoch()));
                });
    }

    private void restartAt(long startOffset, Optional<ProducerSnapshot> producers) {
        unfinishedRestart = () -> restartAt(startOffset, producers);
        PartitionLog begun = files.restart(startOffset, producers);
        unfinishedRestart = null;
        lock.lock();
        try {
            log = begun;
            durability = watch(begun);
        } finally {
            lock.unlock();
        }
    }

    private void advance(long startOffset) {
        try {
            long start = log.deleteRecords(Math.min(startOffset, log.logEndOffset()));
            step(new FollowerInput.StartAdvanced(start));
        } catch (RejectedException e) {
            LOG.warn(
                    "Failed to advance the log start offset partition={} reason={} message={}",
                    partition,
                    e.code(),
                    e.getMessage());
            step(new FollowerInput.StorageHealth(true));
        }
    }

    private void makeDurable() {
        durability.onAppended();
    }

    private DurabilityWatch watch(PartitionLog watched) {
        return new DurabilityWatch(
                watched,
                () -> state().fsync(),
                new DurabilityWatch.Listener() {
                    @Override
                    public void onDurable(long endOffset) {
                        if (log == watched) {
                            step(new FollowerInput.BecameDurable(endOffset));
                        }
                    }

                    @Override
                    public void onFailed(Throwable failure) {
                        LOG.debug("Could not flush log partition={}", partition, failure);
                        if (log == watched) {
                            step(new FollowerInput.StorageHealth(!watched.isWritable()));
                        }
                    }
                });
    }
}
