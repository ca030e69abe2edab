package io.kq.broker.partition;

import io.kq.broker.partition.ack.AckQueue;
import io.kq.broker.partition.ack.Acks;
import io.kq.broker.partition.ack.DurabilityWatch;
import io.kq.broker.partition.ack.PendingAppend;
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
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/**
 * The leader replica of one partition in one leader epoch, like the leader side of Kafka's {@code
 * Partition}. It appends batches, tracks its followers and completes produce requests. {@link
 * LeaderCore} makes the decisions, and this class executes their effects.
 *
 * <p>{@link PartitionRegistry} has one created when this node is elected, and resigns it when the
 * epoch ends. Each epoch has its own instance, so that no epoch acknowledges another's appends.
 *
 * <p>Any thread may call it. One lock, the <em>partition lock</em>, guards appends, the state and
 * the pending acknowledgements. Callbacks are collected in a {@link Turn}, and run after the lock
 * is released.
 *
 * <p>Invariants: a new batch has this leader epoch, and starts at or after the log end in the
 * state. A write is acknowledged only up to the high watermark, or with acks=1 up to the end of the
 * leader's own copy. A violation takes the replica out of service. They are R1, R4, R16 and S5 in
 * docs/internals/invariants.md.
 */
public final class PartitionLeader implements PartitionRoute {

    private final TopicPartition partition;
    private final int leaderEpoch;
    private final PartitionLog log;
    private final GuardedLeaderCore core;
    private final Clock clock;
    private final Alarm timer;

    /** Rejects writes while the object store has uploads that the metadata does not know. */
    private WriteBlock writeBlock;

    /** Whether the topic has {@code flush=fsync}. Set just before the state is told. */
    private volatile boolean fsync;

    private final DurabilityWatch durability;

    private final ReentrantLock lock = new ReentrantLock();

    /** Guarded by {@link #lock}. */
    private LeaderState state;

    /** Guarded by {@link #lock}. */
    private final AckQueue acks = new AckQueue();

    /** The log as this leader serves it, for reads, offset lookups and deletions. */
    private final LeaderLog reads;

    /** This replica as consumers see it. */
    private final ReadReplica consumers;

    /** Modified under {@link #lock}. */
    private final ReplicaLinks followers;

    /** Sends ISR changes to the controller. */
    private final Proposals proposals;

    private final PendingDeletions deletions;

    /** The error for requests after the epoch has ended. Set once, under the lock. */
    private volatile @Nullable RejectedException resigned;

    PartitionLeader(
            TopicPartition partition,
            PartitionLog log,
            LeaderCore core,
            LeaderState initialState,
            Proposals proposals,
            Clock clock,
            EventLoop timers) {
        this.partition = partition;
        this.log = log;
        this.core = new GuardedLeaderCore(core, log.breaker());
        this.proposals = proposals;
        this.clock = clock;
        this.writeBlock = new WriteBlock(PartitionTier.none(log.partition()), () -> false);
        this.state = initialState;
        this.followers = new ReplicaLinks(partition, initialState.term().leaderEpoch());
        this.reads =
                new LeaderLog(
                        partition,
                        initialState.term(),
                        log,
                        initialState.highWatermark(),
                        ReadSource.LEADER,
                        () -> {
                            wakeReaders();
                            followers.onWatermarksMoved();
                        });
        this.leaderEpoch = initialState.term().leaderEpoch();
        this.consumers = new ReadReplica(partition, leaderEpoch, reads);
        this.deletions = new PendingDeletions(partition, timers);
        this.timer = new Alarm(timers, this::expireAcks);
        this.fsync = initialState.term().fsync();
        this.durability = new DurabilityWatch(log, () -> fsync, new FlushListener());
    }

    public TopicPartition partition() {
        return partition;
    }

    /** The topic id. A topic that is recreated under the same name has a different one. */
    public UUID topicId() {
        return log.partition().topicId();
    }

    /** The view of the log for consumers and followers. */
    public LeaderLog reads() {
        return reads;
    }

    /** The local log, for uploads to the object store. */
    public PartitionLog log() {
        return log;
    }

    /** Validates batches before {@link #append}, without the lock. */
    public BatchValidator validator() {
        return log.validator();
    }

    /** False once the epoch has ended. A caller that cached this leader must then route again. */
    public boolean isLeading() {
        return resigned == null;
    }

