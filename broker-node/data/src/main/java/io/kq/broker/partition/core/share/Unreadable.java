package io.kq.broker.partition.core.share;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The parts of the log that cannot be read now. Their available records are moved to {@link
 * ParkedPages} as blocked, so that they use no lock and keep their place among the records of their
 * keys. The parts are not stored: a new leader tries those records again.
 */
public final class Unreadable {

    /** The offsets {@code [start, end)}. */
    public record Span(long start, long end) {}

    /** By end offset. They neither overlap nor touch. */
    private final NavigableMap<Long, Span> spans = new TreeMap<>();

    Unreadable() {}

    void add(Span span) {
        long start = span.start();
        long end = span.end();
        for (Span next = from(start - 1);
                next != null && next.start() <= end;
                next = from(start - 1)) {
            spans.remove(next.end());
            start = Math.min(start, next.start());
            end = Math.max(end, next.end());
        }
        spans.put(end, new Span(start, end));
    }

    /** Truncates the span that contains this offset, and returns the part that was cut off. */
    Span truncateAt(long offset) {
        Span span = from(offset);
        if (span == null || span.start() > offset) {
            return new Span(offset, offset);
        }
        spans.remove(span.end());
        if (span.start() < offset) {
            spans.put(offset, new Span(span.start(), offset));
        }
        return new Span(offset, span.end());
    }

    /** The span that has this offset, or else the next one; null if there is none. */
    @Nullable Span from(long offset) {
        var entry = spans.higherEntry(offset);
        return entry == null ? null : entry.getValue();
    }

    boolean contains(long offset) {
        Span span = from(offset);
        return span != null && span.start() <= offset;
    }

    /** The available records in its spans. */
    List<Range> availableIn(Ranges ranges) {
        if (spans.isEmpty()) {
            return List.of();
        }
        List<Range> found = new ArrayList<>();
        for (Range range : ranges.list()) {
            if (range.state() == Range.State.AVAILABLE) {
                for (Span span = from(range.start());
                        span != null && span.start() < range.end();
                        span = from(span.end())) {
                    range.addPartTo(found, span.start(), span.end());
                }
            }
        }
        return Collections.unmodifiableList(found);
    }
}
