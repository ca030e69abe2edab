package io.kq.broker.partition.core.share;

/**
 * A group's configs as the state machine needs them. They may differ from one step to the next.
 *
 * @param unfinishedMax no new batch is started at this many unfinished records
 * @param deadLetters whether the group has a dead-letter topic
 */
public record ShareRules(
        int lockMillis,
        int deliveryLimit,
        int unfinishedMax,
        boolean renewable,
        boolean deadLetters,
        Backoff backoff) {

    /** With a lower limit, Kafka does not throttle redeliveries. */
    private static final int THROTTLED_LIMIT_MIN = 3;

    /** Whether records that were delivered this often get a fetch of their own. */
    boolean throttles(int deliveryCount) {
        return deliveryLimit >= THROTTLED_LIMIT_MIN && deliveryCount >= throttledFrom();
    }

    /**
     * The size of that fetch. It halves with each delivery and is 1 for the last, so that one
     * record that crashes its consumer does not take its neighbours to the delivery limit.
     */
    long throttledCount(int deliveryCount, int firstFetchCount) {
        int halvings = Math.min(Integer.SIZE - 1, deliveryCount - throttledFrom() + 1);
        return deliveryCount >= deliveryLimit - 1 ? 1 : Math.max(1, firstFetchCount >> halvings);
    }

    private int throttledFrom() {
        return (deliveryLimit + 1) / 2;
    }
}