    /**
     * Appends the first of a producer's batches, and any following ones that fit in the same write.
     * Runs on the caller's thread, and completes the acknowledgements that the append satisfies.
     * {@link Turn#end} wakes followers and consumers.
     *
     * @param offers batches with the same acks and timeout
     * @return how many were accepted, at least one; the caller submits the rest again
     * @throws RejectedException NOT_LEADER, NOT_ENOUGH_REPLICAS, QUORUM_LOST, or an error of {@link
     *     PartitionLog#appendRun}. A definite error applies to the first batch, an indefinite one
     *     to all. No listener is called
     */
    public int append(List<PendingAppend> offers, Turn turn) {
        long deadlineNanos = turn.nowNanos() + offers.get(0).timeoutNanos();
        List<AppendOutcome> outcomes;
        boolean hasPendingAcks;
        lock.lock();
        try {
            checkMayAppend(offers.get(0));
            outcomes = PendingAppend.append(offers, log, leaderEpoch, turn.nowMillis());
            if (!outcomes.get(0).duplicate()) {
                checkAppended(outcomes.get(0));
            }
            for (int i = 0; i < outcomes.size(); i++) {
                offers.get(i).enqueueIn(acks, outcomes.get(i), deadlineNanos);
                followers.countAppended(outcomes.get(i), offers.get(i).batch().sizeBytes());
            }
            stepLocked(new LeaderInput.Appended(log.logEndOffset()), turn);
            if (!followers.isEmpty()) {
                turn.appended(this);
            }
            if (outcomes.get(0).duplicate()) {
                releaseSatisfiedAcks(turn);
            }
            hasPendingAcks = !acks.isEmpty();
        } finally {
            lock.unlock();
        }
        turn.answerReleased(reads.logStartOffset());
        makeDurable();
        if (hasPendingAcks) {
            timer.arm(deadlineNanos, turn.nowNanos());
        }
        return outcomes.size();
    }

    /** Set before the leader is published. */
    void setWriteBlock(WriteBlock block) {
        writeBlock = block;
    }

    /** Stops writes if the store has later uploads than the metadata, and else resumes them. */
    public void onStoreCompared(long generation, Optional<String> laterUploads) {
        writeBlock.update(generation, laterUploads);
    }

    /**
     * Checks the invariants of an append. A violation takes the replica out of service instead of
     * throwing: the batch is already written, so its producer must get an unknown outcome.
     */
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

    private void checkMayAppend(PendingAppend offer) {
        checkLeading();
        writeBlock.check(partition);
        Admission admission = Admission.of(state, offer.wanted() == Acks.ALL, offer.needsMinIsr());
        if (admission != Admission.TAKEN) {
            throw Refusals.of(admission, partition, state.isr());
        }
    }

    /**
     * Deletes the records before an offset. Blocks while the leader deletes its own. The result
     * completes with the new log start once every replica that may lead has deleted them too.
     *
     * @param beforeOffset at most the high watermark, or -1 for the high watermark
     * @throws RejectedException NOT_ENOUGH_REPLICAS, or an error of {@link LeaderLog#deleteRecords}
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

    /** With {@code flush=fsync}, requests a sync up to the log end. */
    void makeDurable() {
        Invariant.checkNotHeld(lock, partition);
        durability.onAppended();
    }

    /** Applies a change of the topic's {@code flush} setting. */
    void flushChanged(boolean enabled) {
        fsync = enabled;
        step(new LeaderInput.FlushChanged(enabled));
        makeDurable();
    }

    /** Receives the results of the log's syncs. */
    private final class FlushListener implements DurabilityWatch.Listener {
        @Override
        public void onDurable(long endOffset) {
            step(new LeaderInput.BecameDurable(endOffset));
        }

        @Override
        public void onFailed(Throwable failure) {
            failPendingAcks(Causes.rejection(failure));
        }
    }

    /** Applies the latest committed ISR. Runs on the registry's event loop. */
    void isrChanged(IsrView isr) {
        followers.isrChanged(isr);
        step(new LeaderInput.ViewChanged(isr));
    }

    /**
     * Ends the epoch. Pending appends fail with an unknown outcome, and consumers and followers get
     * {@code reason}. Idempotent.
     */
    void resign(RejectedException reason) {
        List<PartitionWatcher> watchers;
        List<ReplicaLink> subscribers;
        Turn turn = new Turn(clock);
        turn.begin();
        lock.lock();
        try {
            if (resigned != null) {
                return;
            }
            resigned = reason;
            watchers = consumers.end(reason);
            stepLocked(new LeaderInput.Resigned(), turn);
            subscribers = followers.close();
        } finally {
            lock.unlock();
        }
        timer.cancel();
        turn.abandonReleased(reason);
        turn.end();
        for (PartitionWatcher watcher : watchers) {
            watcher.onResigned(reason);
        }
        for (ReplicaLink subscriber : subscribers) {
            subscriber.onEnded(reason);
        }
    }

