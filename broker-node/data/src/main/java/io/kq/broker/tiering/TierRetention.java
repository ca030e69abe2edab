package io.kq.broker.tiering;

import io.kq.broker.partition.CleanupPlan;
import io.kq.log.remote.ObjectStoreException;
import io.kq.log.retention.RetentionPolicy;
import io.kq.log.retention.SegmentFacts;
import io.kq.protocol.tier.TierPointer;
import io.kq.runtime.Invariant;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds where a tiered partition may start under its total retention, without waiting for the
 * holders. One thread at a time; blocks on the store.
 */
final class TierRetention {

    private static final Logger LOG = LoggerFactory.getLogger(TierRetention.class);

    private final LedLog log;
    private final Duration interval;
    private final Function<TierPointer, StoredTier> tiers;

    private @Nullable Moment checkedAt;
    private @Nullable CompletableFuture<CleanupPlan> pending;

    TierRetention(LedLog log, Duration interval, Function<TierPointer, StoredTier> tiers) {
        this.log = log;
        this.interval = interval;
        this.tiers = tiers;
    }

    /** Where the tier may start. That is later than now only if a check is due. */
    long nextStart(String topic, RetentionPolicy policy, TierPointer pointer, Moment now)
            throws ObjectStoreException {
        CompletableFuture<CleanupPlan> earlier = pending;
        boolean planned = earlier != null && earlier.isDone();
        if (!planned && checkedAt != null && !now.isAtLeast(interval, checkedAt)) {
            return pointer.startOffset();
        }
        checkedAt = now;
        pending = null;
        CompletableFuture<CleanupPlan> asked =
                earlier != null
                        ? earlier
                        : log.planRetention(policy, one -> retainedFrom(one, pointer, now));
        if (!asked.isDone()) {
            pending = asked;
            return pointer.startOffset();
        }

        CleanupPlan plan = asked.join();
        // The topic's retention may have been raised since an earlier plan.
        long start =
                earlier == null
                        ? plan.end()
                        : Math.min(plan.end(), retainedFrom(policy, pointer, now));
        if (start <= Math.max(plan.start(), pointer.startOffset())) {
            return pointer.startOffset();
        }
        plan.checkAllows(start, log.id());
        Invariant.checkOrder(
                start, log.highWatermark(), "retained start <= high watermark", log.id());
        LOG.info(
                "Retention deletes records of a tiered topic topic={} partition={} from={} to={}"
                        + " retentionMs={} retentionBytes={}",
                topic,
                log.id().partition(),
                pointer.startOffset(),
                start,
                policy.retentionMillis(),
                policy.retentionBytes());
        return start;
    }

    private long retainedFrom(RetentionPolicy policy, TierPointer pointer, Moment now)
            throws ObjectStoreException {
        if (policy.retentionMillis() < 0 && policy.retentionBytes() < 0) {
            return pointer.startOffset();
        }
        long end = pointer.endOffset();
        List<SegmentFacts> local = TierPolicy.notUploaded(log.segments(), end, log.bytesFrom(end));
        if (pointer.isEmpty()) {
            return TierPolicy.<RuntimeException>retainedFrom(
                    policy,
                    end,
                    List.of(),
                    page -> List.of(),
                    local,
                    log.highWatermark(),
                    now.millis());
        }
        StoredTier stored = tiers.apply(pointer);
        return TierPolicy.retainedFrom(
                policy,
                pointer.startOffset(),
                stored.manifest(pointer).entries(),
                stored,
                local,
                log.highWatermark(),
                now.millis());
    }
}
