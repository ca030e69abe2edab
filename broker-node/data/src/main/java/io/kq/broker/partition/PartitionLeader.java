package io.kq.broker.partition;

import io.kq.broker.partition.ack.AckQueue;
import io.kq.broker.partition.ack.Acks;
import io.kq.broker.partition.ack.DurabilityWatch;
import io.kq.broker.partition.ack.Offer;
import io.kq.broker.partition.core.leader.Admission;
import io.kq.broker.partition.core.leader.IsrProposal;
import io.kq.broker.partition.core.leader.IsrView;
import io.kq.broker.partition.core.leader.LeaderCore;
import io.kq.broker.partition.core.leader.LeaderEffect;
import io.kq.broker.partition.core.leader.LeaderEffect.AbandonWaiting;
import io.kq.broker.partition.core.leader.LeaderEffect.AnswerCommitted;
import io.kq.broker.partition.core.leader.LeaderEffect.AnswerLeaderAcks;
import io.kq.broker.partition.core.leader.LeaderEffect.Propose;
import io.kq.broker.partition.core.leader.LeaderEffect.Refuse;
import io.kq.broker.partition.core.leader.LeaderInput;
import io.kq.broker.partition.core.leader.LeaderState;
import io.kq.broker.partition.isr.Proposals;
import io.kq.log.BatchValidator;
import io.kq.log.PartitionLog;
import io.kq.log.PartitionLog.AppendOutcome;
import io.kq.log.PartitionLog.EpochEnd;
import io.kq.metadata.decision.IsrProposal.Member;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.TopicPartition;
import io.kq.runtime.Alarm;
import io.kq.runtime.BrokenInvariantException;
import io.kq.runtime.Clock;
import io.kq.runtime.EventLoop;
import io.kq.runtime.Invariant;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/**
 * The leader of one partition in one leader epoch: takes appends, says what may be read. Made by
 * {@link PartitionRegistry} when this node is elected, resigned by it once; the next epoch has
 * another one, so that nothing of an epoch is ever answered by another (R16).
 *
 * <p>Any thread. One lock guards the log's tail, the core's state and the waiting acknowledgements;
 * nobody is called back under it.
 *
 * <p>Invariants: a new batch has this leader epoch, and starts at or after the log end that the
 * state knows (R4). A write is acknowledged only up to the high watermark, or with acks=1 up to the
 * end of the leader's own copy (R1, S5). A violation takes the replica out of service.
 */
public final class PartitionLeader implements PartitionRoute {

    private final TopicPartition partition;
    private final int leaderEpoch;
    private final PartitionLog log;
    private final GuardedLeaderCore core;
    private final Clock clock;
    private final Alarm timer;

    /** Whether a record counts only when it is on the disk; the state follows. */
    private volatile boolean fsync;

    private final DurabilityWatch durability;

    private final ReentrantLock lock = new ReentrantLock();

    /** Guarded by {@link #lock}. */
    private LeaderState state;

    /** Guarded by {@link #lock}. */
    private final AckQueue acks = new AckQueue();

    private final LeaderLog reads;
    private final ReadReplica consumers;

    /** Changed under {@link #lock}. */
    private final ReplicaLinks followers;

    private final Proposals proposals;
    private final PendingDeletions deletions;

    /** Set once, under the lock, when the epoch is over. */
    private volatile @Nullable RejectedException resigned;

    PartitionLeader(
            TopicPartition partition,
            PartitionLog log,
            LeaderCore core,
            LeaderState elected,
            Proposals proposals,
            Clock clock,
            EventLoop timers) {
        this.partition = partition;
        this.log = log;
        this.core = new GuardedLeaderCore(core, log.breaker());
        this.proposals = proposals;
        this.clock = clock;
        this.state = elected;
        this.followers = new ReplicaLinks(partition, elected.term().leaderEpoch());
        this.reads =
                new LeaderLog(
                        partition,
                        elected.term(),
                        log,
                        elected.highWatermark(),
                        ReadSource.LEADER,
                        () -> {
                            wakeReaders();
                            followers.onWatermarksMoved();
                        });
        this.leaderEpoch = elected.term().leaderEpoch();
        this.consumers = new ReadReplica(partition, leaderEpoch, reads);
        this.deletions = new PendingDeletions(partition, timers);
        this.timer = new Alarm(timers, this::expire);
        this.fsync = elected.term().fsync();
        this.durability = new DurabilityWatch(log, () -> fsync, new Durability());
    }

    public TopicPartition partition() {
        return partition;
    }

