package io.kq.broker.partition.core.leader;

import io.kq.broker.partition.core.leader.IsrProposal.Outcome;
import io.kq.broker.partition.core.leader.LeaderEffect.AbandonWaiting;
import io.kq.broker.partition.core.leader.LeaderEffect.AnswerCommitted;
import io.kq.broker.partition.core.leader.LeaderEffect.AnswerLeaderAcks;
import io.kq.broker.partition.core.leader.LeaderEffect.Propose;
import io.kq.broker.partition.core.leader.LeaderEffect.Push;
import io.kq.broker.partition.core.leader.LeaderEffect.Refuse;
import io.kq.broker.partition.core.leader.LeaderEffect.TellDiverged;
import io.kq.broker.partition.core.leader.LeaderInput.Acknowledged;
import io.kq.broker.partition.core.leader.LeaderInput.Appended;
import io.kq.broker.partition.core.leader.LeaderInput.BecameDurable;
import io.kq.broker.partition.core.leader.LeaderInput.ControllerReach;
import io.kq.broker.partition.core.leader.LeaderInput.FlushChanged;
import io.kq.broker.partition.core.leader.LeaderInput.ProposalAnswered;
import io.kq.broker.partition.core.leader.LeaderInput.Resigned;
import io.kq.broker.partition.core.leader.LeaderInput.StartAdvanced;
import io.kq.broker.partition.core.leader.LeaderInput.StorageHealth;
import io.kq.broker.partition.core.leader.LeaderInput.Subscribed;
import io.kq.broker.partition.core.leader.LeaderInput.Ticked;
import io.kq.broker.partition.core.leader.LeaderInput.Unsubscribed;
import io.kq.broker.partition.core.leader.LeaderInput.ViewChanged;
import io.kq.runtime.Invariant;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The state machine of a partition leader. It advances the high watermark, decides which appends
 * are acknowledged, validates follower subscriptions, and proposes ISR changes.
 *
 * <p>Unlike in Kafka, followers do not poll. A follower <em>subscribes</em> with its log end and
 * last epoch. If its log is a prefix of the leader's, the leader pushes batches from there on, and
 * the follower acknowledges them. Otherwise the leader tells it where to truncate.
 *
 * <p>A <em>generation</em> numbers a follower's subscriptions, and the <em>own end</em> is the
 * leader's log end, or with fsync its durable end. Rule numbers refer to
 * docs/internals/replication.md, and "R11" and the like to docs/internals/invariants.md.
 *
 * <p>It is pure and thread-safe: the same state, input and time give the same result. The caller
 * keeps the state and executes the effects.
 *
 * <p>Each step checks that {@code log start <= high watermark <= own end <= log end}, and that the
 * high watermark, the log end and the partition epoch never decrease.
 */
public final class LeaderCore {

    private static final Duration PROPOSAL_PAUSE = Duration.ofMillis(500);

    private final IsrPolicy isrPolicy;
    private final long proposalPauseNanos;

    /**
     * Creates a core with the default backoff of proposals.
     *
     * @param bounds how long a follower may lag before it should leave the ISR
     */
    public LeaderCore(LagBounds bounds) {
        this(bounds, PROPOSAL_PAUSE.toNanos());
    }

    /**
     * Creates a core.
     *
     * @param proposalPauseNanos the backoff after a proposal that failed or has an unknown outcome
     */
    public LeaderCore(LagBounds bounds, long proposalPauseNanos) {
        this.isrPolicy = new IsrPolicy(bounds);
        this.proposalPauseNanos = proposalPauseNanos;
    }

    /** The state after a step, and the effects that the caller must execute. */
    public record Step(LeaderState next, List<LeaderEffect> effects) {}

    /**
     * Whether consumers may see the high watermark. Until it reaches the start of the epoch, it may
     * be lower than one that the previous leader reported (R5, KIP-207).
     */
    public boolean isReadable(LeaderState state) {
        return state.highWatermark() >= state.term().epochStartOffset();
    }

    /**
     * Applies one input. A resigned leader rejects subscriptions and ignores all other inputs.
     *
     * @param nowNanos monotonic
     */
    public Step step(LeaderState state, LeaderInput input, long nowNanos) {
        Step step = decide(state, input, nowNanos);
        checkInvariants(state, step.next());
        return step;
    }

    private static void checkInvariants(LeaderState before, LeaderState next) {
        Invariant.check(
                next.logStartOffset() <= next.highWatermark()
                        && next.highWatermark() <= next.ownEndOffset()
                        && next.ownEndOffset() <= next.logEndOffset(),
                "a leader's high watermark is outside its log: %s",
                next);
        Invariant.check(
                next.highWatermark() >= before.highWatermark()
                        && next.logEndOffset() >= before.logEndOffset()
                        && next.isr().partitionEpoch() >= before.isr().partitionEpoch(),
                "a leader's high watermark, log end or partition epoch fell: %s",
                next);
    }

