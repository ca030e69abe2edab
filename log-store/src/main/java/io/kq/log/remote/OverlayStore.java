package io.kq.log.remote;

import io.kq.log.io.LogFiles;
import io.kq.log.remote.ObjectStoreException.Kind;
import io.kq.runtime.Clock;
import io.kq.runtime.RandomSource;
import java.nio.file.Path;
import java.util.List;

/**
 * Reads another cluster's store, and keeps all changes in a local directory. A list shows only the
 * local objects, so a node never takes that cluster's objects for its own. Any thread.
 */
public final class OverlayStore implements ObjectStore {

    private final ObjectStore shared;
    private final ObjectStore local;

    /** Takes {@code shared} over. The directory must exist. */
    public OverlayStore(ObjectStore shared, Path directory, Clock clock) {
        this.shared = shared;
        this.local =
                new FileObjectStore(
                        new StoreUrl.Directory(directory.toAbsolutePath()),
                        LogFiles.onDisk(),
                        clock,
                        RandomSource.secure());
    }

    private interface Get {
        byte[] from(ObjectStore store) throws ObjectStoreException;
    }

    private byte[] fromEither(Get get) throws ObjectStoreException {
        try {
            return get.from(local);
        } catch (ObjectStoreException e) {
            if (e.kind() != Kind.NOT_FOUND) {
                throw e;
            }
            return get.from(shared);
        }
    }

    @Override
    public byte[] get(String key) throws ObjectStoreException {
        return fromEither(store -> store.get(key));
    }

    @Override
    public byte[] get(String key, long position, int sizeBytes) throws ObjectStoreException {
        return fromEither(store -> store.get(key, position, sizeBytes));
    }

    @Override
    public void put(String key, ObjectContent content) throws ObjectStoreException {
        local.put(key, content);
    }

    @Override
    public List<StoredObject> list(String prefix, String afterKey, int countMax)
            throws ObjectStoreException {
        return local.list(prefix, afterKey, countMax);
    }

    @Override
    public void delete(String key) throws ObjectStoreException {
        local.delete(key);
    }

    @Override
    public String location() {
        return shared.location();
    }

    @Override
    public void close() {
        local.close();
        shared.close();
    }
}
