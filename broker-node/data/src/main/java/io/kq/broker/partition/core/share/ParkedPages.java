package io.kq.broker.partition.core.share;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The parked records of a share partition: those that are in backoff, wait for their delivery time
 * (scheduled), or wait for an earlier record with their key or for an unreadable part of the log
 * (blocked). They are kept in {@link ParkedPage}s outside the snapshot, and do not count towards
 * the limit on unfinished records. Records in backoff and scheduled records are added to one open
 * page until it is full, so a step changes few pages however many there are.
 */
final class ParkedPages {

    /**
     * The limit on changed pages, all of which go into one write. At the limit, changes wait until
     * they are stored.
     */
    private static final int UNSTORED_MAX = 512;

    /**
     * The pages of either backoffs or scheduled records. They are separate because only backoffs
     * can be ended early.
     */
    private static final class PageGroup {
        private final NavigableSet<ParkedPage> byDue = new TreeSet<>(ParkedPage::compareDue);
        private int openId;
    }

    /** The pages by id. Ids are reused, which limits the number of keys in the state topic. */
    private final List<@Nullable ParkedPage> pages = new ArrayList<>();

    private final BitSet usedIds = new BitSet();
    private final PageGroup backoffs = new PageGroup();
    private final PageGroup scheduled = new PageGroup();
    private final NavigableSet<ParkedPage> byOffset = new TreeSet<>(ParkedPage::compareOffset);

    /**
     * The pages of blocked records, by start offset. They do not overlap, so that one record is
     * quickly found.
     */
    private final NavigableMap<Long, ParkedPage> blocked = new TreeMap<>();

    /** For each changed page, the queue's revision that has the change. */
    private final Map<Integer, Long> unstored = new HashMap<>();

    /**
     * The retry round. Backoffs in pages of earlier rounds are due, so incrementing it ends all
     * backoffs without rewriting a page.
     */
    private long round;

    private long recordCount;
    private long blockedCount;
    private long heapBytes;

    ParkedPages(List<ParkedPage> stored, long round) {
        this.round = round;
        stored.forEach(this::insert);
    }

    boolean isChangeable() {
        return unstored.size() < UNSTORED_MAX;
    }

    /** Parks a non-empty prefix of the ranges in one page, and returns its length. */
    int add(List<Range> waiting, long revision) {
        boolean schedules = waiting.get(0).isScheduled();
        PageGroup group = schedules ? scheduled : backoffs;
        ParkedPage open = page(group.openId);
        List<Range> ranges = open == null ? new ArrayList<>() : open.ranges();
        if (open == null
                || open.isScheduled() != schedules
                || open.isBlocked()
                || isFromEarlierRound(open)
                || ranges.size() == ParkedPage.RANGES_MAX) {
            group.openId = usedIds.nextClearBit(0);
            ranges.clear();
        }
        int count = 0;
        while (count < waiting.size()
                && ranges.size() < ParkedPage.RANGES_MAX
                && waiting.get(count).isScheduled() == schedules) {
            append(ranges, waiting.get(count++));
        }
        ranges.sort(Comparator.comparingLong(Range::start));
        replace(group.openId, schedules ? 0 : round, ranges, revision);
        return count;
    }

    private static void append(List<Range> ranges, Range next) {
        Range last = ranges.isEmpty() ? null : ranges.get(ranges.size() - 1);
        if (last != null
                && last.isContinuedBy(next)
                && last.count() + next.count() <= ShareQueue.UNFINISHED_MAX) {
            ranges.set(ranges.size() - 1, last.over(last.start(), next.end()));
        } else {
            ranges.add(next);
        }
    }

    private boolean isFromEarlierRound(ParkedPage page) {
        return !page.isScheduled() && page.round() < round;
    }

    private PageGroup groupOf(ParkedPage page) {
        return page.isScheduled() ? scheduled : backoffs;
    }

    /** Removes due records from the page that has the earliest. There must be one. */
    List<Range> takeDue(long nowMillis, long recordsMax, long revision) {
        PageGroup earlier =
                firstDueMillis(scheduled) < firstDueMillis(backoffs) ? scheduled : backoffs;
        ParkedPage page = earlier.byDue.first();
        List<Range> taken = new ArrayList<>();
        List<Range> rest = new ArrayList<>();
        long left = recordsMax;
        for (Range range : page.ranges()) {
            boolean due = isFromEarlierRound(page) || range.deadlineMillis() <= nowMillis;
            long count = due ? Math.min(left, range.count()) : 0;
            range.addPartTo(taken, range.start(), range.start() + count);
            range.addPartTo(rest, range.start() + count, range.end());
            left -= count;
        }
        replace(page.id(), page.round(), rest, revision);
        return taken;
    }