    /** The topic by its id: a topic made anew under the same name has another one. */
    public UUID topicId() {
        return log.partition().topicId();
    }

    /** The log, for those who read it. */
    public LeaderLog reads() {
        return reads;
    }

    /** The local log, for uploads. */
    public PartitionLog log() {
        return log;
    }

    /** Validates batches before they are offered, without the lock. */
    public BatchValidator validator() {
        return log.validator();
    }

    /** Whether the epoch is not over. A caller that kept this leader asks for the route anew. */
    public boolean isLeading() {
        return resigned == null;
    }

    /**
     * Appends the first of a producer's batches, and those that can go in the same write, on the
     * receiving event loop. What that sets free is answered at once, and woken when the turn ends.
     *
     * @param offers which all want the same acks within the same time
     * @return how many were taken, at least one
     * @throws RejectedException for the first: NOT_LEADER, NOT_ENOUGH_REPLICAS, and what {@link
     *     PartitionLog#appendRun} refuses; for all if it is not definite. No listener is called
     */
    public int append(List<Offer> offers, Turn turn) {
        long deadlineNanos = turn.nowNanos() + offers.get(0).timeoutNanos();
        List<AppendOutcome> done;
        boolean waits;
        lock.lock();
        try {
            checkMayAppend(offers.get(0));
            done = Offer.append(offers, log, leaderEpoch, turn.nowMillis());
            if (!done.get(0).duplicate()) {
                checkAppended(done.get(0));
            }
            for (int i = 0; i < done.size(); i++) {
                offers.get(i).waitIn(acks, done.get(i), deadlineNanos);
                followers.countAppended(done.get(i), offers.get(i).batch().sizeBytes());
            }
            stepLocked(new LeaderInput.Appended(log.logEndOffset()), turn);
            if (!followers.isEmpty()) {
                turn.appended(this);
            }
            if (done.get(0).duplicate()) {
                releaseLocked(turn);
            }
            waits = !acks.isEmpty();
        } finally {
            lock.unlock();
        }
        turn.answerReleased(reads.logStartOffset());
        makeDurable();
        if (waits) {
            timer.arm(deadlineNanos, turn.nowNanos());
        }
        return done.size();
    }

    /** Does not throw: the batch is written, so its producer waits for an unknown outcome. */
    private void checkAppended(AppendOutcome first) {
        try {
            Invariant.checkOrder(
                    state.logEndOffset(),
                    first.baseOffset(),
                    "previous log end <= appended offset",
                    partition);
            Invariant.checkEqual(
                    log.lastLeaderEpoch(),
                    leaderEpoch,
                    "appended epoch == leader epoch",
                    partition);
        } catch (BrokenInvariantException broken) {
            log.breaker().trip(broken);
        }
    }

    private void checkMayAppend(Offer offer) {
        checkLeading();
        Admission admission = Admission.of(state, offer.wanted() == Acks.ALL, offer.needsMinIsr());
        if (admission != Admission.TAKEN) {
            throw Refusals.of(admission, partition, state.isr());
        }
    }

    /**
     * Deletes the records before an offset. Blocks for the leader's own log; the result completes
     * with the new log start once every replica that may lead has followed.
     *
     * @param beforeOffset at most the high watermark; -1: that
     * @throws RejectedException NOT_ENOUGH_REPLICAS, and what {@link LeaderLog#deleteRecords}
     *     throws
     */
    public CompletableFuture<Long> deleteRecords(long beforeOffset) {
        checkLeading();
        IsrView isr = snapshot().isr();
        // On a full disk, deleting is the way to recover, even if it cannot be confirmed.
        if (!isr.isEnough() && log.isWritable()) {
            throw Refusals.of(Admission.NOT_ENOUGH_REPLICAS, partition, isr);
        }
        return reads.deleteRecords(beforeOffset, this::deleteOnReplicas);
    }

    private CompletableFuture<Long> deleteOnReplicas(long beforeOffset) {
        long start = reads.trimming().deleteBefore(beforeOffset);
        CompletableFuture<Long> confirmed = deletions.add(start, log.history());
        step(new LeaderInput.StartAdvanced(start));
        return confirmed;
    }

    /** With {@code flush=fsync}: has what is in the log written to the disk. */
    void makeDurable() {
        Invariant.checkNotHeld(lock, partition);
        durability.onAppended();
    }

    /** What is written from now on counts once it is on the disk, or before. */
    void flushChanged(boolean changed) {
        fsync = changed;
        step(new LeaderInput.FlushChanged(changed));
        makeDurable();
    }

