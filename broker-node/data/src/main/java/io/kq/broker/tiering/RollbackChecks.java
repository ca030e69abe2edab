package io.kq.broker.tiering;

import io.kq.log.remote.ObjectStoreException;
import io.kq.log.remote.format.TierKeys;
import io.kq.protocol.RejectedException;
import io.kq.protocol.TopicIdPartition;
import io.kq.protocol.tier.TierPointer;
import io.kq.runtime.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds the partitions whose uploads are newer than the metadata, before they take writes. A store
 * that does not respond delays their elections only briefly, because writes must survive its
 * outage. Any thread.
 */
final class RollbackChecks {
    private static final Logger LOG = LoggerFactory.getLogger(RollbackChecks.class);

    private static final Duration SILENCE_MAX = Duration.ofSeconds(5);

    /** A throttled store can respond just often enough, with thousands of checks waiting. */
    private static final Duration WAIT_MAX = Duration.ofSeconds(15);

    private final TierServices services;
    private final StoreOwnership ownership;
    private final Executor workers;
    private final Clock clock;
    private final Set<Check> pending = ConcurrentHashMap.newKeySet();

    /** When the store last responded, or the wait for it began. */
    private volatile long progressNanos;

    private record Check(
            TopicIdPartition partition,
            TierPointer pointer,
            long begunNanos,
            CompletableFuture<Boolean> result,
            AtomicBoolean running) {}

    RollbackChecks(TierServices services, StoreOwnership ownership, Executor workers, Clock clock) {
        this.services = services;
        this.ownership = ownership;
        this.workers = workers;
        this.clock = clock;
    }

    /** See {@link Tiering#requireNotAhead}. */
    CompletableFuture<Boolean> begin(TopicIdPartition partition, TierPointer pointer) {
        if (services.configured().isEmpty()) {
            return CompletableFuture.completedFuture(false);
        }
        if (pending.isEmpty()) {
            progressNanos = clock.nanoTime();
        }
        Check check =
                new Check(
                        partition,
                        pointer,
                        clock.nanoTime(),
                        new CompletableFuture<>(),
                        new AtomicBoolean());
        pending.add(check);
        submit(check);
        return check.result();
    }

    /** Repeats the checks that have failed, and leaves overdue ones to the tiers' writers. */
    void tick() {
        long nowNanos = clock.nanoTime();
        boolean silent = nowNanos - progressNanos >= SILENCE_MAX.toNanos();
        int overdue = 0;
        for (Check check : List.copyOf(pending)) {
            if (silent || nowNanos - check.begunNanos() >= WAIT_MAX.toNanos()) {
                pending.remove(check);
                check.result().complete(false);
                overdue++;
            } else {
                submit(check);
            }
        }
        if (overdue > 0) {
            LOG.warn(
                    "Failed to compare the object store with the metadata, serving without that"
                            + " partitions={}",
                    overdue);
        }
    }

    private void submit(Check check) {
        if (check.running().compareAndSet(false, true)) {
            workers.execute(() -> run(check));
        }
    }

    private void run(Check check) {
        if (check.result().isDone()) {
            return;
        }
        try {
            boolean confirmed = compare(check);
            finish(check).complete(confirmed);
        } catch (RejectedException ahead) {
            finish(check).completeExceptionally(ahead);
        } catch (ObjectStoreException e) {
            LOG.debug("Failed to list the manifests partition={}", check.partition(), e);
            check.running().set(false);
        }
    }

    private CompletableFuture<Boolean> finish(Check check) {
        progressNanos = clock.nanoTime();
        pending.remove(check);
        return check.result();
    }

    /** Returns false if the store has a leftover, and throws if it has more. */
    private boolean compare(Check check) throws ObjectStoreException {
        TierKeys keys = TierKeys.of(check.partition(), check.pointer());
        try {
            return !new StoredTier(services.store(), keys).requireNotAhead(check.pointer());
        } catch (RejectedException ahead) {
            if (isTakenOver()) {
                return true;
            }
            throw ahead;
        }
    }

    /**
     * The later uploads are then another cluster's, and {@code kq server reclaim} sets them aside.
     */
    private boolean isTakenOver() throws ObjectStoreException {
        try {
            var _ = ownership.check(Moment.of(clock));
            return false;
        } catch (RejectedException foreign) {
            return true;
        }
    }
}
