package io.kq.broker.share;

import static java.util.concurrent.CompletableFuture.completedFuture;
import static java.util.concurrent.TimeUnit.MILLISECONDS;

import io.kq.broker.partition.core.share.AcquiredRange;
import io.kq.metadata.image.MetadataImage;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.TopicIdPartition;
import io.kq.runtime.Clock;
import java.time.Duration;
import java.util.Iterator;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;

/**
 * Handles the record locks that a share partition inherits from its previous owner, the leader that
 * last loaded its state. Locks are stored only with key order, where a lock that is never
 * acknowledged blocks its key until it expires.
 *
 * <p>This class drops the locks of records that were never sent, redelivers the records that a
 * member cannot acknowledge to this leader, and counts for health the locks that the change of
 * owner may have stranded. Thread-safe.
 */
public final class InheritedLocks {

    /**
     * How long a new owner waits, so that the previous leader's last responses reach the consumer
     * before its own.
     */
    private static final long HANDOVER_MILLIS = 500;

    /**
     * How long redelivery waits after a broker has failed, because the previous leader may only be
     * paused or cut off. Kafka's consumer waits this long for a response by default.
     */
    private static final long FAILOVER_MILLIS = 30_000;

    /**
     * How long a lock is held before health counts it. Short jobs are acknowledged or redelivered
     * sooner.
     */
    private static final Duration REPORTED_AFTER = Duration.ofSeconds(10);

    /** Kafka's default {@code max.poll.interval.ms}: by then its consumers have seen the change. */
    private static final Duration POLL_INTERVAL_MAX = Duration.ofMinutes(5);

    /** Bounds the memory for consumers that never acknowledge. */
    private static final int FIRST_DELIVERIES_MAX = 1_000;

    private record Delivery(String memberId, AcquiredRange records, long sentNanos) {}

    private final SharePartition partition;
    private final Clock clock;
    private final int previousEpoch;
    private final long startNanos;
    private final boolean hasPredecessor;
    private final CompletableFuture<Void> handedOver;
    private final CompletableFuture<Void> repeatable;
    private final Set<String> repeating = ConcurrentHashMap.newKeySet();
    private final Queue<Delivery> firstDeliveries = new ConcurrentLinkedQueue<>();

    InheritedLocks(
            SharePartition partition,
            ShareClaim claim,
            MetadataImage image,
            ShareEnvironment environment) {
        this.partition = partition;
        this.clock = environment.clock();
        this.previousEpoch = claim.snapshot().leaderEpoch();
        this.startNanos = claim.grantedNanos();
        this.hasPredecessor = claim.inherited();
        this.handedOver = after(hasPredecessor ? HANDOVER_MILLIS : 0, environment);
        this.repeatable =
                after(
                        partition.inheritedHolders().isEmpty()
                                ? 0
                                : waitMillis(image, claim.key().partition(), clock.epochMillis()),
                        environment);
    }

    private static CompletableFuture<Void> after(long millis, ShareEnvironment environment) {
        if (millis == 0) {
            return completedFuture(null);
        }
        CompletableFuture<Void> elapsed = new CompletableFuture<>();
        environment.timers().schedule(Duration.ofMillis(millis), () -> elapsed.complete(null));
        return elapsed;
    }

    private static long waitMillis(MetadataImage image, TopicIdPartition id, long nowMillis) {
        return image.topic(id.topicId()).stream()
                .flatMap(topic -> topic.partitions().get(id.partition()).replicas().stream())
                .flatMap(replica -> image.broker(replica).stream())
                .filter(broker -> broker.fenced() && !broker.shuttingDown())
                .mapToLong(failed ->
                        FAILOVER_MILLIS - Math.max(0, nowMillis - failed.stateSinceMillis()))
                .reduce(HANDOVER_MILLIS, Math::max);
    }

    /** The leader epoch of the last owner that stored anything. */
    public int previousEpoch() {
        return previousEpoch;
    }

    /**
     * Completes at once, unless the fetch began during the handover: then it fails with NOT_READY
     * when the handover ends. Kafka's consumer may have sent such a fetch while it was waiting for
     * the previous leader, and it cannot acknowledge records that share a poll with that leader's
     * response. It fetches again once it is idle.
     */
    public CompletableFuture<Void> admit(long fetchNanos) {
        if (!hasPredecessor || fetchNanos - startNanos >= MILLISECONDS.toNanos(HANDOVER_MILLIS)) {
            return completedFuture(null);
        }
        return handedOver.thenRun(() -> {
            throw new RejectedException(
                    ErrorCode.NOT_READY, "The share partition has just been loaded.");
        });
    }

    /** Delivers the member's records to it again, because it cannot acknowledge them here. */
    public void repeatFor(String memberId) {
        if (partition.inheritedHolders().containsKey(memberId) && repeating.add(memberId)) {
            var _ = repeatable.thenRun(() -> partition.repeatInherited(memberId));
        }
    }

    /**
     * Drops the locks of records that the previous owner never sent. A report from another leader
     * epoch is ignored, because an owner in between may have delivered the records.
     */
    public void drop(UnsentRecords unsent) {
        if (unsent.leaderEpoch() == previousEpoch) {
            partition.dropInheritedLocks(unsent.memberId(), unsent.ranges());
        }
    }

    /**
     * Notes records that were sent to Kafka's Java consumer before it had acknowledged any to this
     * owner. The consumer may attribute them to the previous leader, and drop their
     * acknowledgements.
     */
    public void onFirstDelivery(String memberId, List<AcquiredRange> records) {
        long nowNanos = clock.nanoTime();
        if (hasPredecessor && nowNanos - startNanos < POLL_INTERVAL_MAX.toNanos()) {
            records.stream()
                    .limit(Math.max(0, FIRST_DELIVERIES_MAX - firstDeliveries.size()))
                    .forEach(range -> firstDeliveries.add(new Delivery(memberId, range, nowNanos)));
        }
    }

    /**
     * Counts the inherited locks and first deliveries that have been held for {@link
     * #REPORTED_AFTER} or longer.
     */
    long lastingCount() {
        long beforeNanos = clock.nanoTime() - REPORTED_AFTER.toNanos();
        long count = startNanos - beforeNanos > 0 ? 0 : partition.inheritedCount();
        for (Iterator<Delivery> all = firstDeliveries.iterator(); all.hasNext(); ) {
            Delivery delivery = all.next();
            long held = partition.heldCount(delivery.memberId(), delivery.records());
            if (held == 0) {
                all.remove();
            } else if (delivery.sentNanos() - beforeNanos <= 0) {
                count += held;
            }
        }
        return count;
    }
}
