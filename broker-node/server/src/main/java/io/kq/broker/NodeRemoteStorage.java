package io.kq.broker;

import io.kq.broker.config.RemoteKeys;
import io.kq.broker.config.Settings;
import io.kq.broker.restore.ReadOnlyRestore;
import io.kq.log.remote.BucketAccess;
import io.kq.log.remote.MeteredObjectStore;
import io.kq.log.remote.ObjectStore;
import io.kq.log.remote.ObjectStores;
import io.kq.log.remote.OverlayStore;
import io.kq.log.remote.StoreUrl;
import io.kq.log.remote.read.RemoteLogs;
import io.kq.runtime.Clock;
import io.kq.runtime.Threads;
import io.kq.runtime.heap.RequestHeap;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/** The object store of a node that has {@code remote.storage.url}, and the cache of its reads. */
final class NodeRemoteStorage implements AutoCloseable {

    private final MeteredObjectStore store;
    private final ExecutorService downloads;
    private final ScheduledExecutorService timer = Threads.scheduler("kq-remote-cache");
    private final RemoteLogs reads;
    private final boolean readOnly;

    private NodeRemoteStorage(StoreUrl url, NodeConfig config, Clock clock) {
        Settings settings = config.settings();
        BucketAccess access = RemoteKeys.access(settings);
        int threadCount = settings.get(RemoteKeys.READ_THREADS);
        ObjectStore opened = ObjectStores.open(url, access, clock);
        Path overlay = ReadOnlyRestore.overlayIn(config.dataDirectory());
        this.readOnly = Files.exists(overlay);
        this.store =
                new MeteredObjectStore(
                        readOnly ? new OverlayStore(opened, overlay, clock) : opened,
                        clock,
                        access.timeout());
        this.downloads = Threads.refusing("kq-remote-read", threadCount, 2 * threadCount);
        RemoteLogs.Limits limits =
                new RemoteLogs.Limits(
                        settings.get(RemoteKeys.CACHE_BYTES), threadCount, access.timeout());
        this.reads = new RemoteLogs(store, limits, downloads, RequestHeap.PROCESS, clock);
        long intervalMillis = RemoteLogs.MAINTENANCE_INTERVAL.toMillis();
        var _ =
                timer.scheduleWithFixedDelay(
                        reads::maintain, intervalMillis, intervalMillis, TimeUnit.MILLISECONDS);
    }

    /** Empty without the setting. It makes no request. */
    static Optional<NodeRemoteStorage> open(NodeConfig config, Clock clock) {
        return config.settings()
                .find(RemoteKeys.URL)
                .map(url -> new NodeRemoteStorage(url, config, clock));
    }

    /** Whether the node runs a read-only restore. */
    boolean isReadOnly() {
        return readOnly;
    }

    MeteredObjectStore store() {
        return store;
    }

    RemoteLogs reads() {
        return reads;
    }

    @Override
    public void close() {
        timer.shutdownNow();
        reads.close();
        downloads.shutdown();
        store.close();
    }
}
