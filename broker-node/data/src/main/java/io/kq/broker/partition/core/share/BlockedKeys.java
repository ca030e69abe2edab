package io.kq.broker.partition.core.share;

import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Statistics on the keys that have more than one unfinished record, for reports. It counts all such
 * keys, and tracks up to a thousand of them individually.
 */
final class BlockedKeys {
    private static final int NAMED_MAX = 1_000;
    private static final int NAMED_BYTES = 256;
    private static final int REPORTED_MAX = 5;

    private final Map<RecordKey, Deferred.Key> named = new HashMap<>();
    private final Map<Long, RecordKey> byHead = new HashMap<>();
    private long count;

    /**
     * Notes that a new record waits behind the one at offset {@code previous}.
     *
     * @param previousIsHead whether that is the key's first unfinished record, so that the key was
     *     not blocked before
     */
    void onAdded(RecordKey key, long previous, boolean previousIsHead) {
        if (!previousIsHead) {
            named.computeIfPresent(
                    key,
                    (same, old) -> new Deferred.Key(old.key(), old.offset(), old.blocked() + 1));
            return;
        }
        count++;
        if (named.size() < NAMED_MAX) {
            named.put(key, new Deferred.Key(key, previous, 1));
            byHead.put(previous, key);
        }
    }

    /**
     * Notes that a key's first unfinished record has changed from offset {@code from} to {@code
     * to}.
     *
     * @param stillBlocked whether further records wait behind the new one
     */
    void onAdvanced(long from, long to, boolean stillBlocked) {
        count -= stillBlocked ? 0 : 1;
        RecordKey key = byHead.remove(from);
        Deferred.Key old = key == null ? null : named.remove(key);
        if (old != null && stillBlocked) {
            named.put(old.key(), new Deferred.Key(old.key(), to, old.blocked() - 1));
            byHead.put(to, old.key());
        }
    }

    long count() {
        return count;
    }

    List<Deferred.Key> mostBlocked() {
        return named.values().stream()
                .sorted(
                        Comparator.comparingLong(Deferred.Key::blocked)
                                .reversed()
                                .thenComparingLong(Deferred.Key::offset))
                .limit(REPORTED_MAX)
                .toList();
    }

    long heapBytes() {
        return (long) named.size() * NAMED_BYTES;
    }
}