    /** The log's flusher says how far the disk has it, or that it failed. */
    private final class Durability implements DurabilityWatch.Listener {
        @Override
        public void onDurable(long endOffset) {
            step(new LeaderInput.BecameDurable(endOffset));
        }

        @Override
        public void onFailed(Throwable failure) {
            abandonAll(Causes.rejection(failure));
        }
    }

    /** Takes the metadata quorum's newest word on who is in sync. Registry's loop. */
    void isrChanged(IsrView isr) {
        followers.isrChanged(isr);
        step(new LeaderInput.ViewChanged(isr));
    }

    /** Ends the epoch: those that wait are told that the outcome is unknown. Idempotent. */
    void resign(RejectedException reason) {
        List<PartitionWatcher> readers;
        List<ReplicaLink> subscribers;
        Turn turn = new Turn(clock);
        turn.begin();
        lock.lock();
        try {
            if (resigned != null) {
                return;
            }
            resigned = reason;
            readers = consumers.end(reason);
            stepLocked(new LeaderInput.Resigned(), turn);
            subscribers = followers.close();
        } finally {
            lock.unlock();
        }
        timer.cancel();
        turn.abandonReleased(reason);
        turn.end();
        for (PartitionWatcher reader : readers) {
            reader.onResigned(reason);
        }
        for (ReplicaLink subscriber : subscribers) {
            subscriber.onEnded(reason);
        }
    }

    /**
     * Takes a follower's subscription, or says why not; {@code link} is told which. Blocking: looks
     * into the history of epochs.
     *
     * @throws RejectedException NOT_LEADER, STORAGE_FAULT; the link is not told then
     */
    public void subscribe(ReplicaSubscription asked, ReplicaLink link) {
        EpochEnd own = log.endOffsetForEpoch(asked.lastEpoch());
        LeaderInput input =
                new LeaderInput.Subscribed(
                        asked.replica(),
                        asked.brokerEpoch(),
                        asked.generation(),
                        asked.leaderEpoch(),
                        asked.endOffset(),
                        asked.lastEpoch(),
                        own.leaderEpoch(),
                        own.endOffset(),
                        log.logStartOffset());
        Turn turn = new Turn(clock);
        turn.begin();
        lock.lock();
        try {
            checkLeading();
            LeaderCore.Step step = core.step(state, input, turn.nowNanos());
            state = step.next();
            for (LeaderEffect effect : step.effects()) {
                followers.answer(effect, asked, link, turn);
            }
        } finally {
            lock.unlock();
        }
        turn.end();
    }

    /**
     * The follower wants no more, or cannot be reached. By the very subscription: another
     * incarnation's may have the same generation (rule 37).
     */
    public void unsubscribe(ReplicaLink link) {
        LeaderInput.Unsubscribed gone;
        lock.lock();
        try {
            gone = followers.remove(link);
        } finally {
            lock.unlock();
        }
        if (gone != null) {
            step(gone);
        }
    }

    /**
     * A follower says how far it has the log. What that commits is answered before this returns.
     */
    public void acknowledged(LeaderInput.Acknowledged said) {
        step(said);
    }

    private void propose(IsrProposal wanted) {
        Invariant.checkNotHeld(lock, partition);
        proposals.propose(
                new io.kq.metadata.decision.IsrProposal(
                        topicId(),
                        partition.partition(),
                        wanted.leaderEpoch(),
                        wanted.partitionEpoch(),
                        wanted.members().stream()
                                .map(m -> new Member(m.replica(), m.brokerEpoch()))
                                .toList()),
                outcome -> step(new LeaderInput.ProposalAnswered(wanted.number(), outcome)));
    }

    /** Time has passed, and the disk may have failed or recovered. */
    void tick() {
        if (!followers.areNone()) {
            step(new LeaderInput.StorageHealth(!log.isWritable()));
            step(new LeaderInput.Ticked());
            followers.tick(reads.highWatermark());
        }
    }

    /** Whether a controller has answered within a session's length. */
    void controllerReach(boolean lost) {
        if (!followers.areNone()) {
            step(new LeaderInput.ControllerReach(lost));
        }
    }

    /** Tells those that wait that the outcome is unknown; the epoch goes on. */
    private void abandonAll(RejectedException reason) {
        Turn turn = new Turn(clock);
        turn.begin();
        lock.lock();
        try {
            acks.releaseAll(turn.released());
        } finally {
            lock.unlock();
        }
        turn.abandonReleased(reason);
        turn.end();
    }

