package io.kq.broker.partition.core.follower;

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
import io.kq.broker.partition.core.follower.FollowerInput.Appended;
import io.kq.broker.partition.core.follower.FollowerInput.BecameDurable;
import io.kq.broker.partition.core.follower.FollowerInput.Diverged;
import io.kq.broker.partition.core.follower.FollowerInput.FlushChanged;
import io.kq.broker.partition.core.follower.FollowerInput.LeaderChanged;
import io.kq.broker.partition.core.follower.FollowerInput.LogChanged;
import io.kq.broker.partition.core.follower.FollowerInput.LogStartRequired;
import io.kq.broker.partition.core.follower.FollowerInput.MissedRemoval;
import io.kq.broker.partition.core.follower.FollowerInput.PushRefused;
import io.kq.broker.partition.core.follower.FollowerInput.Pushed;
import io.kq.broker.partition.core.follower.FollowerInput.StartAdvanced;
import io.kq.broker.partition.core.follower.FollowerInput.StorageHealth;
import io.kq.broker.partition.core.follower.FollowerInput.SubscriptionLost;
import io.kq.broker.partition.core.follower.FollowerInput.Ticked;
import io.kq.broker.partition.core.follower.FollowerState.Phase;
import io.kq.protocol.history.HistoryMark;
import io.kq.runtime.Invariant;
import java.util.ArrayList;
import java.util.List;

/**
 * The state machine of a follower. It decides when to subscribe to the leader, what to append and
 * acknowledge, and when to truncate or restart the log. To <em>restart</em> a log is to replace it
 * with an empty one at a given offset.
 *
 * <p>A <em>mark</em> is a {@link HistoryMark}, which is saved with the log and names the epoch of a
 * leader whose log it is a prefix of. Elections use it to compare logs. A <em>generation</em>
 * numbers the follower's subscriptions. Rule numbers refer to docs/internals/replication.md, and
 * "R11" and the like to docs/internals/invariants.md.
 *
 * <p>It is pure and thread-safe: the same state, input and time give the same result. The caller
 * keeps the state and executes the effects.
 *
 * <p>Each step checks that the high watermark is within the log, and that the leader epoch never
 * decreases.
 */
public final class FollowerCore {

    /** The {@link #readableEnd} of a follower from which consumers may read nothing. */
    public static final long NOT_READABLE = -1;

    private final long maxBackoffNanos;

    /**
     * Creates a core.
     *
     * @param maxBackoffNanos the maximum backoff after a subscription was rejected or lost
     */
    public FollowerCore(long maxBackoffNanos) {
        this.maxBackoffNanos = maxBackoffNanos;
    }

    /**
     * The exclusive end of what consumers may read, or {@link #NOT_READABLE} (rule 42, R19). It is
     * the high watermark, unless the log is being truncated or is known to differ from the
     * leader's. A high watermark that was learned before an unclean election says nothing about the
     * present log.
     */
    public long readableEnd(FollowerState state) {
        boolean intact = state.phase() != Phase.TRUNCATING && state.phase() != Phase.HALTED;
        boolean current = state.leader().history().includes(state.watermark().epoch());
        return intact && current ? state.highWatermark() : NOT_READABLE;
    }

    /** The state after a step, and the effects that the caller must execute. */
    public record Step(FollowerState next, List<FollowerEffect> effects) {}

    /**
     * Applies one input.
     *
     * @param nowNanos monotonic
     */
    public Step step(FollowerState state, FollowerInput input, long nowNanos) {
        Step step = decide(state, input, nowNanos);
        checkInvariants(state, step.next());
        return step;
    }

    private static void checkInvariants(FollowerState before, FollowerState next) {
        LogEnds log = next.log();
        Invariant.check(
                log.startOffset() <= next.highWatermark()
                        && next.highWatermark() <= log.endOffset(),
                "a follower's high watermark is outside its log: %s",
                next);
        Invariant.check(
                next.leader().leaderEpoch() >= before.leader().leaderEpoch(),
                "a follower's leader epoch fell: %s",
                next);
    }

