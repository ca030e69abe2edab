package io.kq.broker.partition.core.share;

import io.kq.broker.partition.core.share.Range.State;
import io.kq.protocol.OffsetRanges;
import io.kq.runtime.Invariant;
import io.kq.runtime.RandomSource;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Holds a queue's unfinished records, and moves them between three places: the {@link Ranges},
 * which fetches and acknowledgements change; the {@link ParkedPages}, for records that wait; and
 * the {@link LookAhead}, for records that are decoded but still beyond the end offset. It
 * increments the revision with each change that must be stored.
 */
final class Unfinished {

    /**
     * The most offsets that one failed read sets aside as unreadable, so that it adds at most
     * sixteen pages.
     */
    private static final long SKIPPED_MAX = 16L * ParkedPage.RANGES_MAX * ShareQueue.UNFINISHED_MAX;

    private final Unreadable unreadable = new Unreadable();
    private final ParkedPages parked;
    private final RandomSource random;

    /** Null without a {@link Deferral}. */
    private @Nullable LookAhead lookAhead;

    /** Null without key order. */
    private @Nullable KeyOrder keys;

    /**
     * Whether key order has just been enabled, so that the ranges may still have records that it
     * must block.
     */
    private boolean keyOrderPending;

    /** The unfinished records that are not parked. Invariant: all are below {@link #endOffset}. */
    private Ranges ranges;

    /** The first offset that was never delivered or admitted. Invariant: never falls. */
    private long endOffset;

    /**
     * The offsets beyond the end offset that the group finished elsewhere, such as in a mirror's
     * source cluster.
     */
    private FinishedAhead finished = FinishedAhead.NONE;

    /**
     * When {@link #endOffset} last advanced, other than through retention; 0 if it has not since
     * the state was loaded.
     */
    private long advancedMillis;

    /** Grows with each change that should be stored. */
    private long revision;

    Unfinished(ShareSnapshot stored, List<ParkedPage> pages, RandomSource random) {
        this.random = random;
        this.parked = new ParkedPages(pages, stored.retryRound());
        this.endOffset = stored.endOffset();
        this.ranges =
                Ranges.of(stored.ranges()).map(one -> one.withFirstFetchCount((int) one.count()));
        checkEnd();
    }

    Ranges ranges() {
        return ranges;
    }

    ParkedPages parked() {
        return parked;
    }

    long startOffset() {
        return Math.min(
                parked.startOffset(),
                ranges.list().isEmpty() ? endOffset : ranges.list().get(0).start());
    }

    long endOffset() {
        return endOffset;
    }

    FinishedAhead finished() {
        return finished;
    }

    void skip(OffsetRanges offsets) {
        finished = new FinishedAhead(offsets.within(endOffset, Long.MAX_VALUE));
        endOffset = offsets.skip(endOffset);
    }

    long advancedMillis() {
        return advancedMillis;
    }

    long revision() {
        return revision;
    }

    /**
     * Whether locks are stored, which they are with key order. Otherwise the next leader could
     * deliver a key that a member is still working on.
     */
    boolean storesLocks() {
        return keys != null;
    }

    /** Applies a change that affects only locks. It must be stored only if locks are. */
    void relock(Ranges next) {
        ranges = next;
        revision += storesLocks() ? 1 : 0;
    }

    private void noteFinished(Ranges next) {
        if (keys != null && next.unfinished() < ranges.unfinished()) {
            keys.onFinished(ranges.without(next));
        }
    }

    /** Applies a change that must be stored. */
    void commit(Ranges next) {
        Invariant.check(next.unfinished() <= ranges.unfinished(), "a finished record came back");
        noteFinished(next);
        ranges = next;
        revision++;
    }

    /**
     * Applies new ranges and advances the end offset to {@code reached}. The new offsets that are
     * in no range had no record to deliver.
     */
    void extend(Ranges next, long reached, long nowMillis) {
        if (next.unfinished() - ranges.unfinished() < reached - endOffset
                || next.archiving() > ranges.archiving()
                || next.waiting() > ranges.waiting()
                || (storesLocks() && next.acquired() > ranges.acquired())) {
            revision++;
        }
        if (reached > endOffset) {
            advancedMillis = nowMillis;
        }
        noteFinished(next);
        ranges = next;
        endOffset = finished.offsets().skip(reached);
        checkEnd();
    }

    void endBackoffs() {
        if (parked.hasCurrentRound()) {
            parked.makeAllDue();
            revision++;
        }
        if (ranges.waiting() > ranges.scheduled()) {
            commit(
                    ranges.map(one ->
                            one.state() == State.WAITING && !one.isScheduled()
                                    ? one.in(State.AVAILABLE, 0)
                                    : one));
        }
    }

