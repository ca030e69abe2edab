package io.kq.broker.partition.core.share;

import io.kq.broker.partition.core.share.Losses.Suspicion;
import io.kq.broker.partition.core.share.Range.State;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.runtime.RandomSource;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Computes the state transitions of records during one step of a {@link ShareQueue}. Each method
 * returns the records' next state, or null if they are finished. The members' lock counts and the
 * totals change only in {@link #commit}, so a step that throws has no effect on them.
 */
final class Transitions {

    private final ShareRules rules;
    private final Holders holders;
    private final long nowMillis;

    /**
     * The backoff jitter. It is the same for the whole step, so that adjacent records keep one
     * deadline and stay one range.
     */
    private final int jitterPercent;

    private final List<Range> acknowledged = new ArrayList<>();
    private final List<Range> lost = new ArrayList<>();
    private long accepted;
    private long archived;

    Transitions(ShareRules rules, Holders holders, RandomSource random, long nowMillis) {
        this.rules = rules;
        this.holders = holders;
        this.nowMillis = nowMillis;
        this.jitterPercent = rules.backoff().maxMillis() == 0 ? 0 : Backoff.jitterPercent(random);
    }

    @Nullable Range aged(Range range) {
        boolean due = range.deadlineMillis() <= nowMillis;
        return switch (range.state()) {
            case AVAILABLE -> range;
            case ACQUIRED -> due ? lost(range, rules.backoff()) : range;
            case WAITING -> due ? range.in(State.AVAILABLE, 0) : range;
            case REJECTED, EXHAUSTED, MALFORMED_TIME, BEYOND_RETENTION, UNDECODABLE ->
                    startArchiving(range, range.state());
        };
    }

    @Nullable Range acknowledged(Range range, Acknowledgement outcome) {
        AcknowledgeType type = outcome.type();
        accepted += type == AcknowledgeType.ACCEPT ? range.count() : 0;
        if (range.state() == State.ACQUIRED && type != AcknowledgeType.RENEW) {
            acknowledged.add(range);
        }
        return switch (type) {
            case GAP, ACCEPT -> null;
            case RELEASE ->
                    released(
                            range,
                            outcome.delayMillis() == Acknowledgement.GROUP_BACKOFF
                                    ? waitMillis(range, rules.backoff())
                                    : outcome.delayMillis());
            case REJECT -> startArchiving(range, State.REJECTED);
            case RENEW -> renewed(range);
        };
    }

    private Range renewed(Range range) {
        if (!rules.renewable()) {
            throw new RejectedException(
                    ErrorCode.INVALID_RECORD_STATE,
                    "The group's locks cannot be renewed, because"
                            + " share.renew.acknowledge.enable is false.");
        }
        return range.lockedUntil(nowMillis + rules.lockMillis());
    }

    /**
     * Ends a delivery that got no acknowledgement. With fair delivery, it counts towards the
     * delivery limit only if it is a strike, which means that the record was delivered alone.
     */
    @Nullable Range lost(Range held, Backoff backoff) {
        lost.add(held);
        Fairness fairness = rules.fairness();
        if (fairness == null) {
            return released(held, waitMillis(held, backoff));
        }
        boolean strike =
                held.losses().suspicion() == Suspicion.ON_TRIAL
                        || (!fairness.spread() && holders.isOnlyRecord(held));
        Range range = held.with(held.losses().plus(strike));
        int strikes = range.losses().strikes();
        return strikes >= Fairness.STRIKES_MIN
                        && range.attempts() + strikes >= rules.deliveryLimit()
                ? startArchiving(range, State.EXHAUSTED)
                : retried(range, waitMillis(range, backoff));
    }

    private @Nullable Range released(Range range, long wait) {
        return range.attempts() >= rules.deliveryLimit()
                ? startArchiving(range, State.EXHAUSTED)
                : retried(range, wait);
    }

    private long waitMillis(Range range, Backoff backoff) {
        return backoff.millis(range.attempts() + range.losses().strikes(), jitterPercent);
    }

    private Range retried(Range range, long wait) {
        return wait == 0 ? range.in(State.AVAILABLE, 0) : range.in(State.WAITING, nowMillis + wait);
    }

    private @Nullable Range startArchiving(Range range, State cause) {
        if (rules.deadLetters()) {
            return range.in(cause, 0);
        }
        archived += range.count();
        return null;
    }

    /** Ends the locks, and returns the totals after the step. */
    ShareTotals commit(ShareTotals before) {
        holders.onAcknowledged(acknowledged, rules.lockMillis(), nowMillis);
        lost.forEach(range -> holders.onLost(range, nowMillis));
        return before.plus(accepted, 0, 0, archived, 0);
    }
}