    private Step decide(FollowerState state, FollowerInput input, long nowNanos) {
        if (input instanceof Pushed pushed) {
            return onPushed(state, pushed, nowNanos);
        }
        if (input instanceof Appended appended) {
            return onAppended(state, appended);
        }
        if (input instanceof BecameDurable durable) {
            return onDurable(state, durable.endOffset());
        }
        if (input instanceof StartAdvanced advanced) {
            return onStartAdvanced(state, advanced.startOffset());
        }
        if (input instanceof LeaderChanged changed) {
            return onLeaderChanged(state, changed.leader());
        }
        if (input instanceof Diverged diverged) {
            return onDiverged(state, diverged, nowNanos);
        }
        if (input instanceof LogChanged changed) {
            return onLogChanged(state, changed.log());
        }
        if (input instanceof SubscriptionLost lost) {
            return lost.generation() == state.generation() && state.isSubscribed()
                    ? backOff(state, List.of(), nowNanos)
                    : noEffects(state);
        }
        if (input instanceof PushRefused) {
            return state.isSubscribed() ? unsubscribeAndBackOff(state, nowNanos) : noEffects(state);
        }
        if (input instanceof MissedRemoval missed) {
            return state.isSubscribed()
                    ? restartLog(state, missed.leaderLogStart())
                    : noEffects(state);
        }
        if (input instanceof LogStartRequired required) {
            return onLogStartRequired(state, required);
        }
        if (input instanceof StorageHealth health) {
            return onStorageHealth(state, health.failed());
        }
        if (input instanceof FlushChanged flush) {
            return acknowledgeIfAdvanced(
                    state, state.withDisk(flush.fsync(), state.storageFailed()));
        }
        if (input instanceof Ticked) {
            return state.phase() == Phase.PAUSING && nowNanos - state.retry().atNanos() >= 0
                    ? subscribe(state, List.of())
                    : noEffects(state);
        }
        throw new IllegalStateException("no rule for " + input);
    }

    private static Step noEffects(FollowerState state) {
        return new Step(state, List.of());
    }

    /** Ignores an older leader epoch. In a new one, even a halted replica subscribes again. */
    private static Step onLeaderChanged(FollowerState state, FollowedLeader leader) {
        if (leader.leaderEpoch() < state.leader().leaderEpoch() || leader.equals(state.leader())) {
            return noEffects(state);
        }
        if (leader.leaderEpoch() == state.leader().leaderEpoch()
                && leader.nodeId() == state.leader().nodeId()) {
            return noEffects(state.withLeader(leader));
        }
        List<FollowerEffect> effects = new ArrayList<>();
        if (state.isSubscribed()) {
            effects.add(unsubscribe(state));
        }
        FollowerState next = state.withLeader(leader);
        return next.phase() == Phase.TRUNCATING
                ? new Step(next, effects)
                : subscribe(next, effects);
    }

    private static Step subscribe(FollowerState state, List<FollowerEffect> before) {
        if (!state.leader().exists()) {
            return new Step(state.with(Phase.IDLE), before);
        }
        FollowerState next = state.subscribing();
        List<FollowerEffect> effects = new ArrayList<>(before);
        effects.add(
                new Subscribe(
                        next.leader().nodeId(),
                        next.generation(),
                        next.leader().leaderEpoch(),
                        next.log().endOffset(),
                        next.log().lastEpoch()));
        return new Step(next, effects);
    }

    private Step backOff(FollowerState state, List<FollowerEffect> before, long nowNanos) {
        FollowerState next = state.pausing(nowNanos, maxBackoffNanos);
        List<FollowerEffect> effects = new ArrayList<>(before);
        effects.add(new WakeAt(next.retry().atNanos()));
        return new Step(next, effects);
    }

    /** Cancels the subscription, and subscribes again after a backoff. */
    private Step unsubscribeAndBackOff(FollowerState state, long nowNanos) {
        return backOff(state, List.of(unsubscribe(state)), nowNanos);
    }

    /** Whether a message belongs to the current subscription and leader epoch (rule 9, R11). */
    private static boolean isCurrent(FollowerState state, long generation, int leaderEpoch) {
        return state.isSubscribed()
                && generation == state.generation()
                && leaderEpoch == state.leader().leaderEpoch();
    }

    private Step onPushed(FollowerState state, Pushed input, long nowNanos) {
        if (!isCurrent(state, input.generation(), input.leaderEpoch())) {
            return noEffects(state);
        }
        if (state.storageFailed()) {
            return reportDiskFailure(state);
        }
        if (input.spansLogStart() && input.leaderLogStart() >= state.log().endOffset()) {
            return new Step(
                    state.with(Phase.TRUNCATING),
                    List.of(unsubscribe(state), new RestartInBatch(input.leaderLogStart())));
        }
        if (input.leaderLogStart() > state.log().endOffset()) {
            return restartLog(state, input.leaderLogStart());
        }
        if (state.phase() == Phase.SUBSCRIBING && isUnverified(state, input.leaderLogStart())) {
            return restartLog(state, input.leaderLogStart());
        }
        HistoryMark mark = state.log().mark();
        if (!state.leader().history().includes(mark) || mark.startInferred()) {
            // The leader has accepted this log, but only a saved mark proves that in an election.
            return beginLogChange(state, new SaveMark(state.leader().leaderEpoch()));
        }
        if (state.phase() == Phase.SUBSCRIBING
                && mayCommitOldRecords(state, input.leaderHighWatermark())) {
            return beginLogChange(state, new SaveMark(state.leader().leaderEpoch()));
        }
        List<FollowerEffect> effects = new ArrayList<>(2);
        FollowerState next = applyLogStart(applyHighWatermark(state, input), input, effects);
        if (state.phase() == Phase.SUBSCRIBING) {
            next = next.with(Phase.FOLLOWING);
            effects.add(acknowledge(next));
        }
        if (input.hasData() && input.baseOffset() > next.log().endOffset()) {
            return unsubscribeAndBackOff(next, nowNanos);
        }
        if (input.hasData() && input.baseOffset() == next.log().endOffset()) {
            effects.add(new Take());
        }
        return new Step(next, effects);
    }

