package io.kq.metadata.coordinator;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.TreeSet;

/**
 * Schedules the expiry checks of many sessions, so that a tick visits only the sessions that are
 * due.
 *
 * <p>A scheduled time may be earlier than the session's real expiry. A heartbeat does not update
 * it: when the check comes due, the caller finds the session alive and schedules the next check. A
 * healthy session therefore costs about one check per session timeout. Times are monotonic, in a
 * unit that the caller chooses. Loop thread only.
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
