package io.kq.log.remote;

import java.util.ArrayDeque;
import java.util.Deque;

/**
 * The objects under a prefix in key order, with one page in memory. A failed call can be repeated.
 * One thread; blocking.
 */
public final class ObjectListing {

    private final ObjectStore store;
    private final String prefix;
    private final Deque<StoredObject> page = new ArrayDeque<>();
    private String afterKey = "";
    private boolean lastPage;

    public ObjectListing(ObjectStore store, String prefix) {
        this.store = store;
        this.prefix = prefix;
    }

    public boolean hasNext() throws ObjectStoreException {
        if (page.isEmpty() && !lastPage) {
            page.addAll(store.list(prefix, afterKey, ObjectStore.PAGE_MAX));
            lastPage = page.size() < ObjectStore.PAGE_MAX;
        }
        return !page.isEmpty();
    }

    /** What {@link #next} will return. */
    public StoredObject peek() {
        return page.getFirst();
    }

    /** Call it only after {@link #hasNext} has returned true. */
    public StoredObject next() {
        afterKey = peek().key();
        return page.removeFirst();
    }
}
