package io.kq.log.remote.read;

import io.kq.log.remote.BucketAccess;
import io.kq.log.remote.ObjectStore;
import io.kq.protocol.TopicIdPartition;
import io.kq.protocol.TopicPartition;
import io.kq.protocol.tier.TierPointer;
import io.kq.runtime.Clock;
import io.kq.runtime.heap.RequestHeap;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * The caches through which a node reads all tiered partitions. Any thread; never blocks.
 *
 * <p>Records and indexes have separate caches, so that a scan does not evict the indexes, and a
 * lookup does not queue behind it.
 */
public final class RemoteLogs implements AutoCloseable {

    /** How often the owner calls {@link #maintain}. */
    public static final Duration MAINTENANCE_INTERVAL = Duration.ofMillis(200);

    private static final int INDEX_FRACTION = 4;
    private static final int CHUNK_BYTES_MAX = 4 << 20;
    private static final int CHUNKS_MIN = 24;

    /** With its header, an array of a power of two would take another region of the G1 heap. */
    private static final int ARRAY_HEADER_BYTES = 64;

    /**
     * The bounds of all reads together.
     *
     * @param timeout of one request to the store
     */
    public record Limits(long cacheBytes, int threadCount, Duration timeout) {}

    /**
     * The state of the caches.
     *
     * @param waitingCount downloads that wait for a thread or for memory
     * @param missCount downloads that a reader had to wait for
     */
    public record CacheUse(
            long usedBytes, long limitBytes, int waitingCount, long hitCount, long missCount) {}

    private final ObjectStore store;
    private final DownloadCache indexes;
    private final DownloadCache chunks;
    private final RemoteLog.Tuning tuning;
    private final DamagedObjects damaged = new DamagedObjects();

    /**
     * Empty caches.
     *
     * @param threads runs the downloads, never on the calling thread. It gets at most twice {@link
     *     Limits#threadCount} at a time.
     */
    public RemoteLogs(
            ObjectStore store, Limits limits, Executor threads, RequestHeap heap, Clock clock) {
        long indexBytes = limits.cacheBytes() / INDEX_FRACTION;
        long recordBytes = limits.cacheBytes() - indexBytes;
        int chunkBytes =
                (int) Math.min(CHUNK_BYTES_MAX, Long.highestOneBit(recordBytes / CHUNKS_MIN));
        // Later than the store's own timeout, whose error names the cause.
        Duration timeout = BucketAccess.timeoutOf(limits.timeout(), CHUNK_BYTES_MAX).plusSeconds(1);
        int threadCount = limits.threadCount();
        this.store = store;
        this.indexes =
                new DownloadCache(
                        new DownloadCache.Limits(indexBytes, threadCount, timeout),
                        threads,
                        heap,
                        clock);
        this.chunks =
                new DownloadCache(
                        new DownloadCache.Limits(recordBytes, threadCount, timeout),
                        threads,
                        heap,
                        clock);
        this.tuning =
                new RemoteLog.Tuning(
                        chunkBytes - ARRAY_HEADER_BYTES,
                        (int) Math.min(threadCount, recordBytes / chunkBytes * 2 / 3));
    }

    /**
     * A view for one or a few calls.
     *
     * @param pointer not empty
     */
    public RemoteLog log(
            TopicIdPartition id, TopicPartition name, TierPointer pointer, long localStartOffset) {
        Downloads downloads = new Downloads(store, damaged, id, name, pointer);
        return new RemoteLog(new RemoteIndex(downloads, indexes), chunks, tuning, localStartOffset);
    }

    /** Frees what is idle, and starts downloads that waited for memory. */
    public void maintain() {
        indexes.maintain();
        chunks.maintain();
    }

    public CacheUse use() {
        CacheUse first = indexes.use();
        CacheUse second = chunks.use();
        return new CacheUse(
                first.usedBytes() + second.usedBytes(),
                first.limitBytes() + second.limitBytes(),
                first.waitingCount() + second.waitingCount(),
                second.hitCount(),
                second.missCount());
    }

    /** Sets who is told each time that a read finds damage. It must not block. */
    public void onDamage(Consumer<DamagedObject> listener) {
        damaged.listen(listener);
    }

    /** What reads have found missing or damaged. It forgets the objects that are not needed. */
    public List<DamagedObject> damaged(Predicate<DamagedObject> needed) {
        return damaged.retain(needed);
    }

    @Override
    public void close() {
        indexes.close();
        chunks.close();
    }
}
