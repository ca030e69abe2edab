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
 * A follower replica. Unlike Kafka's fetcher it does not poll: it subscribes, and the leader pushes
 * batches. It appends them, acknowledges its log end, and truncates records that the leader lacks.
 * {@link FollowerCore} makes the decisions, and this class executes their effects. An instance
 * lasts across leader changes, until this replica itself is elected.
 *
 * <p>Any thread may call it. One lock guards appends and the state, and no callback runs under it.
 * Truncations and other blocking changes run through {@link ReplicaIo}.
 *
 * <p>Invariants: it appends only what the leader of its current epoch pushes, and no batch of a
 * later epoch. While it follows, {@code acknowledged end <= log end}. Its log is truncated or
 * replaced only in {@link Phase#TRUNCATING}, which excludes appends. A violation takes the replica
 * out of service.
 */
public final class PartitionFollower implements Follower {

    private static final Logger LOG = LoggerFactory.getLogger(PartitionFollower.class);

    private static final Duration RETRY_PAUSE_MAX = Duration.ofMillis(100);
    private static final Duration RESTART_RETRY = Duration.ofSeconds(5);

    private static final FollowerCore CORE = new FollowerCore(RETRY_PAUSE_MAX.toNanos());
    private static final GuardedFollowerCore GUARDED = new GuardedFollowerCore(CORE);

    private final TopicPartition partition;

    /** Sends this follower's messages to its leader. */
    private final LeaderLinks leaders;

    /** Runs blocking disk I/O, one task at a time. */
    private final ReplicaIo files;

    private final Clock clock;
    private final EventLoop timers;
    private final ReentrantLock lock = new ReentrantLock();

    /** Guarded by {@link #lock}. */
    private volatile FollowerState state;

    /** Replaced when the log restarts. Written under {@link #lock}, while no append is possible. */
    private volatile PartitionLog log;

    private volatile DurabilityWatch durability;

    /** Set from the deletion of the log until its replacement is open. */
    private volatile @Nullable Runnable unfinishedRestart;

    /** Detects that the leader compacted a tombstone away before this replica copied it. */
    private final MissedTombstones missedTombstones = new MissedTombstones();

    /** The consumers that fetch from this follower (KIP-392). */
    private volatile FollowerConsumers consumers = FollowerConsumers.NONE;

    /**
     * Creates a follower without a leader.
     *
     * @param initialState the state that matches {@code log}
     */
    public PartitionFollower(
            TopicPartition partition,
            PartitionLog log,
            FollowerState initialState,
            LeaderLinks leaders,
            ReplicaIo files,
            Clock clock,
            EventLoop timers) {
        this.partition = partition;
        this.log = log;
        this.state = initialState;
        this.leaders = leaders;
        this.files = files;
        this.clock = clock;
        this.timers = timers;
        this.durability = durabilityWatch(log);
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

    /** The current state. Waits for an append that is in progress. */
    public FollowerState state() {
        lock.lock();
        try {
            return state;
        } finally {
            lock.unlock();
        }
    }

    /** The state after the last step. Never waits for an append. */
    public FollowerState lastState() {
        return state;
    }

    /** The exclusive end of what consumers may read in a state; negative: nothing. */
    public static long readableEnd(FollowerState state) {
        return CORE.readableEnd(state);
    }

    /** Registers the consumers to refresh after each step. */
    public void serve(FollowerConsumers newConsumers) {
        consumers = newConsumers;
    }

    @Override
    public boolean hasConsumers() {
        return consumers.exist();
    }

    /** The current log. A restart of the log replaces the object. */
    public PartitionLog log() {
        return log;
    }

    /** Whether it is changing its log, so that no other role may use the log yet. */
    public boolean isChangingFiles() {
        return state().phase() == Phase.TRUNCATING;
    }

    /** Whether it refuses to truncate committed records. Never waits for an append. */
    public boolean isHalted() {
        return state.phase() == Phase.HALTED;
    }

    /**
     * Switches to the leader in the image, or stops following for {@link FollowedLeader#NOBODY}.
     */
    public void follow(FollowedLeader leader) {
        step(new FollowerInput.LeaderChanged(leader));
    }

    /** Stops following regardless of the image, because the replica or the node is stopping. */
    public void close() {
        FollowedLeader last = state().leader();
        follow(new FollowedLeader(FollowedLeader.NOBODY, last.leaderEpoch() + 1, last.history()));
    }

    /** Deletes the records before an offset, if nobody leads in this epoch (rule 24). */
    public void adoptLogStart(int leaderEpoch, long startOffset) {
        step(new FollowerInput.LogStartRequired(leaderEpoch, startOffset));
    }

    /** Applies a change of the topic's {@code flush} setting. */
    public void flushChanged(boolean fsync) {
        step(new FollowerInput.FlushChanged(fsync));
        makeDurable();
    }

    /**
     * Checks whether the disk has failed or recovered. Also repeats a sync request that a
     * truncation made fail, since no further append may come to trigger one.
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
                    appendLocked(batches, leaderEpoch, logStartOffset, effects);
                }
            }
        } finally {
            lock.unlock();
        }
        consumers.refresh();
        for (FollowerEffect effect : effects) {
            if (effect instanceof RestartInBatch restart) {
                restartInBatch(batches.get(0), restart.startOffset(), leaderEpoch);
            } else {
                run(effect);
            }
        }
        makeDurable();
    }

    private boolean hasMissedTombstone(
            List<BatchBytes> batches, int leaderEpoch, long highWatermark) {
        // A mirror's leader also appends batches that its source has compacted. The ISR must accept
        // those, so only committed batches are checked.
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
     * Replaces the log when the leader's log start is inside a batch: appends the whole batch, and
     * then deletes its records before the start. After a crash between these steps the log starts
     * too early, which keeps the replica out of the ISR until it has adopted the leader's log
     * start.
     */
    private void restartInBatch(BatchBytes pushed, long startOffset, int leaderEpoch) {
        // The pushed bytes are valid only during the call.
        BatchBytes batch = BatchBytes.of(pushed.toContiguous());
        replaceLog(
                "reset",
                batch.header().baseOffset(),
                restart -> {
                    restart.run();
                    missedTombstones.onRestarted(leaderEpoch);
                    log.appendAsFollower(List.of(batch), clock.epochMillis());
                    log.deleteRecords(startOffset);
                });
    }

    private void appendLocked(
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
            int validCount = PushedBatches.countOfEpoch(batches, leaderEpoch);
            log.appendAsFollower(batches.subList(0, validCount), clock.epochMillis());
            if (validCount > 0) {
                Invariant.checkOrder(
                        log.lastLeaderEpoch(),
                        leaderEpoch,
                        "appended epoch <= followed epoch",
                        partition);
            }
            if (validCount < batches.size()) {
                throw PushedBatches.ofLaterEpoch(batches.get(validCount), leaderEpoch);
            }
        } catch (RejectedException rejected) {

            LOG.warn(
                    "Could not append data from the leader partition={} reason={} message={}",
                    partition,
                    rejected.code(),
                    rejected.getMessage());
            problem = PushedBatches.problemOf(rejected.code(), leaderLogStart);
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

    /** Looks up the epoch in the local log on a file thread, because that may block. */
    @Override
    public void diverged(long generation, int leaderEpoch, int epoch, long endOffset) {
        files.run(() -> {
            EpochEnd localEnd = log.endOffsetForEpoch(epoch);
            step(
                    new FollowerInput.Diverged(
                            generation,
                            leaderEpoch,
                            epoch,
                            endOffset,
                            localEnd.leaderEpoch(),
                            localEnd.endOffset()));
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
        if (effect instanceof Acknowledge acknowledge) {
            leaders.acknowledge(this, acknowledge);
        } else if (effect instanceof Subscribe subscribe) {
            leaders.subscribe(this, subscribe);
        } else if (effect instanceof Unsubscribe unsubscribe) {
            leaders.unsubscribe(this, unsubscribe);
        } else if (effect instanceof WakeAt wake) {
            long delay = Math.max(0, wake.nanos() - clock.nanoTime());
            timers.schedule(Duration.ofNanos(delay), () -> step(new FollowerInput.Ticked()));
        } else if (effect instanceof Cut cut && cut.toLogStart()) {
            replaceLog("cut", cut.endOffset(), restart -> truncateOr(cut.endOffset(), restart));
        } else if (effect instanceof Cut cut) {
            changeLog("cut", () -> log.truncateTo(cut.endOffset()));
        } else if (effect instanceof Restart restart) {
            restartLog(restart);
        } else if (effect instanceof SaveMark save) {
            changeLog("mark", () -> log.history().save(HistoryMark.following(save.leaderEpoch())));
        } else if (effect instanceof DeleteBefore deletion) {
            changeLog("trim", () -> log.deleteRecords(deletion.startOffset()));
        } else if (effect instanceof AdvanceLogStart advance) {
            files.run(() -> advanceLogStart(advance.startOffset()));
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

    /**
     * Changes the log on a file thread, and reports its new offsets to the core, even on failure.
     */
    private void changeLog(String operation, Runnable work) {
        files.run(() -> {
            checkPhase(Phase.TRUNCATING);
            try {
                work.run();
                LOG.info(
                        "Aligned log with the leader change={} partition={} start={}" + " end={}",
                        operation,
                        partition,
                        log.logStartOffset(),
                        log.logEndOffset());
            } catch (RejectedException e) {
                LOG.error(
                        "Could not {} the log partition={} reason={} message={}",
                        operation,
                        partition,
                        e.code(),
                        e.getMessage());
                step(new FollowerInput.StorageHealth(true));
                Runnable restart = unfinishedRestart;
                if (restart != null && e.code() == ErrorCode.DISK_FULL) {
                    // The old log is already deleted, so the replica has no usable log
                    // until the restart is repeated.
                    timers.schedule(RESTART_RETRY, () -> changeLog(operation, restart));
                    return;
                }
            }
            step(new FollowerInput.LogChanged(endsOf(log)));
        });
    }

    /**
     * A {@link #changeLog} that may restart the log. It first fetches the producer state at {@code
     * startOffset}, and passes {@code work} the action that restarts the log there.
     */
    private void replaceLog(String operation, long startOffset, Consumer<Runnable> work) {
        var _ =
                files.producersAt(startOffset)
                        .whenComplete((producers, failure) -> {
                            if (producers == null) {
                                retryLater(failure);
                                return;
                            }
                            Runnable restart = () -> restartAt(startOffset, producers);
                            changeLog(operation, () -> work.accept(restart));
                        });
    }

    /** Subscribes again after a backoff. The log is unchanged, so the change is requested again. */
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

    private void restartLog(Restart request) {
        replaceLog(
                "reset",
                request.startOffset(),
                restart -> {
                    restart.run();
                    log.history().save(HistoryMark.following(request.leaderEpoch()));
                });
    }

    private void restartAt(long startOffset, Optional<ProducerSnapshot> producers) {
        unfinishedRestart = () -> restartAt(startOffset, producers);
        PartitionLog newLog = files.restart(startOffset, producers);
        unfinishedRestart = null;
        lock.lock();
        try {
            log = newLog;
            durability = durabilityWatch(newLog);
        } finally {
            lock.unlock();
        }
    }

    private void advanceLogStart(long startOffset) {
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

    private DurabilityWatch durabilityWatch(PartitionLog watched) {
        return new DurabilityWatch(
                watched,
                () -> state().fsync(),
                new DurabilityWatch.Listener() {
                    @Override
                    @SuppressWarnings("ReferenceEquality")
                    public void onDurable(long endOffset) {
                        if (log == watched) {
                            step(new FollowerInput.BecameDurable(endOffset));
                        }
                    }

                    @Override
                    @SuppressWarnings("ReferenceEquality")
                    public void onFailed(Throwable failure) {
                        LOG.debug("Could not flush log partition={}", partition, failure);
                        if (log == watched) {
                            step(new FollowerInput.StorageHealth(!watched.isWritable()));
                        }
                    }
                });
    }
}
