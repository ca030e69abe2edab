package io.kq.broker.partition.core.share;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;
import java.util.function.Supplier;

/**
 * Iterates over a share partition's records in offset order. Some are in a list of ranges. Others
 * are in parked pages, which compactly encode records whose delivery is postponed. A page is
 * decoded only when the iteration reaches it.
 */
final class OffsetMerge {
    /** A list of ranges or a page, whose records below {@code from} have been consumed. */
    private record Source(long from, Supplier<List<Range>> ranges) {}

    private final PriorityQueue<Source> sources =
            new PriorityQueue<>(Comparator.comparingLong(Source::from));

    OffsetMerge(Ranges ranges, Collection<ParkedPage> pages, long from) {
        if (ranges.end() > from) {
            sources.add(new Source(Math.max(from, ranges.list().get(0).start()), ranges::list));
        }
        for (ParkedPage page : pages) {
            if (page.endOffset() > from) {
                sources.add(new Source(Math.max(from, page.startOffset()), page::ranges));
            }
        }
    }

    /** A lower bound of the remaining offsets, or {@link Long#MAX_VALUE} if none remain. */
    long position() {
        return sources.isEmpty() ? Long.MAX_VALUE : sources.element().from();
    }

    List<Range> takeBefore(long end) {
        List<Range> taken = new ArrayList<>();
        while (position() < end) {
            Source source = sources.remove();
            for (Range range : source.ranges().get()) {
                range.addPartTo(taken, source.from(), end);
                if (range.end() > end) {
                    sources.add(new Source(Math.max(end, range.start()), source.ranges()));
                    break;
                }
            }
        }
        taken.sort(Comparator.comparingLong(Range::start));
        return taken;
    }
}
