package io.kq.client.share;

import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.TopicPartition;
import io.kq.runtime.Clock;
import io.kq.runtime.EventLoop;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/** The records that the application holds: their acknowledgements and renewals. On the loop. */
public final class HeldRecords {

    private static final int CHECKS_PER_LOCK = 6;

    private final EventLoop loop;
    private final Clock clock;
    private final ShareMembership membership;
    private final Acknowledger acknowledger;
    private final Duration autoRenew;

    /** The latest delivery of each record, until it is settled or its lock has expired. */
    private final Map<Key, RecordLock> locks = new HashMap<>();

    /** Those with an automatic renewal that is in flight, or was rejected. */
    private final Set<RecordLock> renewing = new HashSet<>();

    private boolean checkScheduled;

    private record Key(TopicPartition partition, long offset) {
        static Key of(RecordLock lock) {
            return new Key(lock.partition(), lock.offset());
        }
    }

    public HeldRecords(
            EventLoop loop,
            Clock clock,
            ShareMembership membership,
            Acknowledger acknowledger,
            Duration autoRenew) {
        this.loop = loop;
        this.clock = clock;
        this.membership = membership;
        this.acknowledger = acknowledger;
        this.autoRenew = autoRenew;
    }

    void add(List<RecordLock> polled) {
        polled.forEach(lock -> locks.put(Key.of(lock), lock));
        scheduleCheck(polled.get(0).duration());
    }

    /** Completes once the partition's leader has stored it; fails with a RejectedException. */
    public CompletableFuture<Void> acknowledge(RecordLock lock, AcknowledgeType type) {
        return acknowledge(lock, type, OptionalInt.empty());
    }

    /** The same, with the retry delay of a release. */
    public CompletableFuture<Void> acknowledge(
            RecordLock lock, AcknowledgeType type, OptionalInt delayMillis) {
        membership.markActive();
        RecordLock latest = locks.get(Key.of(lock));
        if (latest != null && !latest.equals(lock)) {
            // The broker would reject it too, and the new delivery must stay in the map.
            return CompletableFuture.failedFuture(
                    new RejectedException(
                            ErrorCode.INVALID_RECORD_STATE,
                            "The lock on offset "
                                    + lock.offset()
                                    + " of "
                                    + lock.partition()
                                    + " was lost, and the record has been delivered again."));
        }
        if (type != AcknowledgeType.RENEW) {
            locks.remove(Key.of(lock));
            renewing.remove(lock);
            return acknowledger.submit(lock, type, delayMillis);
        }
        long sentNanos = clock.nanoTime();
        CompletableFuture<Void> stored = acknowledger.submit(lock, type, delayMillis);
        var unused = stored.thenRun(() -> lock.renewed(sentNanos));
        return stored;
    }

    private void scheduleCheck(Duration lockDuration) {
        if (!checkScheduled) {
            checkScheduled = true;
            loop.schedule(lockDuration.dividedBy(CHECKS_PER_LOCK), this::check);
        }
    }

    private void check() {
        checkScheduled = false;
        long nowNanos = clock.nanoTime();
        locks.values().removeIf(lock -> lock.isExpired(nowNanos));
        renewing.removeIf(lock -> !lock.equals(locks.get(Key.of(lock))));
        for (RecordLock lock : List.copyOf(locks.values())) {
            if (lock.isDueForRenewal(nowNanos)
                    && lock.age(nowNanos).compareTo(autoRenew) < 0
                    && renewing.add(lock)) {
                renew(lock);
            }
            scheduleCheck(lock.duration());
        }
    }

    /** If it fails for good, the application learns of that when it settles the record. */
    private void renew(RecordLock lock) {
        var unused =
                acknowledge(lock, AcknowledgeType.RENEW)
                        .whenComplete((done, failure) -> {
                            if (!(failure instanceof RejectedException rejection)
                                    || Retry.isTransient(rejection)) {
                                renewing.remove(lock);
                            }
                        });
    }
}