    private Step decide(LeaderState state, LeaderInput input, long nowNanos) {
        if (state.resigned()) {
            return input instanceof Subscribed subscribed
                    ? reject(state, subscribed, Refusal.OLDER_EPOCH)
                    : new Step(state, List.of());
        }
        if (input instanceof Appended appended) {
            return advanceHighWatermark(
                    state, onAppended(state, appended.logEndOffset(), nowNanos));
        }
        if (input instanceof BecameDurable durable) {
            return advanceHighWatermark(state, state.withDurableEnd(durable.endOffset()));
        }
        if (input instanceof StartAdvanced advanced) {
            return new Step(state.withLogStart(advanced.logStartOffset()), List.of());
        }
        if (input instanceof FlushChanged flush) {
            return advanceHighWatermark(state, state.withFsync(flush.fsync()));
        }
        if (input instanceof Acknowledged acknowledged) {
            return onAcknowledged(state, acknowledged, nowNanos);
        }
        if (input instanceof Subscribed subscribed) {
            return onSubscribed(state, subscribed);
        }
        if (input instanceof Unsubscribed unsubscribed) {
            return onUnsubscribed(state, unsubscribed, nowNanos);
        }
        if (input instanceof ViewChanged changed) {
            return onViewChanged(state, changed.isr(), nowNanos);
        }
        if (input instanceof ProposalAnswered answered) {
            return advanceAndPropose(
                    state, onProposalAnswered(state, answered, nowNanos), nowNanos);
        }
        if (input instanceof ControllerReach reach) {
            return advanceAndPropose(state, state.withControllerLost(reach.lost()), nowNanos);
        }
        if (input instanceof StorageHealth health) {
            return advanceAndPropose(state, state.withStorageFailed(health.failed()), nowNanos);
        }
        if (input instanceof Ticked) {
            return advanceAndPropose(state, state, nowNanos);
        }
        if (input instanceof Resigned) {
            // The next leader may truncate and reuse their offsets, so pending appends fail with an
            // unknown outcome (rule 2, R16).
            return new Step(state.withResigned(), List.of(new AbandonWaiting()));
        }
        throw new IllegalStateException("no rule for " + input);
    }

    /** A follower that was caught up starts to lag now, not at its last acknowledgement. */
    @SuppressWarnings("ReferenceEquality")
    private static LeaderState onAppended(LeaderState state, long logEnd, long nowNanos) {
        List<FollowerProgress> followers = state.followers();
        List<FollowerProgress> changed = followers;
        for (int i = 0; i < followers.size(); i++) {
            FollowerProgress follower = followers.get(i);
            if (follower.endOffset() >= state.logEndOffset() && logEnd > state.logEndOffset()) {
                if (changed == followers) {
                    changed = new ArrayList<>(followers);
                }
                changed.set(i, follower.leftBehindAt(logEnd, nowNanos));
            }
        }
        return state.withLogEnd(logEnd, changed);
    }

    private Step onAcknowledged(LeaderState state, Acknowledged input, long nowNanos) {
        FollowerProgress progress = state.follower(input.replica());
        if (progress == null || !isCurrent(input, progress, state)) {
            return new Step(state, List.of());
        }
        FollowerProgress next =
                progress.acknowledged(input.endOffset(), state.logEndOffset(), nowNanos)
                        .startingAt(input.logStartOffset());
        return advanceAndPropose(
                state, state.withFollower(input.failed() ? next.withFailure() : next), nowNanos);
    }

    /**
     * Whether an acknowledgement describes the follower's current log (rule 13). It needs the
     * leader's epoch (R11), the registered broker epoch (R12) and the current generation, because
     * the follower may have truncated or lost records since an earlier one.
     */
    private static boolean isCurrent(
            Acknowledged ack, FollowerProgress progress, LeaderState state) {
        return ack.leaderEpoch() == state.term().leaderEpoch()
                && ack.brokerEpoch() == progress.brokerEpoch()
                && ack.generation() == progress.generation()
                && ack.endOffset() <= state.logEndOffset();
    }

    private Step onSubscribed(LeaderState state, Subscribed input) {
        Refusal refusal = validateSubscription(state, input);
        if (refusal != null) {
            return reject(state, input, refusal);
        }
        FollowerProgress progress = Objects.requireNonNull(state.follower(input.replica()));
        LeaderState next =
                state.withFollower(progress.subscribed(input.generation()))
                        .withLogStart(input.logStartOffset());
        LeaderEffect effect =
                isPrefixOfLeaderLog(input, state)
                        ? new Push(
                                input.replica(),
                                input.generation(),
                                Math.max(input.endOffset(), input.logStartOffset()))
                        : divergence(input);
        return new Step(next, List.of(effect));
    }