    private static Step restartLog(FollowerState state, long startOffset) {
        return beginLogChange(state, new Restart(startOffset, state.leader().leaderEpoch()));
    }

    /**
     * Whether the leader has accepted a log that may not be a copy of its own. There are two cases.
     * The log may have lost segments that the leader still has (rule 48). Or it ends exactly at the
     * leader's log start, so that the leader compared nothing, and its last records are not known
     * to be the leader's (rule 8).
     */
    private static boolean isUnverified(FollowerState state, long leaderLogStart) {
        LogEnds log = state.log();
        if (state.leader().history().doubtsStart(log.mark(), log.startOffset())
                && log.startOffset() > leaderLogStart) {
            return true;
        }
        boolean known =
                state.leader().history().includes(log.mark())
                        && (state.highWatermark() == log.endOffset()
                                || log.lastEpoch() == state.leader().leaderEpoch());
        return leaderLogStart == log.endOffset() && leaderLogStart > 0 && !known;
    }

    /**
     * Whether this follower's acknowledgement may commit old records at offsets where the leader of
     * an intermediate epoch wrote others (Raft, figure 8). The follower must then save a mark
     * first, so that a later election knows which records to keep (rule 46).
     */
    private static boolean mayCommitOldRecords(FollowerState state, long leaderHighWatermark) {
        LogEnds log = state.log();
        int epoch = state.leader().leaderEpoch();
        return log.lastEpoch() < epoch - 1
                && log.endOffset() > Math.max(leaderHighWatermark, log.startOffset())
                && log.mark().acceptedEpoch() < epoch;
    }

    /** Unsubscribes and starts a change to the log. {@link LogChanged} subscribes again. */
    private static Step beginLogChange(FollowerState state, FollowerEffect change) {
        return new Step(state.with(Phase.TRUNCATING), List.of(unsubscribe(state), change));
    }

    /**
     * Deletes records as the controller requires for an election. The request is ignored in a later
     * epoch, when the log may no longer be the one that the controller compared.
     */
    private static Step onLogStartRequired(FollowerState state, LogStartRequired input) {
        boolean applies =
                input.leaderEpoch() == state.leader().leaderEpoch()
                        && !state.leader().exists()
                        && state.phase() == Phase.IDLE
                        && input.startOffset() > state.log().durableStartOffset()
                        && input.startOffset() <= state.log().endOffset();
        return applies
                ? new Step(
                        state.with(Phase.TRUNCATING),
                        List.of(new DeleteBefore(input.startOffset())))
                : noEffects(state);
    }

    private static FollowerState applyHighWatermark(FollowerState state, Pushed input) {
        return state.with(
                state.log(),
                state.watermark()
                        .in(state.leader().history(), state.log().startOffset())
                        .raised(
                                input.leaderHighWatermark(),
                                state.leader().leaderEpoch(),
                                state.log().endOffset()));
    }

    /** Advances the log start to the leader's, but not above the high watermark (rule 11). */
    private static FollowerState applyLogStart(
            FollowerState state, Pushed input, List<FollowerEffect> effects) {
        long start = Math.min(input.leaderLogStart(), state.highWatermark());
        // A new subscription repeats a deletion that failed.
        LogEnds log = state.log();
        if (start
                <= (state.phase() == Phase.SUBSCRIBING
                        ? log.durableStartOffset()
                        : log.startOffset())) {
            return state;
        }
        effects.add(new AdvanceLogStart(start));
        return state.with(log.startingAt(start), state.watermark());
    }

    private static Unsubscribe unsubscribe(FollowerState state) {
        return new Unsubscribe(state.leader().nodeId(), state.generation());
    }

    private static Acknowledge acknowledge(FollowerState state) {
        return new Acknowledge(
                state.leader().nodeId(),
                state.generation(),
                state.leader().leaderEpoch(),
                state.acknowledgedEnd(),
                state.log().durableStartOffset(),
                state.storageFailed());
    }

