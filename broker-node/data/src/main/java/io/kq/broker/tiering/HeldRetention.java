package io.kq.broker.tiering;

import io.kq.broker.partition.LogHolds;
import io.kq.log.remote.ObjectStoreException;
import io.kq.log.retention.RetentionPolicy;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * Limits a tier's retention by the {@link LogHolds}, without waiting for them. One thread at a
 * time.
 */
final class HeldRetention {

    /** Finds the log start offset that a policy leads to. */
    @FunctionalInterface
    interface Search {
        long retainedFrom(RetentionPolicy policy) throws ObjectStoreException;
    }

    private @Nullable CompletableFuture<Long> deletable;

    /** Whether the holds have responded since the last {@link #retainedFrom}. */
    boolean isReady() {
        return deletable != null && deletable.isDone();
    }

    /** How far the log start may move; 0 until the holds have responded. */
    long retainedFrom(LedLog log, RetentionPolicy policy, Search search)
            throws ObjectStoreException {
        CompletableFuture<Long> asked = deletable;
        deletable = null;
        long end = search.retainedFrom(policy);
        long holdMillis = log.holdMillis();
        if (holdMillis == LogHolds.OFF) {
            return end;
        }
        if (asked == null) {
            asked =
                    log.deletableEnd(
                            new LogHolds.Expiry(
                                    end,
                                    search.retainedFrom(policy.extendedBy(holdMillis)),
                                    search.retainedFrom(
                                            new RetentionPolicy(-1, policy.retentionBytes()))));
        }
        if (!asked.isDone()) {
            deletable = asked;
            return 0;
        }
        return Math.min(end, asked.join());
    }
}