    /**
     * Whether all that the follower has is in the leader's log, or before its start (rule 5).
     *
     * <p>The leader's log must have the follower's last epoch, and that epoch must reach the
     * follower's end (KIP-101, KIP-279). Nothing before the log start can be compared. If the
     * follower's log is empty but starts after the leader's log start, there is no epoch to
     * compare. The leader accepts that position only if the follower is eligible to lead. Any other
     * follower must begin again at the leader's log start.
     *
     * <p>In the subscription, {@code logStartOffset}, {@code ownEpoch} and {@code ownEpochEnd}
     * describe the leader's log: its start, its largest epoch that is not above the follower's last
     * one, and that epoch's end offset.
     */
    private static boolean isPrefixOfLeaderLog(Subscribed subscription, LeaderState state) {
        if (subscription.endOffset() <= subscription.logStartOffset()) {
            return true;
        }
        if (subscription.lastEpoch() < 0) {
            return subscription.endOffset() <= state.logEndOffset()
                    && state.mayLead(subscription.replica(), subscription.brokerEpoch());
        }
        return subscription.ownEpoch() == subscription.lastEpoch()
                && subscription.ownEpochEnd() >= subscription.endOffset();
    }

    /**
     * Ignores the late end of an older subscription, which must not end the current one (rule 37).
     */
    private Step onUnsubscribed(LeaderState state, Unsubscribed input, long nowNanos) {
        FollowerProgress progress = state.follower(input.replica());
        if (progress == null
                || progress.brokerEpoch() != input.brokerEpoch()
                || progress.generation() != input.generation()) {
            return new Step(state, List.of());
        }
        return advanceAndPropose(state, state.withFollower(progress.unsubscribed()), nowNanos);
    }

    /** An empty log has no epoch and nothing to lose, so it restarts at the leader's log start. */
    private static LeaderEffect divergence(Subscribed input) {
        long end = input.lastEpoch() < 0 ? input.logStartOffset() : input.ownEpochEnd();
        return new TellDiverged(input.replica(), input.generation(), input.ownEpoch(), end);
    }

    private static @Nullable Refusal validateSubscription(LeaderState state, Subscribed input) {
        if (input.leaderEpoch() < state.term().leaderEpoch()) {
            return Refusal.OLDER_EPOCH;
        }
        if (input.leaderEpoch() > state.term().leaderEpoch()) {
            return Refusal.NEWER_EPOCH;
        }
        FollowerProgress progress = state.follower(input.replica());
        if (progress == null) {
            return Refusal.NO_REPLICA;
        }
        if (progress.brokerEpoch() != input.brokerEpoch()) {
            return Refusal.OTHER_INCARNATION;
        }
        return input.generation() <= progress.generation() ? Refusal.OLDER_GENERATION : null;
    }

    private static Step reject(LeaderState state, Subscribed input, Refusal reason) {
        return new Step(state, List.of(new Refuse(input.replica(), input.generation(), reason)));
    }

    /** Ignores an outdated view. Resets the progress of followers whose broker epoch changed. */
    private Step onViewChanged(LeaderState state, IsrView isr, long nowNanos) {
        if (isr.partitionEpoch() < state.isr().partitionEpoch()) {
            return new Step(state, List.of());
        }
        List<FollowerProgress> followers = new ArrayList<>();
        List<LeaderEffect> effects = new ArrayList<>();
        for (ReplicaView view : isr.replicas()) {
            if (view.replica() == state.term().nodeId()) {
                continue;
            }
            FollowerProgress known = state.follower(view.replica());
            if (known != null && known.brokerEpoch() == view.brokerEpoch()) {
                followers.add(known);
            } else {
                followers.add(
                        FollowerProgress.unheard(
                                view.replica(),
                                view.brokerEpoch(),
                                state.logEndOffset(),
                                nowNanos));
                endSubscription(known, Refusal.OTHER_INCARNATION, effects);
            }
        }
        for (FollowerProgress known : state.followers()) {
            if (isr.replica(known.replica()) == null) {
                endSubscription(known, Refusal.NO_REPLICA, effects);
            }
        }
        boolean epochIncreased = isr.partitionEpoch() > state.isr().partitionEpoch();
        PendingIsr pending = epochIncreased ? state.pending().settled() : state.pending();
        Step step = advanceAndPropose(state, state.withIsr(isr, followers, pending), nowNanos);
        effects.addAll(step.effects());
        return new Step(step.next(), effects);
    }