    /** Removes the records in {@code [start, end)}, as far as pages can be changed now. */
    List<Range> take(long start, long end, long revision) {
        List<ParkedPage> candidates =
                byOffset.stream()
                        .takeWhile(page -> page.startOffset() < end)
                        .filter(page -> page.endOffset() > start)
                        .toList();
        List<Range> taken = new ArrayList<>();
        for (int i = 0; i < candidates.size() && isChangeable(); i++) {
            taken.addAll(takeFrom(candidates.get(i), start, end, revision));
        }
        return taken;
    }

    private List<Range> takeFrom(ParkedPage page, long start, long end, long revision) {
        List<Range> taken = new ArrayList<>();
        List<Range> rest = new ArrayList<>();
        for (Range range : page.ranges()) {
            range.addPartTo(rest, 0, start);
            range.addPartTo(taken, start, end);
            range.addPartTo(rest, end, Long.MAX_VALUE);
        }
        if (rest.size() > ParkedPage.RANGES_MAX) {
            // Removing the middle of a range has split it in two, so the page must be split too.
            int half = rest.size() / 2;
            replace(page.id(), page.round(), rest.subList(0, half), revision);
            replace(
                    usedIds.nextClearBit(0),
                    page.round(),
                    rest.subList(half, rest.size()),
                    revision);
        } else if (!taken.isEmpty()) {
            replace(page.id(), page.round(), rest, revision);
        }
        if (page.isBlocked()) {
            taken.replaceAll(range -> range.in(Range.State.AVAILABLE, 0));
        } else if (isFromEarlierRound(page)) {
            taken.replaceAll(range -> range.lockedUntil(0));
        }
        return taken;
    }

    /**
     * Parks available records, ascending, until {@link #unblock}. It does not wait for {@link
     * #isChangeable}.
     */
    void block(List<Range> records, long revision) {
        for (int i = 0; i < records.size(); ) {
            long start = records.get(i).start();
            var floor = blocked.floorEntry(start);
            var target = floor == null ? blocked.firstEntry() : floor;
            Long nextPage = target == null ? null : blocked.higherKey(target.getKey());
            List<Range> all = new ArrayList<>();
            if (target != null) {
                all.addAll(target.getValue().ranges());
                replace(target.getValue().id(), 0, List.of(), revision);
            }
            while (i < records.size() && (nextPage == null || records.get(i).start() < nextPage)) {
                all.add(
                        records.get(i++)
                                .in(Range.State.WAITING, ParkedPage.NEVER)
                                .withFirstFetchCount(0));
            }
            addBlockedPages(all, nextPage == null, revision);
        }
    }

    /**
     * Stores blocked ranges in new pages. New records are added at the end of the last page, so
     * that is filled up. Other pages are split evenly, to leave room for insertions.
     */
    private void addBlockedPages(List<Range> ranges, boolean last, long revision) {
        List<Range> merged = new ArrayList<>();
        ranges.sort(Comparator.comparingLong(Range::start));
        ranges.forEach(range -> append(merged, range));
        int pageCount = (merged.size() - 1) / ParkedPage.RANGES_MAX + 1;
        int each = last ? ParkedPage.RANGES_MAX : (merged.size() - 1) / pageCount + 1;
        for (int i = 0; i < merged.size(); i += each) {
            replace(
                    usedIds.nextClearBit(0),
                    0,
                    merged.subList(i, Math.min(merged.size(), i + each)),
                    revision);
        }
    }

    /** Removes the blocked records in {@code [start, end)}. They are available again. */
    List<Range> unblock(long start, long end, long revision) {
        Long floor = blocked.floorKey(start);
        List<Range> taken = new ArrayList<>();
        for (ParkedPage page :
                List.copyOf(blocked.subMap(floor == null ? start : floor, end).values())) {
            taken.addAll(takeFrom(page, start, end, revision));
        }
        return taken;
    }

    boolean mayBeBlocked(long offset) {
        var floor = blocked.floorEntry(offset);
        return floor != null && offset < floor.getValue().endOffset();
    }

    /** The lowest blocked offset, or {@link Long#MAX_VALUE} if no record is blocked. */
    long firstBlockedOffset() {
        return blocked.isEmpty() ? Long.MAX_VALUE : blocked.firstKey();
    }

    /**
     * The blocked records in {@code [start, end)}, ascending. Pages are decoded as it is consumed.
     */
    Stream<Range> blockedIn(long start, long end) {
        Long floor = blocked.floorKey(start);
        return blocked.subMap(floor == null ? start : floor, end).values().stream()
                .flatMap(page -> page.ranges().stream())
                .filter(range -> range.end() > start && range.start() < end)
                .map(range ->
                        range.over(Math.max(start, range.start()), Math.min(end, range.end())));
    }

