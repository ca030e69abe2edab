package io.kq.broker.partition.core.share;

import io.kq.broker.partition.core.share.Losses.Suspicion;
import io.kq.broker.partition.core.share.Range.State;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.OffsetRanges;
import io.kq.protocol.RejectedException;
import io.kq.runtime.Invariant;
import io.kq.runtime.RandomSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The state machine of one share partition: one partition for one share group (KIP-932). It decides
 * which records a fetch acquires, applies acknowledgements, and expires locks and backoffs. It does
 * no I/O; the caller stores a {@link #snapshot} whenever the {@link #revision} grows.
 *
 * <p>The queue keeps an end offset and the unfinished records below it. Every other offset below it
 * is finished. So the limit on record locks applies to the number of unfinished records, and not to
 * the distance between them.
 *
 * <p>Records that cannot be delivered yet are <em>parked</em>: moved out of the snapshot into
 * {@link ParkedPage}s. With delays or key order, records are first decoded in a {@link Preview}.
 * Locks that an earlier leader granted are <em>inherited</em>.
 *
 * <p>Not thread-safe. A step that throws finishes and releases no record. Times are epoch
 * milliseconds that never go backwards. Call {@link #advance} before each other step, and {@link
 * #arrange} after it.
 */
public final class ShareQueue {

    /**
     * The hard limit on unfinished records that are not parked, even to finish a batch. It bounds
     * the size of a snapshot.
     */
    public static final int UNFINISHED_MAX = 30_000;

    /**
     * How long the queue must be at its limit to count as stalled. Dead letters and short backoffs
     * reach the limit briefly.
     */
    private static final long STALL_MILLIS = 5_000;

    /**
     * The same limit while members hold records. It is longer, because the members may only be
     * busy.
     */
    private static final long HELD_STALL_MILLIS = 60_000;

    private final RandomSource random;
    private final Unfinished records;
    private final ShareSnapshot.Skipped skipped;

    /** Decides how many records each member's fetch may acquire. */
    private final Dispatcher dispatcher = new Dispatcher();

    /** The members that hold record locks. */
    private final Holders holders = new Holders();

    /** The time of the last {@link #advance}. */
    private long lastAdvanceMillis;

    /** The log's end offset, as last reported. */
    private long logEnd;

    private long logStart;

    /** Retention is about to delete the records before it. */
    private long expiryOffset;

    private ShareTotals totals;

    /**
     * Whether members have chosen retry delays while the group's backoff is off. Switching the
     * backoff off ends all waits once, but must not end those delays.
     */
    private boolean chosenDelays;

    /**
     * Whether the next fetch reads new records before retries. It is set after a response that had
     * only retries, which have the lowest offsets and would otherwise fill every small fetch.
     */
    private boolean newRecordsFirst;

    /** For a snapshot without pages. */
    public ShareQueue(ShareSnapshot stored, RandomSource random) {
        this(stored, List.of(), random);
    }

    public ShareQueue(ShareSnapshot stored, List<ParkedPage> pages, RandomSource random) {
        this.records = new Unfinished(stored, pages, random);
        this.random = random;
        this.skipped = stored.skipped();
        this.totals = stored.totals();
        this.chosenDelays = stored.chosenDelays();
        holders.inherit(stored);
    }

    /**
     * Expires locks and ends backoffs. Without a dead-letter topic, archives what waits for one.
     */
    public void advance(ShareRules rules, long nowMillis) {
        lastAdvanceMillis = nowMillis;
        if (!rules.backoff().equals(Backoff.OFF)) {
            chosenDelays = false;
        } else if (!chosenDelays) {
            endBackoffs();
        }
        boolean archives = !rules.deadLetters() && records.ranges().archiving() > 0;
        if (nowMillis < records.ranges().nextDeadlineMillis() && !archives) {
            return;
        }
        Transitions change = new Transitions(rules, holders, random, nowMillis);
        commit(records.ranges().map(change::aged), change);
    }

    /** Makes all waiting records due, except the scheduled ones. */
    public void endBackoffs() {
        records.endBackoffs();
    }

    /**
     * Parks waiting records, unparks due ones, and admits previewed ones. Call it after each other
     * step.
     *
     * @param room how many more unfinished records the node has memory for
     * @param spareBytes how much more heap the pages and the look-ahead may take
     * @return whether any record moved
     */
    public boolean arrange(ShareRules rules, long room, long spareBytes, long nowMillis) {
        long before = unfinished();
        boolean moved = records.arrange(rules, room, spareBytes, nowMillis);
        if (expiryOffset > 0 && rules.deadLetters()) {
            records.expire(expiryOffset, rules, room - (unfinished() - before));
        }
        return moved;
    }

    /**
     * From now on, unfinished records before this offset become dead letters, if the group has a
     * topic for them.
     */
    public void expireBefore(long offset) {
        expiryOffset = offset;
    }

    /**
     * The scheduled records with the lowest offset and with the latest time; empty if there are
     * none.
     */
    public List<Range> outerScheduled() {
        return records.outerScheduled();
    }

    /**
     * Delivers nothing from a part of the log until {@link #onReadable}. The rules must allow
     * parking.
     */
    public void onUnreadable(Unreadable.Span span, long nowMillis) {
        records.onUnreadable(span, nowMillis);
    }

    /**
     * Marks the log as readable from this offset to the end of the unreadable span that contains
     * it.
     */
    public void onReadable(long offset) {
        records.onReadable(offset);
    }

    /** The unreadable span that has this offset, or else the next one; null if there is none. */
    public Unreadable.@Nullable Span unreadableFrom(long offset) {
        return records.unreadable().from(offset);
    }

    /** The records to decode next, if the log has them, or null if none are needed now. */
    public Preview.@Nullable Request wantedPreview(ShareRules rules, long spareBytes) {
        LookAhead ahead = records.lookAhead(rules);
        return ahead == null
                ? null
                : ahead.wanted(records.ranges(), records.endOffset(), spareBytes);
    }

    public void onPreview(Preview preview, ShareRules rules) {
        LookAhead ahead = records.lookAhead(rules);
        if (ahead != null) {
            ahead.onPreview(
                    skipped.hideIn(records.finished().hideIn(preview)),
                    records.ranges(),
                    records.endOffset());
        }
    }

    /** The pages to store with the {@link #snapshot}, by id. A removed one has no bytes. */
    public Map<Integer, byte[]> unstoredPages() {
        return records.parked().unstored();
    }

    /** Notes that a revision is stored, and returns whether page changes were waiting for that. */
    public boolean onStored(long storedRevision) {
        return records.onStored(storedRevision);
    }

    /** Whether {@link #trim} would change anything. */
    public boolean losesRecordsBefore(long logStartOffset) {
        return records.losesRecordsBefore(logStartOffset);
    }

    /**
     * Drops the records that the log no longer has, and counts them as deleted. Acquired records
     * stay, and can still be accepted.
     */
    public void trim(long logStartOffset) {
        if (losesRecordsBefore(logStartOffset)) {
            totals = totals.plus(0, 0, 0, 0, records.trim(logStartOffset));
        }
    }

    /**
     * Notes the log's end. Fetch sizes depend on the whole backlog, of which a fetch reads only a
     * little.
     */
    public void onLogEnd(long offset) {
        logEnd = offset;
    }

    /**
     * Notes the log's start. Acquired records below it survive a {@link #trim}, but cannot be read
     * again.
     */
    public void onLogStart(long offset) {
        logStart = offset;
    }

    /**
     * The offset at which the next fetch should read, or -1 if the limits allow no acquisition.
     *
     * @param room how many more unfinished records the node has memory for
     */
    public long nextFetchOffset(
            AcquireRequest request, ShareRules rules, long room, long nowMillis) {
        Allowance allowance = allow(request, 0, rules, nowMillis);
        Repetition repetition = repetition(request, rules);
        if (repetition != null) {
            return repetition.firstOffset();
        }
        if (newRecordsFirst && allowance.admits(Suspicion.NONE)) {
            long first = firstNewOffset(rules, room);
            if (first >= 0) {
                return first;
            }
        }
        long available = allowance.firstIn(records.deliverable(rules), rules);
        if (available >= 0 || rules.deferral().looksAhead()) {
            return available;
        }
        return allowance.admits(Suspicion.NONE) && hasRoom(rules, room) ? records.endOffset() : -1;
    }

    private @Nullable Repetition repetition(AcquireRequest request, ShareRules rules) {
        return Repetition.of(
                request,
                holders,
                rules,
                offset -> offset >= logStart && !records.unreadable().contains(offset));
    }

    /** The first offset that can have its first delivery now, or -1 if there is none. */
    private long firstNewOffset(ShareRules rules, long room) {
        long admitted = records.deliverable(rules).firstUndelivered();
        if (admitted >= 0 || rules.deferral().looksAhead()) {
            return admitted;
        }
        return records.endOffset() < logEnd && hasRoom(rules, room) ? records.endOffset() : -1;
    }

    /** Returns to retries after a failed read, so that unreadable new records do not block them. */
    public void onReadFailed() {
        newRecordsFirst = false;
    }

    private Allowance allow(
            AcquireRequest request, long undelivered, ShareRules rules, long nowMillis) {
        Ranges deliverable = records.deliverable(rules);
        long parallelMax =
                rules.deferral().byKey()
                        ? deliverable.available() + records.ranges().acquired()
                        : rules.unfinishedMax();
        return dispatcher.allow(
                request,
                deliverable,
                deliverable.available() + undelivered,
                parallelMax,
                rules,
                nowMillis);
    }

    /**
     * Whether a fetch has waited so long that its member may have started work from another broker.
     * New records should then go to an idle member.
     */
    public boolean isStale(ShareRules rules, long waitedMillis) {
        return dispatcher.isStale(rules, waitedMillis);
    }

    private boolean hasRoom(ShareRules rules, long room) {
        return records.ranges().unfinished() < rules.unfinishedMax() && records.hardRoom(room) > 0;
    }

    /**
     * Whether a limit keeps the queue from delivering, and its end offset has not advanced for a
     * while.
     */
    public boolean isStalled(ShareRules rules, long room, long nowMillis) {
        long grace = records.ranges().acquired() == 0 ? STALL_MILLIS : HELD_STALL_MILLIS;
        LookAhead ahead = records.lookAhead(rules);
        return records.deliverable(rules).available() == 0
                && (ahead == null ? !hasRoom(rules, room) : ahead.isFull())
                && nowMillis - records.advancedMillis() >= grace;
    }

    /**
     * Acquires records from what was read at an earlier {@link #nextFetchOffset}.
     *
     * @param batches the batches that were read, at least one, with none missing from {@code
     *     fetchOffset} on
     */
    public List<AcquiredRange> acquire(
            AcquireRequest request,
            long fetchOffset,
            List<LogBatch> batches,
            ShareRules rules,
            long room,
            long nowMillis) {
        long endOffset = records.endOffset();
        Invariant.check(fetchOffset <= endOffset, "read %d, after %d", fetchOffset, endOffset);
        holders.adopt(request, records.ranges(), nowMillis);
        Repetition repetition = repetition(request, rules);
        if (repetition != null && repetition.firstOffset() == fetchOffset) {
            long readEnd = batches.get(batches.size() - 1).nextOffset();
            List<AcquiredRange> repeated =
                    repetition.acquire(records, holders, readEnd, rules.lockMillis(), nowMillis);
            totals =
                    totals.plus(
                            0, repeated.stream().mapToLong(AcquiredRange::count).sum(), 0, 0, 0);
            return repeated;
        }
        boolean admitted = rules.deferral().looksAhead();
        long knownEnd = Math.max(logEnd, batches.get(batches.size() - 1).nextOffset());
        long undelivered = records.continuesReady() ? Math.max(0, knownEnd - endOffset) : 0;
        Allowance allowance = allow(request, undelivered, rules, nowMillis);
        Acquisition pass =
                new Acquisition(
                        request, records.finished().hideIn(batches), rules, allowance, nowMillis);
        Rewrite rewrite = new Rewrite(records.ranges());
        pass.redeliver(records.deliverable(rules), fetchOffset, rewrite);
        long softRoom = rules.unfinishedMax() - records.ranges().unfinished();
        long reached =
                admitted
                        ? endOffset
                        : pass.deliver(endOffset, softRoom, records.hardRoom(room), rewrite);
        records.extend(rewrite.finish(), reached, nowMillis);
        totals = totals.plus(0, pass.redelivered(), 0, 0, 0);
        pass.locked().forEach(held -> holders.onAcquired(held, request.workload(), nowMillis));
        if (pass.hasNewRecords()) {
            newRecordsFirst = false;
        } else if (pass.redelivered() > 0 && request.first()) {
            newRecordsFirst = rules.isFair();
        }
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
        records.unpark(late.locks());
        Transitions change = new Transitions(rules, holders, random, nowMillis);
        Rewrite rewrite = new Rewrite(records.ranges());
        for (Acknowledgement one : acknowledgements) {
            chosenDelays |= one.delayMillis() > 0 && rules.backoff().equals(Backoff.OFF);
            rewrite.keepBefore(one.firstOffset());
            for (long at = one.firstOffset(); at <= one.lastOffset(); ) {
                Range part = rewrite.take(one.lastOffset() + 1);
                if (part == null
                        || part.start() != at
                        || !(part.isHeldBy(memberId) || late.mayFinish(part))
                        || !Receipt.admitsDelivery(one.receipt(), part.deliveryCount())) {
                    records.relock(
                            records.ranges()
                                    .map(held ->
                                            late.extended(held, rules.lockMillis(), nowMillis)));
                    throw notHeld(at);
                }
                Range next = change.acknowledged(part, one);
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
        dispatcher.onLeft(memberId);
        if (holders.contains(memberId)) {
            Transitions change = new Transitions(rules, holders, random, nowMillis);
            commit(
                    records.ranges()
                            .map(one ->
                                    one.isHeldBy(memberId) ? change.lost(one, Backoff.OFF) : one),
                    change);
        }
    }

    /** Undoes an acquisition whose records were not sent, as far as it is still in effect. */
    public void giveBack(String memberId, List<AcquiredRange> acquired) {
        Rewrite rewrite = new Rewrite(records.ranges());
        for (AcquiredRange unsent : acquired) {
            rewrite.replace(
                    unsent.firstOffset(),
                    unsent.lastOffset() + 1,
                    one ->
                            one.isHeldBy(memberId) && one.deliveryCount() == unsent.deliveryCount()
                                    ? withdrawn(one)
                                    : one);
        }
        records.relock(rewrite.finish());
    }

    /** The members that hold records which an earlier leader delivered, and their principals. */
    public Map<String, String> inheritedHolders() {
        return holders.inherited();
    }

    /** Undoes the deliveries of all the member's inherited locks. */
    public void dropInheritedLocks(String memberId) {
        giveBack(memberId, holders.inheritedBy(memberId));
    }

    /**
     * Undoes the deliveries of the inherited locks that the earlier leader stored but never sent.
     */
    public void dropInheritedLocks(String memberId, List<AcquiredRange> unsent) {
        List<AcquiredRange> both = new ArrayList<>();
        for (AcquiredRange lock : holders.inheritedBy(memberId)) {
            for (AcquiredRange one : unsent) {
                long first = Math.max(lock.firstOffset(), one.firstOffset());
                long last = Math.min(lock.lastOffset(), one.lastOffset());
                if (first <= last) {
                    both.add(new AcquiredRange(first, last, one.deliveryCount()));
                }
            }
        }
        giveBack(memberId, both);
    }

    /**
     * Makes the member's next fetches deliver the records of its inherited locks to it again, so
     * that it can acknowledge them here.
     */
    public void repeatInherited(String memberId) {
        holders.repeatInherited(memberId);
    }

    /**
     * Makes the member's next fetches deliver again the records that it holds at these offsets, so
     * that it can acknowledge them.
     */
    public void repeat(String memberId, OffsetRanges offsets) {
        List<Range> held = new ArrayList<>();
        for (Range range : records.ranges().list()) {
            if (range.isHeldBy(memberId)) {
                OffsetRanges parts = offsets.within(range.start(), range.end());
                for (int i = 0; i < parts.rangeCount(); i++) {
                    range.addPartTo(held, parts.start(i), parts.end(i));
                }
            }
        }
        holders.repeat(memberId, Ranges.of(held));
    }

    /** How many records are locked under inherited locks. */
    public long inheritedCount() {
        return holders.inherited().keySet().stream()
                .flatMap(member -> holders.inheritedBy(member).stream())
                .mapToLong(AcquiredRange::count)
                .sum();
    }

    /** How many records of that delivery the member still holds. */
    public long heldCount(String memberId, AcquiredRange delivered) {
        long count = 0;
        for (Range range : records.ranges().list()) {
            if (range.isHeldBy(memberId) && range.deliveryCount() == delivered.deliveryCount()) {
                long start = Math.max(range.start(), delivered.firstOffset());
                count += Math.max(0, Math.min(range.end(), delivered.lastOffset() + 1) - start);
            }
        }
        return count;
    }

    /** Undoes all acquisitions, when the queue stops being served. */
    public void dropLocks() {
        records.relock(
                records.ranges().map(one -> one.state() == State.ACQUIRED ? withdrawn(one) : one));
    }

    private Range withdrawn(Range held) {
        holders.onWithdrawn(held);
        return held.unacquired();
    }

    /** Up to {@code countMax} records that wait for their dead letters, from an offset on. */
    public List<Range> archiving(long fromOffset, int countMax) {
        return records.ranges().archivingFrom(fromOffset, countMax);
    }

    /** Finishes the {@code written} records below an offset: their dead letters are committed. */
    public void deadLettered(List<Range> written, long beforeOffset) {
        Rewrite rewrite = new Rewrite(records.ranges());
        for (Range range : written) {
            rewrite.replace(
                    range.start(),
                    Math.min(range.end(), beforeOffset),
                    one -> one.state().isArchiving() ? null : one);
        }
        Ranges rest = rewrite.finish();
        commit(rest, totals.plus(0, 0, records.ranges().unfinished() - rest.unfinished(), 0, 0));
    }

    /**
     * The state to store. Locks are stored only with key order. Otherwise a delivery that a leader
     * change interrupts is not counted.
     */
    public ShareSnapshot snapshot(int leaderEpoch) {
        Ranges stored = records.ranges().map(this::asStored);
        return new ShareSnapshot(
                records.endOffset(),
                leaderEpoch,
                stored.list(),
                totals,
                records.parked().recordCount(),
                records.parked().round(),
                chosenDelays,
                records.storesLocks() ? holders.principals() : Map.of(),
                skipped);
    }

    private Range asStored(Range range) {
        boolean unlocks = range.state() == State.ACQUIRED && !records.storesLocks();
        return (unlocks ? range.unacquired() : range).withFirstFetchCount(0);
    }

    public ShareStatus status() {
        return records.status(totals, lastAdvanceMillis);
    }

    /**
     * Never delivers these offsets, which the group finished elsewhere. Call it before any step.
     */
    public void skip(OffsetRanges finished) {
        records.skip(finished);
    }

    public PositionScan position() {
        return new PositionScan(records);
    }

    public ShareTotals totals() {
        return totals;
    }

    public long revision() {
        return records.revision();
    }

    /** The number of unfinished records that are not parked. */
    public long unfinished() {
        return records.ranges().unfinished();
    }

    /** The heap used by the pages and the look-ahead. */
    public long heapBytes() {
        return records.heapBytes();
    }

    public boolean isArchiving() {
        return records.ranges().archiving() > 0;
    }

    /**
     * The next time at which a deadline changes what a fetch can get, or {@link Long#MAX_VALUE}.
     */
    public long nextDeadlineMillis(ShareRules rules, long nowMillis) {
        if (!rules.deadLetters() && isArchiving()) {
            return nowMillis;
        }
        long candidateDeadline = dispatcher.nextDeadlineMillis(nowMillis);
        // Pages that are already due are waiting for room. Only another step makes room, so they
        // need no timer.
        long due =
                records.parked().firstDueMillis() > nowMillis
                        ? records.parked().firstDueMillis()
                        : Long.MAX_VALUE;
        return Math.min(Math.min(candidateDeadline, due), records.ranges().nextDeadlineMillis());
    }

    private void commit(Ranges next, Transitions change) {
        commit(next, change.commit(totals));
        holders.forgetExpiredBefore(records.startOffset());
    }

    private void commit(Ranges next, ShareTotals counted) {
        records.commit(next);
        totals = counted;
    }
}