    private void step(LeaderInput input) {
        Invariant.checkNotHeld(lock, partition);
        Turn turn = new Turn(clock);
        turn.begin();
        lock.lock();
        try {
            stepLocked(input, turn);
        } finally {
            lock.unlock();
        }
        turn.answerReleased(reads.logStartOffset());
        turn.end();
    }

    /** Steps the core; collects what its effects set free, to be run without the lock. */
    private void stepLocked(LeaderInput input, Turn turn) {
        Invariant.checkHeld(lock, partition);
        LeaderCore.Step step = core.step(state, input, turn.nowNanos());
        LeaderState next = step.next();
        try {
            // First, so that a state whose watermarks fail their checks acknowledges nothing.
            reads.publish(next.highWatermark(), core.isReadable(next), next.controllerLost());
            state = next;
            collect(step.effects(), turn);
            deletions.settle(state, turn);
        } catch (BrokenInvariantException broken) {
            log.breaker().trip(broken);
        }
    }

    private void collect(List<LeaderEffect> effects, Turn turn) {
        for (int i = 0; i < effects.size(); i++) {
            LeaderEffect effect = effects.get(i);
            if (effect instanceof AnswerLeaderAcks leaderAcks) {
                Invariant.checkOrder(
                        leaderAcks.endOffset(),
                        state.ownEndOffset(),
                        "acks=1 end <= end of the leader's copy",
                        partition);
                acks.releaseLeaderAcks(leaderAcks.endOffset(), turn.released());
            } else if (effect instanceof AnswerCommitted committed) {
                Invariant.checkOrder(
                        committed.highWatermark(),
                        state.highWatermark(),
                        "acks=all end <= high watermark",
                        partition);
                acks.releaseCommitted(committed.highWatermark(), turn.released());
                turn.advanced(this);
            } else if (effect instanceof AbandonWaiting) {
                acks.releaseAll(turn.released());
            } else if (effect instanceof Refuse refuse) {
                followers.end(refuse, turn);
            } else if (effect instanceof Propose propose) {
                turn.then(() -> propose(propose.proposal()));
            }
        }
    }

    /** A duplicate may have been satisfied before it came: no step says so. */
    private void releaseLocked(Turn turn) {
        Invariant.checkHeld(lock, partition);
        acks.releaseLeaderAcks(state.ownEndOffset(), turn.released());
        acks.releaseCommitted(state.highWatermark(), turn.released());
    }

    /** Timer's loop. */
    private void expire() {
        Turn turn = new Turn(clock);
        turn.begin();
        long next = 0;
        boolean waits;
        lock.lock();
        try {
            acks.releaseExpired(turn.nowNanos(), turn.released());
            waits = !acks.isEmpty();
            if (waits) {
                next = acks.nearestDeadlineNanos();
            }
        } finally {
            lock.unlock();
        }
        turn.abandonReleased(
                new RejectedException(
                        ErrorCode.NOT_ENOUGH_REPLICAS_AFTER_APPEND,
                        "the leader of "
                                + partition
                                + " wrote the batch, but replicas did not acknowledge it in time"));
        turn.end();
        if (waits) {
            timer.arm(next, turn.nowNanos());
        }
    }

    /** Wakes those that wait for committed data. Not under the lock. */
    void wakeReaders() {
        Invariant.checkNotHeld(lock, partition);
        consumers.wake();
        followers.onCommitted();
    }

    /** Has followers pushed what is new. Not under the lock. */
    void wakeFollowers() {
        Invariant.checkNotHeld(lock, partition);
        followers.onAppended();
    }

    /** The epoch in which this node leads. */
    public int leaderEpoch() {
        return leaderEpoch;
    }

    /** By follower, how many records it has not acknowledged in this epoch. Any thread. */
    public Map<Integer, Long> lags() {
        return snapshot().lags(log.logStartOffset());
    }

    /** The bytes that were appended in this epoch. Any thread. */
    public long appendedBytes() {
        return followers.appendedBytes();
    }

    private LeaderState snapshot() {
        lock.lock();
        try {
            return state;
        } finally {
            lock.unlock();
        }
    }

    private void checkLeading() {
        RejectedException over = resigned;
        if (over != null) {
            throw over;
        }
    }

    /** This leader as consumers see it. */
    public ReadReplica readReplica() {
        return consumers;
    }

    /** Whether a follower has a subscription. Never blocks. */
    boolean isFollowedBy(int replica) {
        return followers.isSubscribed(replica);
    }
}
