package io.kq.protocol;

import java.util.Collection;
import java.util.Collections;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** Makes sorted, unmodifiable copies of maps and sets for immutable values. */
public final class SortedCopy {

    private SortedCopy() {}

    /**
     * Returns an unmodifiable copy, sorted by key. All empty maps share one instance, because most
     * topics have no configs and every object per topic lengthens garbage collection pauses.
     */
    public static <V> Map<String, V> of(Map<String, V> map) {
        return map.isEmpty()
                ? Collections.emptyMap()
                : Collections.unmodifiableMap(new TreeMap<>(map));
    }

    /**
     * An unmodifiable set of values that a client chose. {@link Set#copyOf} takes quadratic time if
     * their hash codes collide.
     */
    public static <T extends Comparable<T>> Set<T> setOf(Collection<T> values) {
        return Collections.unmodifiableSet(new TreeSet<>(values));
    }
}
