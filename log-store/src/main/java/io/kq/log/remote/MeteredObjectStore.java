package io.kq.log.remote;

import io.kq.runtime.Clock;
import java.time.Duration;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Counts the requests to a store, and knows since when it has been failing. Each kind of request
 * fails and recovers on its own, since a store may permit reads and deny writes.
 */
public final class MeteredObjectStore implements ObjectStore {

    private static final Logger LOG = LoggerFactory.getLogger(MeteredObjectStore.class);

    /** A store that fails, or does not respond. */
    public record Outage(Duration duration, String cause) {}

    /** The totals of one kind of request. */
    public record Totals(long count, long errorCount, long bytes) {}

    private record Failure(long sinceNanos, long lastNanos, String cause) {}

    /**
     * Uploads, reads and backups retry within half this time. If nothing does, as after a partition
     * has moved, no success would ever end the outage.
     */
    private static final Duration FORGOTTEN_AFTER = Duration.ofMinutes(1);

    private static final class Meter {
        final LongAdder count = new LongAdder();
        final LongAdder errorCount = new LongAdder();
        final LongAdder bytes = new LongAdder();

        /** Null if the latest request succeeded. Written under this object's lock. */
        volatile @Nullable Failure failure;
    }

    /** A request in progress. Compared by identity. */
    private static final class Pending {
        final Meter meter;
        final long startNanos;
        final long deadlineNanos;

        Pending(Meter meter, long startNanos, Duration timeout) {
            this.meter = meter;
            this.startNanos = startNanos;
            this.deadlineNanos = startNanos + timeout.toNanos();
        }
    }

    private interface Call<T> {
        T run() throws ObjectStoreException;
    }

    private final ObjectStore store;
    private final Clock clock;
    private final Duration timeout;
    private final Map<Request, Meter> meters = new EnumMap<>(Request.class);
    private final Set<Pending> pending = ConcurrentHashMap.newKeySet();

    /**
     * Takes {@code store} over.
     *
     * @param timeout after which a request that has not returned counts as an outage. A hung
     *     network file system never fails one.
     */
    public MeteredObjectStore(ObjectStore store, Clock clock, Duration timeout) {
        this.store = store;
        this.clock = clock;
        this.timeout = timeout;
        for (Request request : Request.values()) {
            meters.put(request, new Meter());
        }
    }

    @Override
    public void put(String key, ObjectContent content) throws ObjectStoreException {
        long sizeBytes = content.sizeBytes();
        metered(
                Request.PUT,
                sizeBytes,
                () -> {
                    store.put(key, content);
                    return key;
                });
    }

    @Override
    public byte[] get(String key) throws ObjectStoreException {
        byte[] bytes = metered(Request.GET, 0, () -> store.get(key));
        meter(Request.GET).bytes.add(bytes.length);
        return bytes;
    }

    @Override
    public byte[] get(String key, long position, int sizeBytes) throws ObjectStoreException {
        return metered(Request.GET, sizeBytes, () -> store.get(key, position, sizeBytes));
    }

    @Override
    public List<StoredObject> list(String prefix, String afterKey, int countMax)
            throws ObjectStoreException {
        return metered(Request.LIST, 0, () -> store.list(prefix, afterKey, countMax));
    }

    @Override
    public Optional<String> archival(String key) throws ObjectStoreException {
        return metered(Request.GET, 0, () -> store.archival(key));
    }

    @Override
    public void delete(String key) throws ObjectStoreException {
        metered(
                Request.DELETE,
                0,
                () -> {
                    store.delete(key);
                    return key;
                });
    }

    @Override
    public boolean keepsVersions() throws ObjectStoreException {
        return metered(Request.DELETE, 0, store::keepsVersions);
    }

    private <T> T metered(Request request, long sizeBytes, Call<T> call)
            throws ObjectStoreException {
        Meter meter = meter(request);
        Pending started =
                new Pending(meter, clock.nanoTime(), BucketAccess.timeoutOf(timeout, sizeBytes));
        pending.add(started);
        try {
            T result = call.run();
            meter.bytes.add(sizeBytes);
            onResponse(request, meter);
            return result;
        } catch (ObjectStoreException e) {
            if (Thread.currentThread().isInterrupted()) {
                // A stopping node has cancelled the request, which says nothing about the store.
                throw e;
            }
            if (e.kind().isOutage()) {
                onFailure(request, meter, started, e);
            } else if (e.kind() != ObjectStoreException.Kind.SOURCE) {
                onResponse(request, meter);
            }
            throw e;
        } finally {
            pending.remove(started);
            meter.count.increment();
        }
    }

    private void onResponse(Request request, Meter meter) {
        synchronized (meter) {
            if (meter.failure != null) {
                meter.failure = null;
                LOG.info("Remote storage recovered request={} url={}", name(request), location());
            }
        }
    }

    private void onFailure(Request request, Meter meter, Pending started, ObjectStoreException e) {
        meter.errorCount.increment();
        long nowNanos = clock.nanoTime();
        synchronized (meter) {
            Failure earlier = current(meter, nowNanos);
            if (earlier == null) {
                LOG.warn(
                        "Failed a request to remote storage request={} cause=\"{}\"",
                        name(request),
                        e.getMessage());
            }
            long sinceNanos = earlier == null ? started.startNanos : earlier.sinceNanos();
            meter.failure = new Failure(sinceNanos, nowNanos, e.getMessage());
        }
    }

    /** A retry in progress keeps a failure current, however long it takes. */
    private @Nullable Failure current(Meter meter, long nowNanos) {
        Failure failure = meter.failure;
        long idleUntilNanos =
                pending.stream()
                        .filter(request -> request.meter == meter)
                        .mapToLong(request -> request.startNanos)
                        .min()
                        .orElse(nowNanos);
        return failure == null || idleUntilNanos - failure.lastNanos() > FORGOTTEN_AFTER.toNanos()
                ? null
                : failure;
    }

    /** The longest of the present outages. Never blocks. */
    public Optional<Outage> outage() {
        long nowNanos = clock.nanoTime();
        Outage longest = null;
        for (Meter meter : meters.values()) {
            Failure failure = current(meter, nowNanos);
            if (failure != null) {
                longest = longer(longest, nowNanos - failure.sinceNanos(), failure.cause());
            }
        }
        for (Pending request : pending) {
            if (nowNanos - request.deadlineNanos > 0) {
                longest =
                        longer(
                                longest,
                                nowNanos - request.startNanos,
                                location() + " does not respond");
            }
        }
        return Optional.ofNullable(longest);
    }

    private static Outage longer(@Nullable Outage known, long nanos, String cause) {
        return known != null && known.duration().toNanos() >= nanos
                ? known
                : new Outage(Duration.ofNanos(nanos), cause);
    }

    public Totals totals(Request request) {
        Meter meter = meter(request);
        return new Totals(meter.count.sum(), meter.errorCount.sum(), meter.bytes.sum());
    }

    private Meter meter(Request request) {
        return Objects.requireNonNull(meters.get(request));
    }

    private static String name(Request request) {
        return request.name().toLowerCase(Locale.ROOT);
    }

    @Override
    public String location() {
        return store.location();
    }

    @Override
    public void close() {
        store.close();
    }
}