    /**
     * Parks waiting records, unparks due ones and admits decoded ones, for {@link
     * ShareQueue#arrange}. Returns whether any record moved.
     */
    boolean arrange(ShareRules rules, long room, long spareBytes, long nowMillis) {
        long revisionBefore = revision;
        long endBefore = endOffset;
        long recordsMax = ranges.unfinished() + hardRoom(room);
        long pageBytesBefore = parked.heapBytes();
        LookAhead ahead = lookAhead(rules);
        do {
            block();
            park(rules, recordsMax, spareBytes - (parked.heapBytes() - pageBytesBefore), nowMillis);
        } while (block()
                || (ahead != null
                        && admit(
                                ahead,
                                rules,
                                recordsMax - ranges.unfinished(),
                                spareBytes,
                                nowMillis)));
        keyOrderPending = false;
        return revision > revisionBefore || endOffset > endBefore;
    }

    /**
     * Parks the available records that key order or an unreadable part of the log blocks, and
     * returns whether there were any.
     */
    private boolean block() {
        long before = revision;
        if (keys != null) {
            move(keys.block(ranges, revision + 1));
        }
        move(parking().block(ranges, unreadable.availableIn(ranges)));
        return revision > before;
    }

    Unreadable unreadable() {
        return unreadable;
    }

    /**
     * Records that a fetch has failed to read at the span's start, so that later fetches skip the
     * span.
     */
    void onUnreadable(Unreadable.Span span, long nowMillis) {
        // A look-ahead cannot skip records whose keys and delivery times it does not know.
        if (span.start() == endOffset && lookAhead == null) {
            long unfinishedEnd = finished.offsets().nextBound(endOffset);
            long end = Math.min(Math.min(span.end(), unfinishedEnd), endOffset + SKIPPED_MAX);
            List<Range> skipped = new ArrayList<>();
            for (long at = endOffset; at < end; at += ShareQueue.UNFINISHED_MAX) {
                skipped.add(
                        new Range(
                                at,
                                Math.min(end, at + ShareQueue.UNFINISHED_MAX),
                                State.AVAILABLE,
                                0,
                                0,
                                "",
                                0));
            }
            parked.block(skipped, ++revision);
            extend(ranges, end, nowMillis);
        }
        if (span.start() < endOffset) {
            unreadable.add(new Unreadable.Span(span.start(), Math.min(span.end(), endOffset)));
        }
    }

    void onReadable(long offset) {
        Unreadable.Span span = unreadable.truncateAt(offset);
        if (keys != null) {
            keys.onReadable(span);
        }
    }

    /**
     * Marks the records before an offset to become dead letters, unless a member holds them. Parked
     * records are unparked for this in steps, so that they take at most half of the limit on
     * unfinished records.
     */
    void expire(long offset, ShareRules rules, long room) {
        if (startOffset() >= offset) {
            return;
        }
        long count = Math.min(room, rules.unfinishedMax() / 2 - ranges.archiving());
        move(
                parking()
                        .unparkBefore(
                                ranges,
                                offset,
                                hardRoom(ranges.archiving() == 0 ? Math.max(1, count) : count)));
        Rewrite rewrite = new Rewrite(ranges);
        rewrite.replace(0, offset, one -> needsLog(one) ? one.in(State.BEYOND_RETENTION, 0) : one);
        Ranges next = rewrite.finish();
        if (next.archiving() > ranges.archiving()) {
            commit(next);
        }
    }

    /** The scheduled records with the lowest offset and with the latest time. */
    List<Range> outerScheduled() {
        List<Range> all =
                Stream.concat(
                                parked.outerScheduled(),
                                ranges.list().stream().filter(Range::isScheduled))
                        .toList();
        return all.isEmpty()
                ? all
                : List.of(
                        Collections.min(all, Comparator.comparingLong(Range::start)),
                        Collections.max(all, Comparator.comparingLong(Range::deadlineMillis)));
    }

    private void park(ShareRules rules, long recordsMax, long spareBytes, long nowMillis) {
        if (rules.parks()) {
            move(parking().park(ranges, spareBytes));
        }
        move(parking().unparkDue(ranges, unparkRoom(rules, recordsMax), nowMillis));
        long room = unparkRoom(rules, recordsMax);
        move(
                keys == null
                        ? parking().unblockFirst(ranges, unreadable, room)
                        : keys.unblock(ranges, room, revision + 1));
    }

    private long unparkRoom(ShareRules rules, long recordsMax) {
        // Waiting records that found no room in the pages do not count towards the limit, or they
        // could keep the pages from ever emptying.
        long limitRoom = rules.unfinishedMax() - ranges.unfinished() + ranges.waiting();
        long heapRoom =
                hardRoom(
                        Math.max(
                                recordsMax - ranges.unfinished(),
                                ranges.unfinished() == ranges.waiting() ? 1 : 0));
        return Math.min(limitRoom, heapRoom);
    }

