package io.kq.broker.fetch;

import io.kq.broker.partition.ReadReplica;
import io.kq.log.slice.LogSlice;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Reads and verifies a lagging consumer's next slices while it processes its last response. A Kafka
 * consumer has one fetch in flight per broker, and would otherwise wait for that work every time.
 *
 * <p>Nothing is read ahead until the consumer has continued promptly where a slice ended, so one
 * that is slow or seeks costs no additional reads. Each connection has one instance, which any
 * thread may call.
 */
public final class ReadAhead {

    /**
     * How long a slice that was read ahead is kept. It holds memory and an open file, and a
     * consumer that takes longer gains little from it.
     */
    static final Duration LIFETIME = Duration.ofMillis(100);

    static final int PARTITIONS_MAX = 8;

    private final ScheduledExecutorService timers;
    private final Executor background;
    private final Map<ReadReplica, Expected> expected = new ConcurrentHashMap<>();

    /** Whether the last prediction of the consumer's next fetch was right. */
    private volatile boolean predictable;

    /** Chains the loads, so that they leave threads for waiting fetches. Guarded by this. */
    private CompletableFuture<?> loads = CompletableFuture.completedFuture(null);

    ReadAhead(ScheduledExecutorService timers, Executor background) {
        this.timers = timers;
        this.background = background;
    }

    /** Expects {@code request} soon, since the slice before it has been sent. Never blocks. */
    synchronized void expect(SliceRequest request, boolean sendsFiles) {
        ReadReplica replica = request.replica();
        if (expected.size() >= PARTITIONS_MAX
                || expected.containsKey(replica)
                || replica.reads().isHot(request.offset())
                || replica.reads().isRemote(request.offset())) {
            return;
        }
        Expected next = new Expected(request, sendsFiles);
        try {
            next.expiry =
                    timers.schedule(() -> expire(next), LIFETIME.toNanos(), TimeUnit.NANOSECONDS);
        } catch (RejectedExecutionException connectionEnded) {
            return;
        }
        expected.put(replica, next);
        if (predictable) {
            // If a load fails, the fetch repeats the read and reports the failure.
            loads = loads.whenCompleteAsync((done, failure) -> next.load(), background);
        }
    }

    private synchronized void expire(Expected next) {
        if (expected.remove(next.request.replica(), next)) {
            predictable = false;
            background.execute(next::discard);
        }
    }

    /**
     * Whether a read may have to wait, either for the disk or in {@link #take}. Never blocks.
     *
     * @param roomBytes the minimum space that the preceding partitions leave in the response
     */
    boolean mayBlock(SliceRequest request, int bytesMax, long roomBytes) {
        Expected next = expected.get(request.replica());
        if (next == null) {
            return !request.step().isInMemory();
        }
        return next.slice == null
                || bytesMax > roomBytes
                || !next.matches(request, bytesMax)
                || !request.step().isCheckInMemory();
    }

    /**
     * Returns the slice that was read ahead and verified for this request. The caller must close
     * it. Blocks while it is being read. The caller has checked that the offset may still be
     * served.
     *
     * @return null if it was not read ahead
     */
    @Nullable LogSlice take(SliceRequest request, int bytesMax) {
        Expected next = expected.remove(request.replica());
        if (next == null) {
            return null;
        }
        next.expiry.cancel(false);
        predictable = next.startsAt(request);
        if (next.matches(request, bytesMax)) {
            return next.take();
        }
        next.discard();
        return null;
    }

    /** A read that is likely to be requested. Its synchronized methods block while it is loaded. */
    private static final class Expected {

        private final SliceRequest request;
        private final PollLimits limits;

        /** Replaced before the object is shared. */
        private Future<?> expiry = CompletableFuture.completedFuture(null);

        /** Written under this object's lock. */
        private volatile @Nullable LogSlice slice;

        /** Guarded by this. */
        private boolean taken;

        Expected(SliceRequest request, boolean sendsFiles) {
            this.request = request;
            this.limits = new PollLimits(0, request.bytesMax(), Duration.ZERO, sendsFiles);
        }

        boolean startsAt(SliceRequest actual) {
            return request.offset() == actual.offset() && request.isolation() == actual.isolation();
        }

        boolean matches(SliceRequest actual, int bytesMax) {
            return startsAt(actual) && request.bytesMax() == bytesMax;
        }

        synchronized void load() {
            if (taken) {
                return;
            }
            SliceReader reader = new SliceReader(List.of(request), limits, null, true);
            LogSlice read = reader.read(true).orElseThrow().get(0).slice();
            // A slice from the page cache ("hot") has had no CRC check, so it is not kept.
            if (read.sizeBytes() > 0 && !read.isHot()) {
                slice = read;
            } else {
                read.close();
            }
        }

        synchronized @Nullable LogSlice take() {
            LogSlice loaded = slice;
            slice = null;
            taken = true;
            return loaded;
        }

        void discard() {
            LogSlice unwanted = take();
            if (unwanted != null) {
                unwanted.close();
            }
        }
    }
}
