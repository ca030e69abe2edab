package io.kq.broker.partition.core.share;

import io.kq.broker.partition.core.share.Range.State;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.runtime.Invariant;
import io.kq.runtime.RandomSource;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The records of one partition for one share group (KIP-932). Only unfinished records are kept, so
 * the limit applies to their number and not to the distance between them.
 *
 * <p>One thread at a time. A step that throws changes nothing. Times are milliseconds since the
 * epoch that never go backwards; call {@link #advance} before each other step.
 */
public final class ShareQueue {

    /** Not exceeded even to finish a batch. It bounds the size of a snapshot. */
    public static final int UNFINISHED_MAX = 30_000;

    /** Dead letters and short backoffs reach the limit for a moment, and that is no stall. */
    private static final long STALL_MILLIS = 5_000;

    /** While members hold records, they may only be busy. */
    private static final long HELD_STALL_MILLIS = 60_000;

    private final RandomSource random;

    /** Invariant: all are below {@link #endOffset}. */
    private Ranges ranges;

    /** The first offset that was never delivered. Invariant: never falls. */
    private long endOffset;

    /** When {@link #endOffset} last rose by a fetch; 0: not under this owner. */
    private long advancedMillis;

    private ShareTotals totals;

    /** Grows with each change that should be stored. An acquisition is none. */
    private long revision;

    public ShareQueue(ShareSnapshot stored, RandomSource random) {
        this.random = random;
        this.endOffset = stored.endOffset();
        this.totals = stored.totals();
        this.ranges =
                Ranges.of(stored.ranges()).map(one -> one.withFirstFetchCount((int) one.count()));
        checkEnd();
    }

    /**
     * Expires locks and ends backoffs. Without a dead-letter topic, archives what waits for one.
     */
    public void advance(ShareRules rules, long nowMillis) {
        boolean archives = !rules.deadLetters() && ranges.archiving() > 0;
        if (nowMillis < ranges.nextDeadlineMillis() && !archives) {
            return;
        }
        Change change = new Change(rules, nowMillis);
        change.commit(ranges.map(change::aged));
    }

    /** Whether {@link #trim} would change anything. */
    public boolean losesRecordsBefore(long logStartOffset) {
        return logStartOffset > startOffset()
                && (logStartOffset > endOffset
                        || ranges.list().stream()
                                .anyMatch(one -> one.start() < logStartOffset && needsLog(one)));
    }

    private static boolean needsLog(Range range) {
        return range.state() == State.AVAILABLE || range.state() == State.WAITING;
    }

    /**
     * Gives up the records that the log no longer has. Those that are held can still be accepted.
     */
    public void trim(long logStartOffset) {
        if (!losesRecordsBefore(logStartOffset)) {
            return;
        }
        Rewrite rewrite = new Rewrite(ranges);
        rewrite.replace(0, logStartOffset, one -> needsLog(one) ? null : one);
        Ranges rest = rewrite.finish();
        long deleted =
                ranges.unfinished() - rest.unfinished() + Math.max(0, logStartOffset - endOffset);
        endOffset = Math.max(endOffset, logStartOffset);
        commit(rest, totals.plus(0, 0, 0, 0, deleted));
    }

    /**
     * Where the next fetch reads; -1 if the limits allow no acquisition.
     *
     * @param room how many more unfinished records the node has memory for
     */
    public long nextFetchOffset(ShareRules rules, long room) {
        if (ranges.firstAvailable() >= 0) {
            return ranges.firstAvailable();
        }
        return ranges.unfinished() < rules.unfinishedMax() && hardRoom(room) > 0 ? endOffset : -1;
    }

    /** Whether a limit keeps it from delivering, and has let no new record pass for a while. */
    public boolean isStalled(ShareRules rules, long room, long nowMillis) {
        long grace = ranges.acquired() == 0 ? STALL_MILLIS : HELD_STALL_MILLIS;
        return nextFetchOffset(rules, room) < 0 && nowMillis - advancedMillis >= grace;
    }

    private long hardRoom(long room) {
        return Math.max(0, Math.min(room, UNFINISHED_MAX - ranges.unfinished()));
    }

    /**
     * Acquires records from what was read at an earlier {@link #nextFetchOffset}.
     *
     * @param batches not empty: all that the log has from {@code fetchOffset} to their end
     */
    public List<AcquiredRange> acquire(
            AcquireRequest request,
            long fetchOffset,
            List<LogBatch> batches,
            ShareRules rules,
            long room,
            long nowMillis) {
        Invariant.check(fetchOffset <= endOffset, "read %d, after %d", fetchOffset, endOffset);
        Acquisition pass = new Acquisition(request, batches, rules, nowMillis);
        Rewrite rewrite = new Rewrite(ranges);
        rewrite.keepBefore(fetchOffset);
        long readEnd = pass.readEnd();
        for (Range one = rewrite.take(readEnd); one != null; one = rewrite.take(readEnd)) {
            pass.redeliver(one, rewrite);
        }
        long softRoom = rules.unfinishedMax() - ranges.unfinished();
        long reached = pass.deliver(endOffset, softRoom, hardRoom(room), rewrite);
        Ranges next = rewrite.finish();
        if (next.unfinished() - ranges.unfinished() < reached - endOffset) {
            // Offsets without a record were finished, so the start offset may have moved.
            revision++;
        }
        if (reached > endOffset) {
            advancedMillis = nowMillis;
        }
        ranges = next;
        endOffset = reached;
        totals = totals.plus(0, pass.redelivered(), 0, 0, 0);
        checkEnd();
        return pass.acquired();
    }

    /**
     * Applies all of a member's acknowledgements, or none.
     *
     * @throws RejectedException INVALID_ARGUMENT, INVALID_RECORD_STATE
     */
    public void acknowledge(
            String memberId,
            List<Acknowledgement> acknowledgements,
            ShareRules rules,
            long nowMillis) {
        Acknowledgement.requireOrdered(acknowledgements);
        Change change = new Change(rules, nowMillis);
        Rewrite rewrite = new Rewrite(ranges);
        for (Acknowledgement one : acknowledgements) {
            rewrite.keepBefore(one.firstOffset());
            for (long at = one.firstOffset(); at <= one.lastOffset(); ) {
                Range part = rewrite.take(one.lastOffset() + 1);
                if (part == null
                        || part.start() != at
                        || !part.isHeldBy(memberId)
                        || !Receipt.admitsDelivery(one.receipt(), part.deliveryCount())) {
                    throw notHeld(at);
                }
                Range next = change.acknowledged(part, one.type());
                if (next != null) {
                    rewrite.add(next);
                }
                at = part.end();
            }
        }
        change.commit(rewrite.finish());
    }

    /** The error for an acknowledgement of an offset that the member does not hold. */
    public static RejectedException notHeld(long offset) {
        return new RejectedException(
                ErrorCode.INVALID_RECORD_STATE,
                "The member does not hold the record at offset "
                        + offset
                        + ": it is acknowledged already, its lock has expired"
                        + " (share.record.lock.duration.ms), or the partition's leader has"
                        + " changed.");
    }

    /** Releases all that a member holds. No backoff follows: the records have not failed. */
    public void releaseAll(String memberId, ShareRules rules, long nowMillis) {
        if (ranges.list().stream().anyMatch(one -> one.isHeldBy(memberId))) {
            Change change = new Change(rules, nowMillis);
            change.commit(
                    ranges.map(
                            one ->
                                    one.isHeldBy(memberId)
                                            ? change.released(one, Backoff.OFF)
                                            : one));
        }
    }

    /** Undoes an acquisition whose records were not sent, as far as it is still in effect. */
    public void giveBack(String memberId, List<AcquiredRange> acquired) {
        Rewrite rewrite = new Rewrite(ranges);
        for (AcquiredRange unsent : acquired) {
            rewrite.replace(
                    unsent.firstOffset(),
                    unsent.lastOffset() + 1,
                    one ->
                            one.isHeldBy(memberId) && one.deliveryCount() == unsent.deliveryCount()
                                    ? one.unacquired()
                                    : one);
        }
        ranges = rewrite.finish();
    }

    /** Up to {@code countMax} records that wait for their dead letters, from an offset on. */
    public List<Range> archiving(long fromOffset, int countMax) {
        List<Range> found = new ArrayList<>();
        long left = countMax;
        for (Range range : ranges.list()) {
            if (left > 0 && range.state().isArchiving() && range.end() > fromOffset) {
                long start = Math.max(range.start(), fromOffset);
                Range part = range.over(start, Math.min(range.end(), start + left));
                found.add(part);
                left -= part.count();
            }
        }
        return found;
    }

    /** Finishes the {@code written} records below an offset: their dead letters are committed. */
    public void deadLettered(List<Range> written, long beforeOffset) {
        Rewrite rewrite = new Rewrite(ranges);
        for (Range range : written) {
            rewrite.replace(
                    range.start(),
                    Math.min(range.end(), beforeOffset),
                    one -> one.state().isArchiving() ? null : one);
        }
        Ranges rest = rewrite.finish();
        commit(rest, totals.plus(0, 0, ranges.unfinished() - rest.unfinished(), 0, 0));
    }

    /** Locks are not stored, so a delivery that a leader change interrupts does not count. */
    public ShareSnapshot snapshot(int leaderEpoch) {
        Ranges stored =
                ranges.map(
                        one ->
                                (one.state() == State.ACQUIRED ? one.unacquired() : one)
                                        .withFirstFetchCount(0));
        return new ShareSnapshot(endOffset, leaderEpoch, stored.list(), totals);
    }

    public ShareStatus status() {
        return new ShareStatus(
                startOffset(),
                endOffset,
                ranges.unfinished(),
                ranges.acquired(),
                ranges.waiting(),
                ranges.archiving(),
                totals);
    }

    public long revision() {
        return revision;
    }

    public long unfinished() {
        return ranges.unfinished();
    }

    /** When {@link #advance} next has something to do; {@link Long#MAX_VALUE}: never. */
    public long nextDeadlineMillis() {
        return ranges.nextDeadlineMillis();
    }

    private long startOffset() {
        return ranges.list().isEmpty() ? endOffset : ranges.list().get(0).start();
    }

    private void commit(Ranges next, ShareTotals counted) {
        Invariant.check(next.unfinished() <= ranges.unfinished(), "a finished record came back");
        ranges = next;
        totals = counted;
        revision++;
    }

    private void checkEnd() {
        Invariant.check(ranges.end() <= endOffset, "a range is after the end offset");
    }

    /** The transitions of one step. A null result means that the records are finished. */
    private final class Change {

        private final ShareRules rules;
        private final long nowMillis;

        /** The same for the whole step, so that neighbours stay one range. */
        private final int jitterPercent;

        private long accepted;
        private long archived;

        Change(ShareRules rules, long nowMillis) {
            this.rules = rules;
            this.nowMillis = nowMillis;
            this.jitterPercent =
                    rules.backoff().maxMillis() == 0 ? 0 : Backoff.jitterPercent(random);
        }

        @Nullable Range aged(Range range) {
            boolean due = range.deadlineMillis() <= nowMillis;
            return switch (range.state()) {
                case AVAILABLE -> range;
                case ACQUIRED -> due ? released(range, rules.backoff()) : range;
                case WAITING -> due ? range.in(State.AVAILABLE, 0) : range;
                case REJECTED, EXHAUSTED -> givenUp(range, range.state());
            };
        }

        @Nullable Range acknowledged(Range range, AcknowledgeType type) {
            accepted += type == AcknowledgeType.ACCEPT ? range.count() : 0;
            return switch (type) {
                case GAP, ACCEPT -> null;
                case RELEASE -> released(range, rules.backoff());
                case REJECT -> givenUp(range, State.REJECTED);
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

        @Nullable Range released(Range range, Backoff backoff) {
            if (range.deliveryCount() >= rules.deliveryLimit()) {
                return givenUp(range, State.EXHAUSTED);
            }
            long wait = backoff.millis(range.deliveryCount(), jitterPercent);
            return wait == 0
                    ? range.in(State.AVAILABLE, 0)
                    : range.in(State.WAITING, nowMillis + wait);
        }

        private @Nullable Range givenUp(Range range, State cause) {
            if (rules.deadLetters()) {
                return range.in(cause, 0);
            }
            archived += range.count();
            return null;
        }

        void commit(Ranges next) {
            ShareQueue.this.commit(next, totals.plus(accepted, 0, 0, archived, 0));
        }
    }
}