    /**
     * Accepts or rejects a follower's subscription, and reports the result to {@code link}. May
     * block, because it looks up a leader epoch in the log.
     *
     * @throws RejectedException NOT_LEADER or STORAGE_FAULT, in which case the link is not called
     */
    public void subscribe(ReplicaSubscription subscription, ReplicaLink link) {
        EpochEnd epochEnd = log.endOffsetForEpoch(subscription.lastEpoch());
        LeaderInput input =
                new LeaderInput.Subscribed(
                        subscription.replica(),
                        subscription.brokerEpoch(),
                        subscription.generation(),
                        subscription.leaderEpoch(),
                        subscription.endOffset(),
                        subscription.lastEpoch(),
                        epochEnd.leaderEpoch(),
                        epochEnd.endOffset(),
                        log.logStartOffset());
        Turn turn = new Turn(clock);
        turn.begin();
        lock.lock();
        try {
            checkLeading();
            LeaderCore.Step step = core.step(state, input, turn.nowNanos());
            state = step.next();
            for (LeaderEffect effect : step.effects()) {
                followers.answer(effect, subscription, link, turn);
            }
        } finally {
            lock.unlock();
        }
        turn.end();
    }

    /**
     * Ends a subscription that the follower cancelled or whose stream failed. The link identifies
     * it, because another incarnation's subscription may have the same generation (subscription
     * number).
     */
    public void unsubscribe(ReplicaLink link) {
        LeaderInput.Unsubscribed unsubscribed;
        lock.lock();
        try {
            unsubscribed = followers.remove(link);
        } finally {
            lock.unlock();
        }
        if (unsubscribed != null) {
            step(unsubscribed);
        }
    }

    /**
     * Applies a follower's acknowledgement. Appends that it commits are completed before this
     * returns.
     */
    public void acknowledged(LeaderInput.Acknowledged said) {
        step(said);
    }

    private void propose(IsrProposal proposal) {
        Invariant.checkNotHeld(lock, partition);
        proposals.propose(
                new io.kq.metadata.decision.IsrProposal(
                        topicId(),
                        partition.partition(),
                        proposal.leaderEpoch(),
                        proposal.partitionEpoch(),
                        proposal.members().stream()
                                .map(m -> new Member(m.replica(), m.brokerEpoch()))
                                .toList()),
                outcome -> step(new LeaderInput.ProposalAnswered(proposal.number(), outcome)));
    }

    /** Periodically checks for a failed disk, lagging followers and an unsent high watermark. */
    void tick() {
        if (!followers.isSingleReplica()) {
            step(new LeaderInput.StorageHealth(!log.isWritable()));
            step(new LeaderInput.Ticked());
            followers.tick(reads.highWatermark());
        }
    }

    /**
     * Tells the leader whether this node has had no controller contact for a session timeout. If
     * so, it accepts only acks=all.
     */
    void updateControllerLost(boolean lost) {
        if (!followers.isSingleReplica()) {
            step(new LeaderInput.ControllerReach(lost));
        }
    }

    /** Fails all pending appends with an unknown outcome, without ending the epoch. */
    private void failPendingAcks(RejectedException reason) {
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

    /** Steps the core, and collects in {@code turn} the work to run after unlocking. */
    private void stepLocked(LeaderInput input, Turn turn) {
        Invariant.checkHeld(lock, partition);
        LeaderCore.Step step = core.step(state, input, turn.nowNanos());
        LeaderState next = step.next();
        try {
            // Publish first, so that nothing is acknowledged if the new watermarks violate an
            // invariant.
            reads.publish(next.highWatermark(), core.isReadable(next), next.controllerLost());
            state = next;
            applyEffects(step.effects(), turn);
            deletions.settle(state, turn);
        } catch (BrokenInvariantException broken) {
            log.breaker().trip(broken);
        }
    }

    private void applyEffects(List<LeaderEffect> effects, Turn turn) {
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

    /**
     * Releases the acknowledgements that are already satisfied. A duplicate batch can be satisfied
     * on arrival, and since it advances no offset, the core emits no effect for it.
     */
    private void releaseSatisfiedAcks(Turn turn) {
        Invariant.checkHeld(lock, partition);
        acks.releaseLeaderAcks(state.ownEndOffset(), turn.released());
        acks.releaseCommitted(state.highWatermark(), turn.released());
    }

    /** Fails the pending appends that have timed out. Runs on the registry's event loop. */
    private void expireAcks() {
        Turn turn = new Turn(clock);
        turn.begin();
        long next = 0;
        boolean hasPendingAcks;
        lock.lock();
        try {
            acks.releaseExpired(turn.nowNanos(), turn.released());
            hasPendingAcks = !acks.isEmpty();
            if (hasPendingAcks) {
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
        if (hasPendingAcks) {
            timer.arm(next, turn.nowNanos());
        }
    }

    /** Wakes the consumers and followers that wait for the high watermark. Not under the lock. */
    void wakeReaders() {
        Invariant.checkNotHeld(lock, partition);
        consumers.wake();
        followers.onCommitted();
    }

    /** Triggers the push of new records to the followers. Not under the lock. */
    void wakeFollowers() {
        Invariant.checkNotHeld(lock, partition);
        followers.onAppended();
    }

    public int leaderEpoch() {
        return leaderEpoch;
    }

    /** Each follower's lag: the records that it has not acknowledged in this epoch. */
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
        RejectedException reason = resigned;
        if (reason != null) {
            throw reason;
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