    private static Step onAppended(FollowerState state, Appended input) {
        LogEnds log = state.log().appended(input.endOffset(), input.lastEpoch());
        KnownWatermark watermark = state.watermark();
        FollowerState next =
                state.with(
                        log,
                        watermark.raised(
                                watermark.told(), state.leader().leaderEpoch(), log.endOffset()));
        if (next.phase() == Phase.FOLLOWING && mayCommitOldRecords(next, watermark.told())) {
            return beginLogChange(next, new SaveMark(next.leader().leaderEpoch()));
        }
        return !next.fsync() && next.phase() == Phase.FOLLOWING
                ? new Step(next, List.of(acknowledge(next)))
                : noEffects(next);
    }

    private static Step onDurable(FollowerState state, long endOffset) {
        FollowerState next = state.with(state.log().durable(endOffset), state.watermark());
        return acknowledgeIfAdvanced(state, next);
    }

    private static Step onStartAdvanced(FollowerState state, long startOffset) {
        FollowerState next =
                state.with(state.log().durablyStartingAt(startOffset), state.watermark());
        return next.phase() == Phase.FOLLOWING
                ? new Step(next, List.of(acknowledge(next)))
                : noEffects(next);
    }

    /** Acknowledges if there is more to acknowledge than before. */
    private static Step acknowledgeIfAdvanced(FollowerState before, FollowerState next) {
        boolean more = next.acknowledgedEnd() > before.acknowledgedEnd();
        return more && next.phase() == Phase.FOLLOWING
                ? new Step(next, List.of(acknowledge(next)))
                : noEffects(next);
    }

    /**
     * Truncates the log to where it diverges from the leader's, or halts if that would delete
     * records that are known to be committed (rule 7).
     */
    private Step onDiverged(FollowerState state, Diverged input, long nowNanos) {
        if (!isCurrent(state, input.generation(), input.leaderEpoch())) {
            return noEffects(state);
        }
        if (state.storageFailed()) {
            return noEffects(state.with(Phase.IDLE));
        }
        long point = truncationPoint(input);
        if (point >= state.log().endOffset()) {
            // There is nothing to truncate, so subscribe again.
            return backOff(state, List.of(), nowNanos);
        }
        boolean allowed =
                point >= state.highWatermark()
                        || state.log().isEmpty()
                        || (state.log().mark().startInferred()
                                && state.highWatermark() == state.log().startOffset())
                        || !state.leader().history().includes(state.watermark().epoch());
        if (!allowed) {
            return new Step(
                    state.with(Phase.HALTED), List.of(new Halt(point, state.highWatermark())));
        }
        return new Step(state.with(Phase.TRUNCATING), List.of(truncation(state, input, point)));
    }

    /**
     * The lesser of the epoch's end in the leader's log, and the end of the largest epoch not above
     * it in the follower's (rule 6, KIP-101, KIP-279). It is never based on the high watermark,
     * which may lag behind committed records. A leader without such an epoch sends its log start,
     * before which nothing can be compared or is needed.
     */
    private static long truncationPoint(Diverged diverged) {
        return diverged.epoch() < 0
                ? diverged.endOffset()
                : Math.min(diverged.endOffset(), diverged.ownEpochEnd());
    }

    /**
     * Chooses between truncating the log and restarting it. A log start offset implies that the
     * records before it were deleted on purpose, so a log restarts only at the leader's log start.
     * If that is not known yet, it restarts at 0, and the first push advances it.
     */
    private static FollowerEffect truncation(FollowerState state, Diverged input, long point) {
        boolean atLeaderStart = input.epoch() < 0;
        long start = state.log().startOffset();
        return point < start
                ? new Restart(atLeaderStart ? point : 0, state.leader().leaderEpoch())
                : new Cut(point, atLeaderStart || point == start);
    }

    private static Step onLogChanged(FollowerState state, LogEnds log) {
        FollowerState next = state.with(log, state.watermark().within(log));
        if (next.phase() != Phase.TRUNCATING) {
            return noEffects(next);
        }
        return next.storageFailed() ? noEffects(next.with(Phase.IDLE)) : subscribe(next, List.of());
    }

    /** Reports a failed disk, so that the leader removes this replica from the ISR (rule 17). */
    private static Step reportDiskFailure(FollowerState state) {
        FollowerState next = state.with(Phase.IDLE);
        return new Step(next, List.of(acknowledge(next), unsubscribe(next)));
    }

    private static Step onStorageHealth(FollowerState state, boolean failed) {
        if (failed == state.storageFailed()) {
            return noEffects(state);
        }
        FollowerState next = state.withDisk(state.fsync(), failed);
        if (failed) {
            return next.phase() == Phase.FOLLOWING ? reportDiskFailure(next) : noEffects(next);
        }
        return next.phase() == Phase.IDLE ? subscribe(next, List.of()) : noEffects(next);
    }
}
