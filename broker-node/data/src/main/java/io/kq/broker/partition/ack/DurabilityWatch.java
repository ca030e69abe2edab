package io.kq.broker.partition.ack;

import io.kq.log.PartitionLog;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Group commit for {@code flush=fsync}. It keeps at most one sync request to the log in flight, and
 * the next request covers everything that was appended meanwhile, so no timer is needed. Any thread
 * may call it, but not under the partition lock.
 */
public final class DurabilityWatch {

    /** Receives the results, on the log's flusher thread or on the caller's thread. */
    public interface Listener {
        void onDurable(long endOffset);

        void onFailed(Throwable failure);
    }

    private final PartitionLog log;
    private final Listener listener;
    private final BooleanSupplier fsync;
    private final AtomicBoolean syncInFlight = new AtomicBoolean();

    /** No sync is requested while {@code fsync} returns false. */
    public DurabilityWatch(PartitionLog log, BooleanSupplier fsync, Listener listener) {
        this.log = log;
        this.fsync = fsync;
        this.listener = listener;
    }

    /** Requests a sync up to the log end, unless one is in flight. */
    public void onAppended() {
        if (!fsync.getAsBoolean()) {
            return;
        }
        long end = log.logEndOffset();
        long durable = log.durableEndOffset();
        if (durable >= end) {
            // A checkpoint or a segment roll has synced it already, and reports to no listener.
            listener.onDurable(durable);
        } else if (syncInFlight.compareAndSet(false, true)) {
            CompletableFuture<?> _ =
                    log.whenDurable(end).whenComplete((done, failure) -> onSynced(failure));
        }
    }

    private void onSynced(@Nullable Throwable failure) {
        syncInFlight.set(false);
        if (failure != null) {
            listener.onFailed(failure);
            return;
        }
        long durableEnd = log.durableEndOffset();
        listener.onDurable(durableEnd);
        if (durableEnd < log.logEndOffset()) {
            onAppended();
        }
    }
}
