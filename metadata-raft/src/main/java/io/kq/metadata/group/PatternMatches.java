package io.kq.metadata.group;

import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.runtime.Clock;
import io.kq.runtime.EventLoop;
import java.time.Duration;
import java.util.BitSet;
import java.util.Collections;
import java.util.Comparator;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Which topics the patterns of a node's groups match (ADR 108). A decision may do a bounded amount
 * of matching. If that is not enough it is rejected, and the work continues in short slices between
 * the loop's other tasks, so that a retry finds the result. Coordinators' loop only.
 */
public final class PatternMatches {

    /** See {@link PatternScan#advance}. Enough for a usual pattern and thousands of new topics. */
    private static final long STEPS_PER_LOOKUP = 2_000_000;

    /** The clock is read this often in a slice. */
    private static final long STEPS_PER_CHUNK = 500_000;

    private static final Duration SLICE = Duration.ofMillis(3);
    private static final Duration PAUSE = Duration.ofMillis(1);

    /** Work that nobody has asked for during this many slices, about a minute, is suspended. */
    private static final long SLICES_UNASKED_MAX = 15_000;

    private static final long BYTES_MAX = 4 << 20;

    /** More than one group needs at once, so that it never evicts its own results. */
    private static final int PATTERNS_KEPT_MIN = 160;

    private static final int QUOTED_CHARS_MAX = 200;

    /** By pattern, the least recently used first. */
    private final Map<String, PatternScan> scans = new LinkedHashMap<>(16, 0.75f, true);

    /** The scans that a decision has waited for, and in which slice it last did. */
    private final Map<PatternScan, Long> awaited = new LinkedHashMap<>();

    private TopicNames names = TopicNames.of(List.of());

    /** The only scan that may hold its compiled pattern. */
    private @Nullable PatternScan latest;

    private long heapBytes;
    private long sliceCount;
    private boolean scheduled;

    /** The same topics for one decision, whose patterns are matched from here. */
    public TopicIndex lookup(TopicIndex topics) {
        return topics.with(new Lookup());
    }

    /** The budget of one decision. */
    private final class Lookup implements TopicIndex.Matcher {

        private long stepsLeft = STEPS_PER_LOOKUP;

        @Override
        public BitSet matches(String pattern, TopicNames current) {
            follow(current);
            PatternScan scan = scanOf(pattern);
            if (!scan.isComplete(names) && stepsLeft > 0 && !awaited.containsKey(scan)) {
                stepsLeft -= advance(scan, stepsLeft);
            }
            if (!scan.isComplete(names)) {
                awaited.put(scan, sliceCount);
                throw new RejectedException(
                        ErrorCode.NOT_READY,
                        "The coordinator is still matching the topic pattern '"
                                + pattern.substring(0, Math.min(pattern.length(), QUOTED_CHARS_MAX))
                                + "' against the cluster's topics. Try again.");
            }
            return scan.matches();
        }
    }

    private void follow(TopicNames current) {
        if (!current.origin().equals(names.origin()) || current.size() < names.size()) {
            scans.clear();
            awaited.clear();
            heapBytes = 0;
        }
        names = current;
    }

    private PatternScan scanOf(String pattern) {
        PatternScan scan = scans.get(pattern);
        if (scan == null) {
            evict();
            scan = new PatternScan(pattern);
            scans.put(pattern, scan);
            heapBytes += scan.heapBytes();
        }
        return scan;
    }

    private long advance(PatternScan scan, long stepsMax) {
        if (latest != null && latest != scan) {
            latest.suspend();
        }
        latest = scan;
        long bytesBefore = scan.heapBytes();
        long steps = scan.advance(names, stepsMax);
        heapBytes += scan.heapBytes() - bytesBefore;
        if (scan.isComplete(names)) {
            awaited.remove(scan);
        }
        evict();
        return steps;
    }

    private void evict() {
        Iterator<PatternScan> oldestFirst = scans.values().iterator();
        while (heapBytes > BYTES_MAX && scans.size() > PATTERNS_KEPT_MIN) {
            PatternScan scan = oldestFirst.next();
            oldestFirst.remove();
            awaited.remove(scan);
            heapBytes -= scan.heapBytes();
        }
    }

    /** Continues the work that decisions have left unfinished, if there is any. */
    public void resume(EventLoop loop, Clock clock) {
        if (!scheduled && !awaited.isEmpty()) {
            scheduled = true;
            loop.schedule(PAUSE, () -> runSlice(loop, clock));
        }
    }

    /** The cheapest first, so that a costly pattern does not delay the usual ones. */
    private void runSlice(EventLoop loop, Clock clock) {
        scheduled = false;
        sliceCount++;
        awaited.values().removeIf(asked -> sliceCount - asked > SLICES_UNASKED_MAX);
        Comparator<PatternScan> byCost =
                Comparator.comparingLong(scan -> scan.remainingCost(names));
        long endNanos = clock.nanoTime() + SLICE.toNanos();
        while (!awaited.isEmpty() && clock.nanoTime() - endNanos < 0) {
            advance(Collections.min(awaited.keySet(), byCost), STEPS_PER_CHUNK);
        }
        resume(loop, clock);
    }

    /** The estimated heap of the results. */
    long heapBytes() {
        return heapBytes;
    }
}