    private static void endSubscription(
            @Nullable FollowerProgress known, Refusal reason, List<LeaderEffect> effects) {
        if (known != null && known.generation() > 0) {
            effects.add(new Refuse(known.replica(), known.generation(), reason));
        }
    }

    private LeaderState onProposalAnswered(
            LeaderState state, ProposalAnswered input, long nowNanos) {
        PendingIsr pending = state.pending();
        IsrProposal inFlight = pending.inFlight();
        if (inFlight == null || inFlight.number() != input.number()) {
            return state;
        }
        long retryAtNanos = nowNanos + proposalPauseNanos;
        if (input.outcome() == Outcome.TAKEN) {
            // Accepted. The proposal stays pending until the image with the new ISR arrives.
            return state;
        }
        // A proposal with an unknown outcome may have been accepted, so its members still count for
        // the high watermark (rule 20).
        boolean rejected = input.outcome() == Outcome.REFUSED;
        return state.withPending(
                rejected ? pending.refused(retryAtNanos) : pending.inDoubt(retryAtNanos));
    }

    /** Advances the high watermark, and then proposes an ISR change if one is due. */
    private Step advanceAndPropose(LeaderState before, LeaderState changed, long nowNanos) {
        Step moved = advanceHighWatermark(before, changed);
        IsrProposal proposal = nextProposal(moved.next(), nowNanos);
        if (proposal == null) {
            return moved;
        }
        List<LeaderEffect> effects = new ArrayList<>(moved.effects());
        effects.add(new Propose(proposal));
        PendingIsr pending = moved.next().pending().proposed(proposal);
        return new Step(moved.next().withPending(pending), effects);
    }

    /**
     * The next ISR proposal, or null. While an earlier proposal's outcome is unknown, even the
     * unchanged ISR is proposed: its acceptance increases the partition epoch, after which the
     * controller can no longer accept the earlier one (rule 20).
     */
    private @Nullable IsrProposal nextProposal(LeaderState state, long nowNanos) {
        PendingIsr pending = state.pending();
        if (state.controllerLost() || !pending.mayPropose(nowNanos)) {
            return null;
        }
        List<Integer> wanted = isrPolicy.wanted(state, nowNanos);
        if (wanted.equals(state.isr().committed()) && pending.isEmpty()) {
            return null;
        }
        List<IsrProposal.Member> members = new ArrayList<>();
        for (int replica : wanted) {
            ReplicaView view = state.isr().replica(replica);
            if (view != null) {
                members.add(new IsrProposal.Member(replica, view.brokerEpoch()));
            }
        }
        return new IsrProposal(
                pending.lastNumber() + 1,
                state.term().leaderEpoch(),
                state.isr().partitionEpoch(),
                members);
    }

    /** Advances the high watermark if possible, and acknowledges the appends that are satisfied. */
    private Step advanceHighWatermark(LeaderState before, LeaderState changed) {
        long highWatermark = Math.max(changed.highWatermark(), replicatedEnd(changed));
        boolean moved = highWatermark > changed.highWatermark();
        LeaderState next = moved ? changed.withHighWatermark(highWatermark) : changed;
        boolean ownEndAdvanced = next.ownEndOffset() > before.ownEndOffset();
        if (ownEndAdvanced && moved) {
            return new Step(
                    next,
                    List.of(
                            new AnswerLeaderAcks(next.ownEndOffset()),
                            new AnswerCommitted(highWatermark)));
        }
        if (ownEndAdvanced) {
            return new Step(next, List.of(new AnswerLeaderAcks(next.ownEndOffset())));
        }
        return new Step(next, moved ? List.of(new AnswerCommitted(highWatermark)) : List.of());
    }

    /**
     * The least end offset in the maximal ISR: the committed members and the proposed ones (rules
     * 12 to 14). The controller may already have accepted a proposal and could elect its members
     * (R9; AsyncIsr.tla shows the data loss otherwise). A member that has not acknowledged in this
     * epoch keeps the high watermark from advancing, as does a committed ISR below the minimum
     * (R10, KIP-966).
     */
    private static long replicatedEnd(LeaderState state) {
        if (!state.isr().isEnough()) {
            return state.highWatermark();
        }
        long least = state.ownEndOffset();
        List<Integer> committed = state.isr().committed();
        for (int i = 0; i < committed.size(); i++) {
            least = Math.min(least, state.endOf(committed.get(i)));
        }
        List<FollowerProgress> followers = state.followers();
        for (int i = 0; i < followers.size(); i++) {
            FollowerProgress follower = followers.get(i);
            if (state.isProposed(follower.replica())) {
                least = Math.min(least, follower.endOffset());
            }
        }
        return least;
    }
}
