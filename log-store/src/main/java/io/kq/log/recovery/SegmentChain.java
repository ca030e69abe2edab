package io.kq.log.recovery;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Decides which segments with localized names belong to a log. Pure. */
final class SegmentChain {

    /**
     * The whole batches of one segment file.
     *
     * @param endOffset exclusive
     * @param firstEpoch leader epoch of the first batch, -1 if there is none
     * @param lastEpoch the same of the last one
     */
    record Span(Path file, long baseOffset, long endOffset, int firstEpoch, int lastEpoch) {

        boolean isEmpty() {
            return endOffset == baseOffset;
        }
    }

    private final TreeMap<Long, Span> chain = new TreeMap<>();

    private SegmentChain() {}

    /**
     * The localized segments that overlap the log or do not connect to it. A process that did not
     * recognize them wrote their offsets again. Segments with ASCII names were visible to every
     * process and always count; among the others the highest leader epoch wins.
     */
    static List<Span> displaced(List<Span> ascii, List<Span> localized) {
        SegmentChain log = new SegmentChain();
        ascii.stream().filter(s -> !s.isEmpty()).forEach(s -> log.chain.put(s.baseOffset(), s));
        List<Span> left = new ArrayList<>(localized);
        left.sort(
                Comparator.comparingInt(Span::lastEpoch)
                        .thenComparingLong(Span::baseOffset)
                        .reversed());
        // From the top again after each link: it may have connected a segment of higher priority.
        for (int i = 0; i < left.size(); ) {
            if (log.link(left.get(i))) {
                left.remove(i);
                i = 0;
            } else {
                i++;
            }
        }
        return left;
    }

    private boolean link(Span span) {
        Map.Entry<Long, Span> before = chain.floorEntry(span.baseOffset());
        Map.Entry<Long, Span> after = chain.higherEntry(span.baseOffset());
        boolean fits =
                (before == null || precedes(before.getValue(), span))
                        && (after == null || precedes(span, after.getValue()));
        boolean connects =
                chain.isEmpty()
                        || (before != null && before.getValue().endOffset() == span.baseOffset())
                        || (after != null && after.getKey() == span.endOffset());
        if (fits && connects) {
            chain.put(span.baseOffset(), span);
        }
        return fits && connects;
    }

    private static boolean precedes(Span first, Span second) {
        return first.baseOffset() < second.baseOffset()
                && first.endOffset() <= second.baseOffset()
                && (second.isEmpty() || first.lastEpoch() <= second.firstEpoch());
    }
}
