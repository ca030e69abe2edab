package io.kq.broker.tiering;

import io.kq.log.remote.ObjectContent;
import io.kq.log.remote.ObjectStore;
import io.kq.log.remote.ObjectStoreException;
import io.kq.log.remote.ObjectStoreException.Kind;
import io.kq.log.remote.StoredObject;
import io.kq.protocol.RejectedException;
import io.kq.runtime.Clock;
import java.util.List;
import java.util.Optional;

/**
 * A store in which a put or delete begins only while this cluster is known to own it. A step of
 * many requests can last far longer than the check at its start is valid. Any thread; blocking.
 */
record OwnedStore(ObjectStore store, StoreOwnership ownership, Clock clock) implements ObjectStore {

    @Override
    public void put(String key, ObjectContent content) throws ObjectStoreException {
        requireOwned();
        store.put(key, content);
    }

    @Override
    public void delete(String key) throws ObjectStoreException {
        requireOwned();
        store.delete(key);
    }

    @Override
    public boolean keepsVersions() throws ObjectStoreException {
        requireOwned();
        return store.keepsVersions();
    }

    private void requireOwned() throws ObjectStoreException {
        Moment asked = Moment.of(clock);
        try {
            if (!ownership.check(asked)
                    || Moment.of(clock).isAtLeast(StoreOwnership.VALID_FOR, asked)) {
                throw new ObjectStoreException(
                        Kind.TIMEOUT, "the owner of " + location() + " was not confirmed in time");
            }
        } catch (RejectedException foreign) {
            throw new ObjectStoreException(Kind.REJECTED, String.valueOf(foreign.getMessage()));
        }
    }

    @Override
    public byte[] get(String key) throws ObjectStoreException {
        return store.get(key);
    }

    @Override
    public byte[] get(String key, long position, int sizeBytes) throws ObjectStoreException {
        return store.get(key, position, sizeBytes);
    }

    @Override
    public List<StoredObject> list(String prefix, String afterKey, int countMax)
            throws ObjectStoreException {
        return store.list(prefix, afterKey, countMax);
    }

    @Override
    public Optional<String> archival(String key) throws ObjectStoreException {
        return store.archival(key);
    }

    @Override
    public String location() {
        return store.location();
    }

    /** The store is its creator's to close. */
    @Override
    public void close() {}
}
