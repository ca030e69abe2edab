package io.kq.broker.partition.core.share;

import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Builds a changed copy of {@link Ranges} in one ascending pass. The original is untouched, so a
 * step that fails can abandon the rewrite.
 */
final class Rewrite {

    private final Iterator<Range> source;
    private final List<Range> result;

    /** The part of the source that comes next. */
    private @Nullable Range head;

    Rewrite(Ranges before) {
        this.source = before.list().iterator();
        this.result = new ArrayList<>(before.list().size() + 2);
        this.head = source.hasNext() ? source.next() : null;
    }

    /**
     * Replaces the parts within {@code [start, end)}, which is after all earlier replacements. A
     * null result finishes a part.
     */
    void replace(long start, long end, Function<Range, @Nullable Range> change) {
        keepBefore(start);
        for (Range part = take(end); part != null; part = take(end)) {
            Range changed = change.apply(part);
            if (changed != null) {
                result.add(changed);
            }
        }
    }

    void keepBefore(long offset) {
        for (Range part = take(offset); part != null; part = take(offset)) {
            result.add(part);
        }
    }

    /** Removes the next part below {@code end}; null if there is none. */
    @Nullable Range take(long end) {
        Range next = head;
        if (next == null || next.start() >= end) {
            return null;
        }
        if (next.end() > end) {
            head = next.over(end, next.end());
            return next.over(next.start(), end);
        }
        head = source.hasNext() ? source.next() : null;
        return next;
    }

    void add(Range range) {
        result.add(range);
    }

    Ranges finish() {
        keepBefore(Long.MAX_VALUE);
        return Ranges.of(result);
    }
}
