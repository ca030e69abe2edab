package io.kq.broker.partition.core.share;

import io.kq.broker.partition.core.share.Losses.Suspicion;
import org.jspecify.annotations.Nullable;

/**
 * A group's configs as the state machine needs them. They may differ from one step to the next.
 *
 * @param unfinishedMax the number of unfinished records at which a fetch starts no new batch
 * @param deadLetters whether the group has a dead-letter topic
 * @param fairness null if fair delivery is off, and records are delivered and counted as in Kafka
 * @param parks whether waiting records move out of the snapshot, into {@link ParkedPage}s
 */
public record ShareRules(
        int lockMillis,
        int deliveryLimit,
        int unfinishedMax,
        boolean renewable,
        boolean deadLetters,
        Backoff backoff,
        @Nullable Fairness fairness,
        boolean parks,
        Deferral deferral) {

    /** With a lower limit, Kafka does not throttle redeliveries. */
    private static final int THROTTLED_LIMIT_MIN = 3;

    /**
     * After one delivery that ended without an acknowledgement, the records of a fetch are
     * redelivered in this many smaller fetches.
     */
    private static final int SUSPECT_PARTS = 16;

    boolean isFair() {
        return fairness != null;
    }

    Suspicion suspicion(Range range) {
        Suspicion suspicion = range.losses().suspicion();
        boolean nearLimit =
                range.attempts() + range.losses().strikes() + Fairness.STRIKES_MIN >= deliveryLimit;
        return isFair() && suspicion == Suspicion.ON_TRIAL && nearLimit
                ? Suspicion.ON_FINAL_TRIAL
                : suspicion;
    }

    /** The most records per fetch if these records must be delivered in isolation; otherwise 0. */
    long isolatedCount(Range range) {
        boolean throttled =
                (isFair() || deliveryLimit >= THROTTLED_LIMIT_MIN)
                        && range.attempts() >= throttledFrom();
        long halved = throttled ? throttledCount(range.attempts(), range.firstFetchCount()) : 0;
        long part = Math.max(1, range.firstFetchCount() / SUSPECT_PARTS);
        return switch (range.losses().suspicion()) {
            case NONE -> halved;
            case SUSPECT -> throttled ? Math.min(halved, part) : part;
            case ON_TRIAL, ON_FINAL_TRIAL -> 1;
        };
    }

    /**
     * The fetch size for a throttled redelivery. It halves with each delivery and is 1 for the
     * last, so that one record that crashes its consumer does not take its neighbours to the
     * delivery limit.
     */
    private long throttledCount(int deliveryCount, int firstFetchCount) {
        int halvings = Math.min(Integer.SIZE - 1, deliveryCount - throttledFrom() + 1);
        return deliveryCount >= deliveryLimit - 1 ? 1 : Math.max(1, firstFetchCount >> halvings);
    }

    private int throttledFrom() {
        return (deliveryLimit + 1) / 2;
    }
}