    private boolean admit(
            LookAhead ahead, ShareRules rules, long room, long spareBytes, long nowMillis) {
        if (keys != null && !parked.isChangeable()) {
            return false;
        }
        LookAhead.Admission next =
                ahead.admit(ranges, endOffset, rules, hardRoom(room), spareBytes, nowMillis);
        extend(ranges.with(next.ranges()), next.endOffset(), nowMillis);
        return !next.ranges().isEmpty();
    }

    /** Unparks the records at these offsets, without ending their wait. */
    void unpark(List<Range> offsets) {
        move(parking().unpark(ranges, offsets));
    }

    private Parking parking() {
        return new Parking(parked, revision + 1);
    }

    private void move(Ranges next) {
        revision += next.unfinished() == ranges.unfinished() ? 0 : 1;
        ranges = next;
    }

    long hardRoom(long room) {
        return Math.max(0, Math.min(room, ShareQueue.UNFINISHED_MAX - ranges.unfinished()));
    }

    /** The look-ahead for these rules. It starts over when they have changed. */
    @Nullable LookAhead lookAhead(ShareRules rules) {
        Deferral deferral = rules.deferral();
        if (!deferral.looksAhead()) {
            lookAhead = null;
            keys = null;
        } else if (lookAhead == null || (keys != null) != deferral.byKey()) {
            keys = deferral.byKey() ? new KeyOrder(parked, random.nextLong()) : null;
            keyOrderPending = deferral.byKey();
            lookAhead = new LookAhead(keys);
        }
        return lookAhead;
    }

    /** Whether the records after the end offset are likely to be deliverable. */
    boolean continuesReady() {
        return lookAhead == null || lookAhead.hasMoreReady();
    }

    /** The ranges whose available records may be acquired. */
    Ranges deliverable(ShareRules rules) {
        return lookAhead(rules) != null && keyOrderPending ? Ranges.EMPTY : ranges;
    }

    /** Notes that a revision is stored, and returns whether page changes were waiting for that. */
    boolean onStored(long storedRevision) {
        boolean waited = !parked.isChangeable();
        parked.onStored(storedRevision);
        return waited;
    }

    boolean losesRecordsBefore(long logStartOffset) {
        return logStartOffset > startOffset()
                && (logStartOffset > endOffset
                        || (logStartOffset > parked.startOffset() && parked.isChangeable())
                        || ranges.list().stream()
                                .anyMatch(one -> one.start() < logStartOffset && needsLog(one)));
    }

    private static boolean needsLog(Range range) {
        return range.state() == State.AVAILABLE || range.state() == State.WAITING;
    }

    /** Removes the records that the log no longer has, and counts them. */
    long trim(long logStartOffset) {
        Rewrite rewrite = new Rewrite(ranges);
        rewrite.replace(0, logStartOffset, one -> needsLog(one) ? null : one);
        Ranges rest = rewrite.finish();
        long deleted =
                ranges.unfinished() - rest.unfinished() + Math.max(0, logStartOffset - endOffset);
        List<Range> unparked = parked.take(0, logStartOffset, revision + 1);
        deleted += Parking.count(unparked);
        if (keys != null) {
            keys.onFinished(unparked);
        }
        deleted -= finished.offsets().count(endOffset, logStartOffset);
        endOffset = finished.offsets().skip(Math.max(endOffset, logStartOffset));
        commit(rest);
        return deleted;
    }

    ShareStatus status(ShareTotals totals, long nowMillis) {
        long scheduled = ranges.scheduled() + parked.scheduledCount(nowMillis);
        return new ShareStatus(
                startOffset(),
                endOffset,
                ranges.unfinished() + parked.recordCount(),
                ranges.acquired(),
                ranges.waiting() - ranges.scheduled() + parked.waitingCount(nowMillis),
                ranges.archiving(),
                totals,
                Math.min(
                        Math.min(endOffset, parked.firstBlockedOffset()),
                        Math.min(ranges.firstUnscheduled(), parked.firstBackoffOffset())),
                keys == null ? new Deferred(scheduled, 0, 0, List.of()) : keys.figures(scheduled),
                finished.offsets());
    }

    /** The heap used by the pages and the look-ahead. */
    long heapBytes() {
        return parked.heapBytes() + (lookAhead == null ? 0 : lookAhead.heapBytes());
    }

    private void checkEnd() {
        Invariant.check(ranges.end() <= endOffset, "a range is after the end offset");
    }
}
