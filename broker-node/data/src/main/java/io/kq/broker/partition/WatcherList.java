package io.kq.broker.partition;

import java.util.ArrayList;
import java.util.List;

/**
 * The watchers of one partition. They are notified whenever there is more to read and change
 * rarely, so they are a copy-on-write array that is read without a lock.
 */
final class WatcherList {

    private static final PartitionWatcher[] NONE = {};

    private volatile PartitionWatcher[] watchers = NONE;

    synchronized void add(PartitionWatcher watcher) {
        PartitionWatcher[] old = watchers;
        PartitionWatcher[] grown = new PartitionWatcher[old.length + 1];
        System.arraycopy(old, 0, grown, 0, old.length);
        grown[old.length] = watcher;
        watchers = grown;
    }

    @SuppressWarnings("ReferenceEquality")
    synchronized void remove(PartitionWatcher watcher) {
        List<PartitionWatcher> rest = new ArrayList<>(List.of(watchers));
        if (rest.removeIf(w -> w == watcher)) {
            watchers = rest.toArray(NONE);
        }
    }

    /** Removes all watchers, and returns them. */
    synchronized List<PartitionWatcher> close() {
        List<PartitionWatcher> all = List.of(watchers);
        watchers = NONE;
        return all;
    }

    boolean isEmpty() {
        return watchers.length == 0;
    }

    void onAdvanced() {
        PartitionWatcher[] current = watchers;
        for (int i = 0; i < current.length; i++) {
            current[i].onAdvanced();
        }
    }
}
