package io.kq.log.remote;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Immutable objects by key, as in an S3 bucket. Reads and lists see every write that has returned.
 * Any thread; every request blocks.
 *
 * <p>Keys are relative to the store's location and follow {@link ObjectKeys}. No key is also a
 * directory of another key.
 */
public interface ObjectStore extends AutoCloseable {

    /** The largest page of a list. */
    int PAGE_MAX = 1000;

    /**
     * Stores an object atomically and durably, over any with the same key. After a failure it may
     * exist, or even appear later.
     */
    void put(String key, ObjectContent content) throws ObjectStoreException;

    /** A whole object, which is expected to be small. */
    byte[] get(String key) throws ObjectStoreException;

    /**
     * Exactly this range of an object.
     *
     * @param sizeBytes positive
     * @throws ObjectStoreException TRUNCATED if the object ends before the range does
     */
    byte[] get(String key, long position, int sizeBytes) throws ObjectStoreException;

    /**
     * The first objects whose keys start with {@code prefix}, in the order of their keys. Only the
     * last page has fewer than {@code countMax}.
     *
     * @param afterKey exclusive; empty: from the start
     * @param countMax 1 to {@link #PAGE_MAX}
     */
    List<StoredObject> list(String prefix, String afterKey, int countMax)
            throws ObjectStoreException;

    /** All pages of a list. */
    default List<StoredObject> listAll(String prefix) throws ObjectStoreException {
        List<StoredObject> all = new ArrayList<>();
        String afterKey = "";
        while (true) {
            List<StoredObject> page = list(prefix, afterKey, PAGE_MAX);
            all.addAll(page);
            if (page.size() < PAGE_MAX) {
                return all;
            }
            afterKey = page.get(PAGE_MAX - 1).key();
        }
    }

    /**
     * Why a {@linkplain StoredObject#cold cold} object cannot be read; empty if it can, or is gone.
     * Unlike a read, this does not move it back to a dearer storage tier.
     */
    default Optional<String> archival(String key) throws ObjectStoreException {
        return Optional.empty();
    }

    /** Deletes an object if it exists. */
    void delete(String key) throws ObjectStoreException;

    /** Whether a deleted object stays as an old version. It may write and delete a probe. */
    default boolean keepsVersions() throws ObjectStoreException {
        return false;
    }

    /** Its URL, for messages. It contains no secret. */
    String location();

    @Override
    default void close() {}

    /** The kinds of request, for metrics and messages. */
    enum Request {
        PUT,
        GET,
        LIST,
        DELETE
    }
}