    /**
     * The ranges of two pages of scheduled records: the page with the lowest offset, and the page
     * with the latest due time.
     */
    Stream<Range> outerScheduled() {
        return Stream.of(
                        scheduled.byDue.stream().min(ParkedPage::compareOffset),
                        scheduled.byDue.stream()
                                .max(Comparator.comparingLong(ParkedPage::lastDueMillis)))
                .flatMap(Optional::stream)
                .flatMap(page -> page.ranges().stream());
    }

    long blockedCount() {
        return blockedCount;
    }

    Collection<ParkedPage> all() {
        return byOffset;
    }

    void makeAllDue() {
        round++;
    }

    /** The lowest parked offset, or {@link Long#MAX_VALUE} if no record is parked. */
    long firstDueMillis() {
        return Math.min(firstDueMillis(backoffs), firstDueMillis(scheduled));
    }

    private long firstDueMillis(PageGroup group) {
        if (group.byDue.isEmpty()) {
            return Long.MAX_VALUE;
        }
        return isFromEarlierRound(group.byDue.first()) ? 0 : group.byDue.first().firstDueMillis();
    }

    /** The scheduled records that are not yet due. */
    long scheduledCount(long nowMillis) {
        long count = 0;
        for (ParkedPage page : scheduled.byDue) {
            if (page.firstDueMillis() > nowMillis) {
                count += page.recordCount();
            } else if (page.lastDueMillis() > nowMillis) {
                for (Range range : page.ranges()) {
                    count += range.deadlineMillis() > nowMillis ? range.count() : 0;
                }
            }
        }
        return count;
    }

    /** The lowest offset in backoff, or {@link Long#MAX_VALUE} if there is none. */
    long firstBackoffOffset() {
        return backoffs.byDue.stream()
                .mapToLong(ParkedPage::startOffset)
                .min()
                .orElse(Long.MAX_VALUE);
    }

    /** Whether {@link #makeAllDue} would change anything. */
    boolean hasCurrentRound() {
        return !backoffs.byDue.isEmpty() && backoffs.byDue.last().round() == round;
    }

    /** Counts the records in backoff. A page counts in full until its last record is due. */
    long waitingCount(long nowMillis) {
        long count = 0;
        for (ParkedPage page : backoffs.byDue) {
            count +=
                    page.round() == round && page.lastDueMillis() > nowMillis
                            ? page.recordCount()
                            : 0;
        }
        return count;
    }

    /**
     * The earliest due time of a backoff or scheduled record, or {@link Long#MAX_VALUE} if there is
     * none.
     */
    long startOffset() {
        return byOffset.isEmpty() ? Long.MAX_VALUE : byOffset.first().startOffset();
    }

    long recordCount() {
        return recordCount;
    }

    long round() {
        return round;
    }

    long heapBytes() {
        return heapBytes;
    }

    /** The changed pages by id. A removed page has no bytes. */
    Map<Integer, byte[]> unstored() {
        Map<Integer, byte[]> changes = new TreeMap<>();
        for (int id : unstored.keySet()) {
            ParkedPage page = page(id);
            changes.put(id, page == null ? new byte[0] : page.bytes());
        }
        return changes;
    }

    void onStored(long revision) {
        unstored.values().removeIf(changed -> changed <= revision);
    }

    private @Nullable ParkedPage page(int id) {
        return id < pages.size() ? pages.get(id) : null;
    }

    private void replace(int id, long ownRound, List<Range> ranges, long revision) {
        ParkedPage old = page(id);
        if (old != null) {
            pages.set(id, null);
            usedIds.clear(id);
            if (old.isBlocked()) {
                blocked.remove(old.startOffset());
                blockedCount -= old.recordCount();
            } else {
                groupOf(old).byDue.remove(old);
            }
            byOffset.remove(old);
            recordCount -= old.recordCount();
            heapBytes -= old.heapBytes();
        }
        if (!ranges.isEmpty()) {
            insert(new ParkedPage(id, ownRound, ranges));
        }
        unstored.put(id, revision);
    }

    private void insert(ParkedPage page) {
        while (pages.size() <= page.id()) {
            pages.add(null);
        }
        pages.set(page.id(), page);
        usedIds.set(page.id());
        if (page.isBlocked()) {
            blocked.put(page.startOffset(), page);
            blockedCount += page.recordCount();
        } else {
            groupOf(page).byDue.add(page);
        }
        byOffset.add(page);
        recordCount += page.recordCount();
        heapBytes += page.heapBytes();
    }
}
