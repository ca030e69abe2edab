package io.kq.broker;

import io.kq.broker.config.RemoteKeys;
import io.kq.broker.config.Settings;
import io.kq.log.remote.BucketAccess;
import io.kq.log.remote.MeteredObjectStore;
import io.kq.log.remote.ObjectStores;
import io.kq.log.remote.StoreUrl;
import io.kq.runtime.Clock;
import java.util.Optional;

/** The object store of a node that has {@code remote.storage.url}. */
final class NodeRemoteStorage implements AutoCloseable {

    private final MeteredObjectStore store;

    private NodeRemoteStorage(StoreUrl url, Settings settings, Clock clock) {
        BucketAccess access = RemoteKeys.access(settings);
        this.store =
                new MeteredObjectStore(
                        ObjectStores.open(url, access, clock), clock, access.timeout());
    }

    /** Empty without the setting. It makes no request. */
    static Optional<NodeRemoteStorage> open(Settings settings, Clock clock) {
        return settings.find(RemoteKeys.URL)
                .map(url -> new NodeRemoteStorage(url, settings, clock));
    }

    MeteredObjectStore store() {
        return store;
    }

    @Override
    public void close() {
        store.close();
    }
}
