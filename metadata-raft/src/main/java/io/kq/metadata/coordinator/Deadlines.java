package io.kq.metadata.coordinator;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.TreeSet;

/**
 * When to check each of many sessions next, so that a tick costs what is due and not what exists.
 *
 * <p>An entry is a lower bound. A heartbeat that postpones a session's expiry leaves the entry in
 * place, and the owner schedules the next check when that one comes due. A healthy session so costs
 * about one check per session timeout. Times are monotonic, in a unit of the owner's choice. Loop
 * thread only.
 */
final class Deadlines<K> {

    private record Entry<K>(long time, long sequence, K key) implements Comparable<Entry<K>> {
        @Override
        public int compareTo(Entry<K> other) {
            return time == other.time
                    ? Long.compare(sequence, other.sequence)
                    : Long.signum(time - other.time);
        }
    }

    /** Invariant: has the same entries as {@link #byKey}. */
    private final NavigableSet<Entry<K>> byTime = new TreeSet<>();

    private final Map<K, Entry<K>> byKey = new HashMap<>();
    private long nextSequence;
    private long checkCount;

    /** Makes {@code key} due at {@code time}, unless it is due earlier. */
    void checkBy(K key, long time) {
        Entry<K> scheduled = byKey.get(key);
        if (scheduled != null && scheduled.time() - time <= 0) {
            return;
        }
        remove(key);
        Entry<K> entry = new Entry<>(time, nextSequence++, key);
        byKey.put(key, entry);
        byTime.add(entry);
    }

    void remove(K key) {
        Entry<K> scheduled = byKey.remove(key);
        if (scheduled != null) {
            byTime.remove(scheduled);
        }
    }

    /** Removes the keys that are due, and returns them, earliest first. */
    List<K> takeDue(long now) {
        List<K> due = new ArrayList<>();
        while (!byTime.isEmpty() && byTime.first().time() - now <= 0) {
            K key = byTime.first().key();
            remove(key);
            due.add(key);
        }
        checkCount += due.size();
        return due;
    }

    /** How many keys have come due so far. */
    long checkCount() {
        return checkCount;
    }

    void clear() {
        byKey.clear();
        byTime.clear();
    }
}
