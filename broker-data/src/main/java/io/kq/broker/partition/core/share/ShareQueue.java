package io.kq.broker.partition.core.share;

import io.kq.broker.partition.core.share.Losses.Suspicion;
import io.kq.broker.partition.core.share.Range.State;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.runtime.Invariant;
import io.kq.runtime.RandomSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * The records of one partition for one share group (KIP-932). Only unfinished records are kept, so
 * the limit applies to their number and not to the distance between them.
 *
 * <p>One thread at a time. A step that throws finishes and releases nothing. Times are milliseconds
 * since the epoch that never go backwards; call {@link #advance} before each other step.
 */
public final class ShareQueue {

    /** Not exceeded even to finish a batch. It bounds the size of a snapshot. */
    public static final int UNFINISHED_MAX = 30_000;

    /** Dead letters and short backoffs reach the limit for a moment, and that is no stall. */
    private static final long STALL_MILLIS = 5_000;

    /** While members hold records, they may only be busy. */
    private static final long HELD_STALL_MILLIS = 60_000;

    private final RandomSource random;
    private final ParkedPages parked;
    private final Holders holders = new Holders();

    /** Invariant: all are below {@link #endOffset}. */
    private Ranges ranges;

    /** The first offset that was never delivered. Invariant: never falls. */
    private long endOffset;

    /** When {@link #endOffset} last rose by a fetch; 0: not under this owner. */
    private long advancedMillis;

    /** Of the last {@link #advance}. */
    private long agedMillis;

    private ShareTotals totals;

    /** Grows with each change that should be stored. An acquisition is none. */
    private long revision;

    /** For a snapshot without pages. */
    public ShareQueue(ShareSnapshot stored, RandomSource random) {
        this(stored, List.of(), random);
    }

    public ShareQueue(ShareSnapshot stored, List<ParkedPage> pages, RandomSource random) {
        this.parked = new ParkedPages(pages, stored.retryRound());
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
        agedMillis = nowMillis;
        if (rules.backoff().equals(Backoff.OFF)) {
            endBackoffs();
        }
        boolean archives = !rules.deadLetters() && ranges.archiving() > 0;
        if (nowMillis < ranges.nextDeadlineMillis() && !archives) {
            return;
        }
        Transitions change = new Transitions(rules, holders, random, nowMillis);
        commit(ranges.map(change::aged), change);
    }

    /** Makes all waiting records due. */
    public void endBackoffs() {
        if (parked.hasCurrentRound()) {
            parked.makeAllDue();
            revision++;
        }
        if (ranges.waiting() > 0) {
            commit(
                    ranges.map(
                            one -> one.state() == State.WAITING ? one.in(State.AVAILABLE, 0) : one),
                    totals);
        }
    }

    /**
     * Parks waiting records, and brings back due ones. Call it after each other step.
     *
     * @param room as for {@link #nextFetchOffset}
     * @param pageRoomBytes how much more heap the pages may take
     * @return whether any record moved
     */
    public boolean arrange(ShareRules rules, long room, long pageRoomBytes, long nowMillis) {
        long before = revision;
        if (rules.parks()) {
            move(parking().park(ranges, pageRoomBytes));
        }
        // Records that found no room in the pages must not keep the pages from emptying.
        long limitRoom = rules.unfinishedMax() - ranges.unfinished() + ranges.waiting();
        long heapRoom = hardRoom(Math.max(room, ranges.unfinished() == ranges.waiting() ? 1 : 0));
        move(parking().unparkDue(ranges, Math.min(limitRoom, heapRoom), nowMillis));
        return revision > before;
    }

    private Parking parking() {
        return new Parking(parked, revision + 1);
    }

    private void move(Ranges next) {
        revision += next.unfinished() == ranges.unfinished() ? 0 : 1;
        ranges = next;
    }

    /** The pages to store with the {@link #snapshot}, by id. A removed one has no bytes. */
    public Map<Integer, byte[]> unstoredPages() {
        return parked.unstored();
    }

    /** Returns whether changes of pages have had to wait for this write. */
    public boolean onStored(long storedRevision) {
        boolean waited = !parked.isChangeable();
        parked.onStored(storedRevision);
        return waited;
    }

    /** Whether {@link #trim} would change anything. */
    public boolean losesRecordsBefore(long logStartOffset) {
        return logStartOffset > startOffset()
                && (logStartOffset > endOffset
                        || (logStartOffset > parked.startOffset() && parked.isChangeable())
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
        deleted += Parking.count(parked.take(0, logStartOffset, revision + 1));
        endOffset = Math.max(endOffset, logStartOffset);
        commit(rest, totals.plus(0, 0, 0, 0, deleted));
    }

    /**
     * Where the next fetch reads; -1 if the limits allow no acquisition.
     *
     * @param room how many more unfinished records the node has memory for
     */
    public long nextFetchOffset(
            AcquireRequest request, ShareRules rules, long room, long nowMillis) {
        return rules.isFair() && request.pacedMax() < 1
                ? -1
                : nextFetchOffset(request.admits(rules, nowMillis), rules, room);
    }

    private long nextFetchOffset(Suspicion admitted, ShareRules rules, long room) {
        long available = ranges.firstAvailable(admitted);
        if (available >= 0) {
            return available;
        }
        return ranges.unfinished() < rules.unfinishedMax() && hardRoom(room) > 0 ? endOffset : -1;
    }

    /** Whether a limit keeps it from delivering, and has let no new record pass for a while. */
    public boolean isStalled(ShareRules rules, long room, long nowMillis) {
        long grace = ranges.acquired() == 0 ? STALL_MILLIS : HELD_STALL_MILLIS;
        return nextFetchOffset(Suspicion.ON_TRIAL, rules, room) < 0
                && nowMillis - advancedMillis >= grace;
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
        pass.locked().forEach(held -> holders.onAcquired(held, request.workload(), nowMillis));
        return pass.acquired();
    }

    /**
     * Applies all of a member's acknowledgements, or none. With {@link Fairness}, a lock that has
     * expired still counts until its record is delivered again.
     *
     * @throws RejectedException INVALID_ARGUMENT, INVALID_RECORD_STATE
     */
    public void acknowledge(
            String memberId,
            List<Acknowledgement> acknowledgements,
            ShareRules rules,
            long nowMillis) {
        Acknowledgement.requireOrdered(acknowledgements);
        LateAcknowledgements late =
                new LateAcknowledgements(memberId, acknowledgements, holders, rules);
        move(parking().unpark(ranges, late.locks()));
        Transitions change = new Transitions(rules, holders, random, nowMillis);
        Rewrite rewrite = new Rewrite(ranges);
        for (Acknowledgement one : acknowledgements) {
            rewrite.keepBefore(one.firstOffset());
            for (long at = one.firstOffset(); at <= one.lastOffset(); ) {
                Range part = rewrite.take(one.lastOffset() + 1);
                if (part == null
                        || part.start() != at
                        || !(part.isHeldBy(memberId) || late.mayFinish(part))
                        || !Receipt.admitsDelivery(one.receipt(), part.deliveryCount())) {
                    ranges = ranges.map(held -> late.extended(held, rules.lockMillis(), nowMillis));
                    throw notHeld(at);
                }
                Range next = change.acknowledged(part, one.type());
                if (next != null) {
                    rewrite.add(next);
                }
                at = part.end();
            }
        }
        commit(rewrite.finish(), change);
        late.locks().forEach(lock -> holders.forgetExpired(memberId, lock));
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
        if (holders.contains(memberId)) {
            Transitions change = new Transitions(rules, holders, random, nowMillis);
            commit(
                    ranges.map(one -> one.isHeldBy(memberId) ? change.lost(one, Backoff.OFF) : one),
                    change);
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
                                    ? withdrawn(one)
                                    : one);
        }
        ranges = rewrite.finish();
    }

    /** Undoes all acquisitions, when the queue stops being served. */
    public void dropLocks() {
        ranges = ranges.map(one -> one.state() == State.ACQUIRED ? withdrawn(one) : one);
    }

    private Range withdrawn(Range held) {
        holders.onWithdrawn(held);
        return held.unacquired();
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
        return new ShareSnapshot(
                endOffset,
                leaderEpoch,
                stored.list(),
                totals,
                parked.recordCount(),
                parked.round());
    }

    public ShareStatus status() {
        return new ShareStatus(
                startOffset(),
                endOffset,
                ranges.unfinished() + parked.recordCount(),
                ranges.acquired(),
                ranges.waiting() + parked.waitingCount(agedMillis),
                ranges.archiving(),
                totals);
    }

    public long revision() {
        return revision;
    }

    /** Without the parked records. */
    public long unfinished() {
        return ranges.unfinished();
    }

    public long pageBytes() {
        return parked.heapBytes();
    }

    public boolean isArchiving() {
        return ranges.archiving() > 0;
    }

    /** When time alone next changes what a fetch can get; {@link Long#MAX_VALUE}: never. */
    public long nextDeadlineMillis(ShareRules rules, long nowMillis) {
        Fairness fairness = rules.fairness();
        long turn =
                fairness == null || ranges.suspects() == 0
                        ? Long.MAX_VALUE
                        : fairness.nextTurnMillis(nowMillis);
        // Pages that are due already wait for room, which only another step makes.
        long due = parked.firstDueMillis() > nowMillis ? parked.firstDueMillis() : Long.MAX_VALUE;
        return Math.min(Math.min(turn, due), ranges.nextDeadlineMillis());
    }

    private long startOffset() {
        return Math.min(
                parked.startOffset(),
                ranges.list().isEmpty() ? endOffset : ranges.list().get(0).start());
    }

    private void commit(Ranges next, Transitions change) {
        commit(next, change.commit(totals));
        holders.forgetExpiredBefore(startOffset());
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
}
