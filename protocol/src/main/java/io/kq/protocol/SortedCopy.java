package io.kq.protocol;

import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;

/** Copies of maps for values that never change. */
public final class SortedCopy {

    private SortedCopy() {}

    /**
     * Unmodifiable, in the order of its keys. All empty ones are one object: most topics have no
     * setting of their own, and whatever a topic keeps, the collector copies while the node waits.
     */
    public static <V> Map<String, V> of(Map<String, V> map) {
        return map.isEmpty()
                ? Collections.emptyMap()
                : Collections.unmodifiableMap(new TreeMap<>(map));
    }
}
